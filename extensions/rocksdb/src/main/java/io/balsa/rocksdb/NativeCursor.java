package io.balsa.rocksdb;

import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;

/** A cursor on an iterator of RocksDB. It checks each use, because a wrong use of the iterator crashes the JVM. */
final class NativeCursor implements Cursor, AutoCloseable {
    private final Thread owner = Thread.currentThread();
    private final RocksIterator iterator;
    private final KeySpace space;
    private final byte[] from;
    private final byte @Nullable [] until;
    private final Function<RocksDBException, RuntimeException> failures;
    private boolean isOnKey;
    private boolean hasGivenUp;

    /** @param iterator has the range as its bounds; the cursor closes it */
    NativeCursor(
            final RocksIterator iterator,
            final KeySpace space,
            final byte[] from,
            final byte @Nullable [] until,
            final Function<RocksDBException, RuntimeException> failures) {
        this.iterator = iterator;
        this.space = space;
        this.from = from;
        this.until = until;
        this.failures = failures;
    }

    @Override
    public boolean seek(final byte[] key) {
        checkOpen();
        if (until != null && Arrays.compareUnsigned(key, until) >= 0) {
            return leave();
        }
        iterator.seek(space.stored(Arrays.compareUnsigned(key, from) < 0 ? from : key));
        return moved();
    }

    @Override
    public boolean seekBefore(final byte @Nullable [] key) {
        checkOpen();
        if (key != null && Arrays.compareUnsigned(key, from) <= 0) {
            return leave();
        }
        if (key == null || (until != null && Arrays.compareUnsigned(key, until) >= 0)) {
            iterator.seekToLast();
            return moved();
        }
        iterator.seekForPrev(space.stored(key));
        return moved() && (!Arrays.equals(key(), key) || previous());
    }

    @Override
    public boolean next() {
        onKey().next();
        return moved();
    }

    @Override
    public boolean previous() {
        onKey().prev();
        return moved();
    }

    @Override
    public byte[] key() {
        return space.plain(storedKey());
    }

    byte[] storedKey() {
        return onKey().key();
    }

    /** Returns whether the last move has ended at the iterator's limit for tombstones. */
    boolean hasGivenUp() {
        return hasGivenUp;
    }

    @Override
    public byte[] value() {
        return onKey().value();
    }

    private boolean leave() {
        isOnKey = false;
        hasGivenUp = false;
        return false;
    }

    private boolean moved() {
        isOnKey = iterator.isValid();
        hasGivenUp = false;
        if (!isOnKey) {
            try {
                iterator.status();
            } catch (final RocksDBException e) {
                hasGivenUp = e.getStatus() != null && e.getStatus().getCode() == Status.Code.Incomplete;
                if (!hasGivenUp) {
                    throw failures.apply(e);
                }
            }
        }
        return isOnKey;
    }

    private RocksIterator onKey() {
        checkOpen();
        if (!isOnKey) {
            throw onNoKey();
        }
        return iterator;
    }

    static IllegalStateException onNoKey() {
        return new IllegalStateException("the cursor is on no key; check the result of each move");
    }

    void checkOpen() {
        if (!owner.equals(Thread.currentThread()) || !iterator.isOwningHandle()) {
            throw new IllegalStateException(
                    "the cursor is used outside withCursor; do not keep it, or pass it to another thread");
        }
    }

    @Override
    public void close() {
        iterator.close();
    }
}
