package io.balsa.rocksdb;

import org.jspecify.annotations.Nullable;

/**
 * A position in a range of keys, from {@link StateReader#withCursor}. Each move returns whether the cursor is on a key. It never leaves its
 * range. The first move must be {@link #seek} or {@link #seekBefore}.
 *
 * <p>Threading and errors: as for the {@link StateReader}. Ownership: borrowed; returned arrays belong to the caller.
 */
public interface Cursor {
    /** Moves to the lowest key that is not below the given one. */
    boolean seek(byte[] key);

    /** Moves to the highest key below the given one. Null stands for the end of the range. */
    boolean seekBefore(byte @Nullable [] key);

    /** Moves to the next higher key. Like the methods below, it throws an {@link IllegalStateException} unless the cursor is on a key. */
    boolean next();

    /** Moves to the next lower key. */
    boolean previous();

    /** Returns the key at this position. */
    byte[] key();

    /** Returns the value at this position. */
    byte[] value();
}
