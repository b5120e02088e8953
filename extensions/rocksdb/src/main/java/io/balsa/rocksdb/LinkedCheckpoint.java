package io.balsa.rocksdb;

import io.balsa.statemachine.DiskStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * A checkpoint at an exact index, taken while commands continue. With RocksDB's own checkpoints, commands would have to wait for a flush.
 *
 * <p>The apply thread only starts a flush, so later writes go to new write buffers. From the end of that flush until the next flush, the files of
 * the database contain exactly the state at the index. The snapshot thread links them in this period. If it is so late that the new buffers
 * could fill up, the apply thread links the files before it writes more.
 */
final class LinkedCheckpoint implements DiskStateMachine.Checkpoint {
    private final Engine engine;
    private final long index;
    private final Path target;
    /** Bytes that can be written without causing a flush. Only the apply thread uses this field. */
    private long roomBytes;

    private volatile boolean hasEnded;
    private @Nullable Exception failure;

    LinkedCheckpoint(final Engine engine, final long index, final Path target) {
        this.engine = engine;
        this.index = index;
        this.target = target;
        roomBytes = engine.options.writeBufferBytes() / 2;
    }

    void beforeWrite(final long lengthBytes) {
        roomBytes -= lengthBytes;
        if (roomBytes < 0 && !hasEnded) {
            takeOnce();
        }
    }

    @Override
    public synchronized void finish() throws IOException {
        takeOnce();
        if (failure != null) {
            throw new IOException("the checkpoint failed: folder=" + target + ", cause=" + failure, failure);
        }
    }

    /** Ends all use of the database. A call of a closed database would crash the process. */
    synchronized void cancel() {
        if (!hasEnded) {
            failure = new IOException("the database was closed, or a newer checkpoint has started");
            hasEnded = true;
        }
    }

    private synchronized void takeOnce() {
        if (!hasEnded) {
            try {
                take();
            } catch (final IOException | RocksDBException e) {
                failure = e;
            }
            hasEnded = true;
        }
    }

    private void take() throws IOException, RocksDBException {
        while (engine.flushedIndex(KeySpace.ALL) < index) {
            engine.checkBackground();
            LockSupport.parkNanos(Engine.POLL_NS);
        }
        engine.rocks.disableFileDeletions();
        try {
            final RocksDB.LiveFiles files = engine.rocks.getLiveFiles(false);
            final long flushedIndex = engine.flushedIndex(KeySpace.ALL);
            if (flushedIndex != index) {
                throw new IOException("RocksDB has flushed later writes: index=" + index + ", flushedIndex="
                        + flushedIndex + "; remove options that flush a write buffer before it is full");
            }
            DatabaseFiles.link(engine.folder, files, target);
        } finally {
            engine.rocks.enableFileDeletions();
        }
    }
}
