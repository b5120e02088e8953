package io.balsa.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.snapshot.SnapshotReceiver;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.snapshot.SnapshotWriter;
import io.balsa.statemachine.StateMemory;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A node receives a snapshot while its process has no direct memory left. It continues and accepts the snapshot later. */
@Slow
class SnapshotMemoryTest {
    private static final int PARTS = 5;

    private static String said = "";

    @Test
    void shouldRejectPartsUntilThereIsMemoryForThem() {
        assertThat(said).contains("part taken=false, again=false").contains("part taken later=true");
    }

    /** An error would stop the node, whose log may already be deleted. */
    @Test
    void shouldNotReadASnapshotUntilThereIsMemory() {
        assertThat(said).contains("too little direct memory to read a snapshot").contains("damage=false");
    }

    @Test
    void shouldKeepReceivedPartsWhenThereIsNoMemoryForMore() {
        assertThat(said)
                .contains("too little direct memory to receive a snapshot")
                .contains("wanted part=" + PARTS);
    }

    @BeforeAll
    static void run() throws Exception {
        final List<String> command = ChildJvm.command(List.of("-XX:MaxDirectMemorySize=8m"), SnapshotMemoryTest.class);
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
    }

    /** Allocates all memory, tries each step of a transfer, releases the memory and tries again. */
    public static void main(final String[] arguments) throws IOException {
        final SnapshotStore store = store(1);
        final int length = 10 * SnapshotConfig.defaults().chunkLength();
        final SnapshotFile snapshot;
        try (SnapshotWriter writer = SnapshotWriter.create(store, store.nextHead(1, 1, Membership.ofVoters(1)))) {
            writer.write(new UnsafeBuffer(new byte[length]), 0, length);
            snapshot = writer.publish();
        }
        final SnapshotStore other = store(2);
        try (SnapshotReceiver receiver = new SnapshotReceiver(other);
                SnapshotReader reader = store.newReader(snapshot)) {
            receiver.begin(snapshot.id());
            for (int number = 0; number < PARTS; number++) {
                receiver.onPart(snapshot.id(), number, reader.part(number), 0, reader.partLength(number));
            }
        }
        final SnapshotQueue ring = new SnapshotQueue(SnapshotQueue.newPartPool());
        final SnapshotReceiver resumed = new SnapshotReceiver(other);
        final UnsafeBuffer part =
                new UnsafeBuffer(new byte[SnapshotConfig.defaults().chunkLength()]);

        // A node reads the memory limit at its start.
        assertThat(StateMemory.freeBytes()).isPositive();
        final List<ByteBuffer> taken = takeAll();
        System.out.println("part taken=" + ring.offerPart(1, snapshot.id(), 1, part, 0, part.capacity()) + ", again="
                + ring.offerPart(1, snapshot.id(), 1, part, 0, part.capacity()));
        try {
            store.newReader(snapshot).close();
        } catch (final StorageException e) {
            System.out.println(e.getMessage() + ", damage=" + e.isDamage());
        }
        try {
            resumed.begin(snapshot.id());
        } catch (final IOException e) {
            System.out.println(e.getMessage());
        }
        taken.forEach(BufferUtil::free);

        System.out.println("part taken later=" + ring.offerPart(1, snapshot.id(), 1, part, 0, part.capacity()));
        resumed.begin(snapshot.id());
        System.out.println("wanted part=" + resumed.wantedPart());
    }

    private static SnapshotStore store(final int nodeId) {
        return SnapshotStore.open(
                new SimDisk(),
                Path.of("/data"),
                new StorageIdentity(1, nodeId, nodeId),
                SnapshotConfig.defaults(),
                SnapshotStore.NO_LOG);
    }

    /** Leaves less memory than a chunk needs. */
    private static List<ByteBuffer> takeAll() {
        final List<ByteBuffer> taken = new ArrayList<>();
        try {
            while (true) {
                taken.add(ByteBuffer.allocateDirect(SnapshotConfig.MIN_CHUNK_LENGTH));
            }
        } catch (final OutOfMemoryError e) {
            return taken;
        }
    }
}
