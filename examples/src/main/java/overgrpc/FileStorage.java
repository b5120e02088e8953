package overgrpc;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.HardState;
import io.balsa.consensus.raw.MemoryStorage;
import io.balsa.consensus.raw.Ready;
import io.balsa.consensus.raw.Snapshot;
import io.balsa.consensus.raw.Storage;
import io.balsa.protobuf.WireFormat;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A log in a file, with a copy in memory for reads. Each batch is one record, and each snapshot starts a new file.
 *
 * <pre>
 *   | hard state | snapshot, or no bytes | entry | entry | ...     each part follows its length of 4 bytes
 * </pre>
 */
final class FileStorage implements Storage, Closeable {
    private static final WireFormat FORMAT = WireFormat.ERAFTPB;

    private final MemoryStorage memory;
    private final RecordFile file;
    private final FileChannel lock;

    /** Opens the log in an existing directory. */
    FileStorage(final Path directory, final Membership firstMembers) throws IOException {
        memory = new MemoryStorage(firstMembers);
        file = new RecordFile(directory.resolve("log"));
        lock = FileChannel.open(directory.resolve("lock"), CREATE, WRITE);
        try {
            if (lock.tryLock() == null) {
                throw new IOException(
                        "another process uses the log: directory=" + directory + "; give each node its own");
            }
            file.read().forEach(this::replay);
            // This removes a torn record. It also makes a record durable that a killed process wrote but did not sync.
            rewrite();
        } catch (final IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Stores a batch. Without {@code mustSync}, only the commit index is new, and it can wait for the next record. */
    void save(final Ready ready) throws IOException {
        memory.save(ready);
        if (ready.snapshot() != null) {
            rewrite();
        } else if (ready.mustSync()) {
            file.append(encode(null, ready.entries()));
        }
    }

    /** Stores a snapshot of this node. Entries after the previous snapshot stay in memory, for followers that lag a little. */
    void compact(final Snapshot snapshot) throws IOException {
        memory.compact(appliedIndex());
        memory.saveSnapshot(snapshot);
        rewrite();
    }

    private void rewrite() throws IOException {
        file.replace(encode(snapshot(1), memory.entries(appliedIndex() + 1, lastIndex() + 1, Long.MAX_VALUE)));
    }

    private byte[] encode(final @Nullable Snapshot snapshot, final List<Entry> entries) {
        final ByteArrayOutputStream record = new ByteArrayOutputStream();
        writePart(record, FORMAT.encodeHardState(hardState()));
        writePart(record, snapshot == null ? new byte[0] : FORMAT.encodeSnapshot(snapshot));
        entries.forEach(entry -> writePart(record, FORMAT.encodeEntry(entry)));
        return record.toByteArray();
    }

    private void replay(final ByteBuffer record) {
        memory.setHardState(FORMAT.decodeHardState(readPart(record)));
        final byte[] snapshot = readPart(record);
        if (snapshot.length > 0) {
            memory.applySnapshot(FORMAT.decodeSnapshot(snapshot));
        }
        while (record.hasRemaining()) {
            memory.append(List.of(FORMAT.decodeEntry(readPart(record))));
        }
    }

    private static void writePart(final ByteArrayOutputStream record, final byte[] part) {
        record.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).array());
        record.writeBytes(part);
    }

    private static byte[] readPart(final ByteBuffer record) {
        final byte[] part = new byte[record.getInt()];
        record.get(part);
        return part;
    }

    @Override
    public HardState hardState() {
        return memory.hardState();
    }

    @Override
    public long appliedIndex() {
        return memory.appliedIndex();
    }

    @Override
    public Membership membership() {
        return memory.membership();
    }

    @Override
    public long firstIndex() {
        return memory.firstIndex();
    }

    @Override
    public long lastIndex() {
        return memory.lastIndex();
    }

    @Override
    public long term(final long index) {
        return memory.term(index);
    }

    @Override
    public List<Entry> entries(final long fromIndex, final long untilIndexExclusive, final long maxBytes) {
        return memory.entries(fromIndex, untilIndexExclusive, maxBytes);
    }

    @Override
    public @Nullable Snapshot snapshot(final long minIndex) {
        return memory.snapshot(minIndex);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
