package io.balsa.bench.jmh;

import io.balsa.bench.log.TemporaryFolder;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.FileDisk;
import io.balsa.disk.StorageIdentity;
import io.balsa.kv.KvStateMachine;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.snapshot.SnapshotWriter;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Duration of a snapshot of a key-value store, for several sizes. There are three benchmarks: reading the snapshot's tree,
 * writing the snapshot to the disk with checksums and a final sync, and loading the snapshot.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class KvSnapshotBenchmark {
    /** Bytes per entry in a snapshot: the key, the value and their header. */
    private static final int ENTRY_LENGTH = Long.BYTES + KvPuts.VALUE_LENGTH + 16;

    private static final SnapshotSink NOWHERE = (buffer, offset, length) -> {};

    /** Size of the snapshot. */
    @Param({"1", "8", "64"})
    public int mebibytes;

    private final KvStateMachine machine = new KvStateMachine();
    private final KvStateMachine loaded = new KvStateMachine();
    private TemporaryFolder folder;
    private SnapshotStore store;
    private SnapshotReader reader;
    private long index;

    /** Fills the store and writes one snapshot, in a temporary directory. */
    @Setup
    public void open() throws IOException {
        folder = new TemporaryFolder("balsa-snapshot-");
        store = SnapshotStore.open(
                new FileDisk(),
                folder.path(),
                new StorageIdentity(1, 1, 1),
                SnapshotConfig.defaults(),
                SnapshotStore.NO_LOG);
        final KvPuts puts = new KvPuts();
        for (int i = 0; i < (mebibytes << 20) / ENTRY_LENGTH; i++) {
            puts.apply(machine, i);
        }
        reader = store.newReader(writeToDisk());
    }

    /** Deletes the files and frees the store. */
    @TearDown
    public void close() throws IOException {
        reader.close();
        machine.close();
        loaded.close();
        folder.close();
    }

    /** Reads the snapshot's tree without writing it anywhere. */
    @Benchmark
    public void walk() throws IOException {
        write(NOWHERE);
    }

    /** Writes a complete snapshot: chunks, checksums, syncs, the rename and the sync of the directory. */
    @Benchmark
    public SnapshotFile writeToDisk() throws IOException {
        index++;
        try (SnapshotWriter writer = SnapshotWriter.create(store, store.nextHead(index, 1, Membership.ofVoters(1)))) {
            write(writer);
            return writer.publish();
        }
    }

    /** Reads and checks a snapshot, and builds the tree. */
    @Benchmark
    public long load() {
        reader.rewind();
        loaded.loadSnapshot(reader);
        return loaded.size();
    }

    private void write(final SnapshotSink sink) throws IOException {
        try (StateSnapshot snapshot = machine.beginSnapshot()) {
            boolean more = true;
            while (more) {
                more = snapshot.write(sink);
            }
        }
    }
}
