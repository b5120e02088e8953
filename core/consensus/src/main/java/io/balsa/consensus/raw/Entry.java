package io.balsa.consensus.raw;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the log. Each new leader appends an entry without data, which the state machine skips.
 *
 * @param index position in the log, from 1 on; 0 in a request to the leader
 * @param term term of the leader that created the entry; 0 in a request to the leader
 * @param data the command; empty in a change of the members
 * @param context further bytes of the proposer, such as the id of a request
 * @param confChange the change of the members, or null in a normal entry
 */
public record Entry(
        long index,
        long term,
        byte[] data,
        byte[] context,
        @Nullable ConfChange confChange) {
    static final byte[] NO_BYTES = {};

    private static final int HEADER_BYTES = 16;

    /** Checks that the entry is either a command or a change. */
    public Entry {
        Objects.requireNonNull(data, "data");
        Objects.requireNonNull(context, "context");
        if (confChange != null && data.length > 0) {
            throw new IllegalArgumentException("a change of the members has no data: index=" + index + ", dataBytes="
                    + data.length + "; use the context of the change");
        }
    }

    /** Returns a normal entry without a context. */
    public static Entry of(final long index, final long term, final byte[] data) {
        return new Entry(index, term, data, NO_BYTES, null);
    }

    /** Returns an entry that changes the members. */
    public static Entry of(final long index, final long term, final ConfChange confChange) {
        return new Entry(index, term, NO_BYTES, NO_BYTES, confChange);
    }

    /** Returns the size that counts toward all limits: data and contexts, plus 16 bytes. */
    public long sizeBytes() {
        return (long) HEADER_BYTES
                + data.length
                + context.length
                + (confChange == null ? 0 : confChange.context().length);
    }

    /** Returns {@link #sizeBytes}, or 0 for the empty entry of a new leader, which must not keep a later leader from proposing. */
    long proposedBytes() {
        final long bytes = sizeBytes();
        return bytes == HEADER_BYTES && confChange == null ? 0 : bytes;
    }

    @Override
    public boolean equals(final @Nullable Object other) {
        return other instanceof Entry that
                && index == that.index
                && term == that.term
                && Arrays.equals(data, that.data)
                && Arrays.equals(context, that.context)
                && Objects.equals(confChange, that.confChange);
    }

    @Override
    public int hashCode() {
        return Objects.hash(index, term, Arrays.hashCode(data));
    }

    @Override
    public String toString() {
        return "Entry[index=" + index + ", term=" + term + ", "
                + (confChange == null ? data.length + " bytes" : confChange) + "]";
    }
}
