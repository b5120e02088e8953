package io.balsa.rocksdb;

import io.balsa.statemachine.DiskStateMachine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/**
 * Copies keys of one group into a {@link GroupCheckpoint}: all of them for a snapshot, or a range for a split.
 *
 * <p>Threading: the apply thread prepares a copy, and the snapshot thread writes it. The monitor keeps the database open meanwhile.
 */
final class GroupCopies {
    /** The arguments of {@link Batch#split}. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Range(
            int groupId, byte[] from, byte @Nullable [] untilExclusive, List<Map.Entry<byte[], byte[]>> extraKeys) {}

    private final Engine engine;
    private final KeySpace keys;
    private final Set<Snapshot> views = ConcurrentHashMap.newKeySet(1);
    private boolean isClosed;

    GroupCopies(final Engine engine, final KeySpace keys) {
        this.engine = engine;
        this.keys = keys;
    }

    DiskStateMachine.Checkpoint beginCheckpoint(final Database source, final Path folder) {
        final Snapshot view = engine.rocks.getSnapshot();
        views.add(view);
        final byte[] head = source.headAt(source.index());
        return () -> finishCheckpoint(source, view, head, folder);
    }

    private synchronized void finishCheckpoint(
            final Database source, final Snapshot view, final byte[] head, final Path folder) throws IOException {
        try {
            copy(source, view, new Range(keys.groupId(), new byte[0], null, List.of()), head, folder);
            // After a crash, the node would have to rebuild a state that is older than its snapshot.
            if (engine.flushedIndex(keys) < ByteBuffer.wrap(head).getLong()) {
                engine.flush(true);
            }
        } catch (final RocksDBException e) {
            throw new IOException(engine.describe(e), e);
        } finally {
            if (views.remove(view)) {
                engine.rocks.releaseSnapshot(view);
            }
        }
    }

    /** The group pauses until the part is written. So the part needs no view, and includes the unwritten changes. */
    DiskStateMachine.Part part(final Database source, final Range range, final long index) {
        return folder -> copy(source, null, range, source.headAt(index), folder);
    }

    private synchronized void copy(
            final Database source,
            final @Nullable Snapshot view,
            final Range range,
            final byte[] head,
            final Path folder)
            throws IOException {
        if (isClosed) {
            throw new IOException("the database was closed before the checkpoint was written: folder=" + folder);
        }
        try (GroupCheckpoint target =
                new GroupCheckpoint(engine, new KeySpace(range.groupId), folder, range.extraKeys)) {
            source.scan(view, range.from, range.untilExclusive, Long.MAX_VALUE, target::add);
            target.finish(head);
        }
    }

    synchronized void close() {
        isClosed = true;
        views.forEach(engine.rocks::releaseSnapshot);
        views.clear();
    }
}
