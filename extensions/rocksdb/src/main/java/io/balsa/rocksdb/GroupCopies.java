package io.balsa.rocksdb;

import io.balsa.statemachine.DiskStateMachine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/**
 * Copies keys of one group into a {@link GroupCheckpoint}: all of them for a snapshot, or a range for a split.
 *
 * <p>Threading: the apply thread prepares a copy, and another thread writes it. The monitor of the copy keeps the database open meanwhile.
 */
final class GroupCopies {
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Span(byte[] from, byte @Nullable [] untilExclusive) {}

    /**
     * The arguments of all calls of {@link Batch#split} in a command.
     *
     * @param spans in ascending order, without overlaps
     */
    record Range(int groupId, List<Span> spans, List<Map.Entry<byte[], byte[]>> extraKeys) {}

    private static final int STEP_BYTES = 256 << 10;

    private final Engine engine;
    private final KeySpace keys;
    private final Set<Copy> unfinished = ConcurrentHashMap.newKeySet(1);
    private boolean isClosed;

    GroupCopies(final Engine engine, final KeySpace keys) {
        this.engine = engine;
        this.keys = keys;
    }

    DiskStateMachine.Checkpoint beginCheckpoint(final Database source, final Path folder) {
        final Range all = new Range(keys.groupId(), List.of(new Span(new byte[0], null)), List.of());
        return add(new Copy(source, engine.rocks.getSnapshot(), all, source.headAt(source.index()), folder));
    }

    /** The group pauses until the part is written. So the part needs no view, and includes the unwritten changes. */
    DiskStateMachine.Part part(final Database source, final Range range, final long index) {
        return folder ->
                add(new Copy(source, null, range, source.headAt(index), folder)).finish();
    }

    private synchronized Copy add(final Copy copy) {
        unfinished.add(copy);
        if (isClosed) {
            copy.end();
        }
        return copy;
    }

    synchronized void close() {
        isClosed = true;
        unfinished.forEach(Copy::end);
    }

    private final class Copy implements DiskStateMachine.Checkpoint {
        private final Database source;
        private final @Nullable Snapshot view;
        private final Range range;
        private final byte[] head;
        private final Path folder;
        private @Nullable GroupCheckpoint target;
        private byte @Nullable [] lastKey;
        private long stepBytes;

        Copy(
                final Database source,
                final @Nullable Snapshot view,
                final Range range,
                final byte[] head,
                final Path folder) {
            this.source = source;
            this.view = view;
            this.range = range;
            this.head = head;
            this.folder = folder;
        }

        @Override
        public synchronized long step() throws IOException {
            try {
                copy(STEP_BYTES);
                return stepBytes;
            } catch (final IOException | RuntimeException | Error e) {
                end();
                throw e;
            }
        }

        @Override
        public synchronized void finish() throws IOException {
            try {
                copy(Long.MAX_VALUE).finish(head);
                // After a crash, the node would have to rebuild a state that is older than its snapshot.
                if (view != null
                        && engine.flushedIndex(keys) < ByteBuffer.wrap(head).getLong()) {
                    engine.flush(true);
                }
            } catch (final RocksDBException e) {
                throw new IOException(engine.describe(e), e);
            } finally {
                end();
            }
        }

        private GroupCheckpoint copy(final long maxBytes) throws IOException {
            if (!unfinished.contains(this)) {
                throw new IOException("the database was closed before the checkpoint was written: folder=" + folder);
            }
            final GroupCheckpoint files = target != null
                    ? target
                    : new GroupCheckpoint(engine, new KeySpace(range.groupId), folder, range.extraKeys);
            target = files;
            stepBytes = 0;
            for (final Span span : range.spans) {
                if (stepBytes < maxBytes) {
                    final byte[] from = lastKey == null || Arrays.compareUnsigned(lastKey, span.from) < 0
                            ? span.from
                            : KeySpace.after(lastKey);
                    source.scan(view, from, span.untilExclusive, (key, value) -> {
                        files.add(key, value);
                        lastKey = key;
                        stepBytes += (long) Integer.BYTES + key.length + value.length;
                        return stepBytes < maxBytes;
                    });
                }
            }
            return files;
        }

        synchronized void end() {
            if (unfinished.contains(this)) {
                CloseHelper.close(target);
                if (view != null) {
                    engine.rocks.releaseSnapshot(view);
                }
                // Only now may the database close without waiting for this monitor.
                unfinished.remove(this);
            }
        }
    }
}
