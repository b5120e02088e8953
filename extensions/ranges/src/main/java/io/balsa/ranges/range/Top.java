package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Key;

/** The newest version of a key: the name of its top row, and the stamped value of that row. See {@link Layout}. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record Top(Key key, byte[] row, byte[] stamped) {
    @FunctionalInterface
    interface Visitor {
        /** Returns whether the walk continues. */
        boolean visit(Top top);

        /** Reports a row that the walk has read in search of deleted keys. */
        default void onPassed(final byte[] stamped) {}
    }

    long version() {
        return Layout.versionOf(stamped);
    }

    boolean isDeleted() {
        return Layout.isDeleted(stamped);
    }

    long bytes() {
        return (long) row.length + stamped.length;
    }
}
