package io.balsa.consensus.raw;

import io.balsa.consensus.membership.Membership;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state machine after an entry. It replaces the log up to that entry (paper, section 7).
 *
 * @param index index of the entry, at least 1
 * @param term term of the entry
 * @param membership the members after the entry; {@link RawNode#createSnapshot} fills them in
 * @param data the state. For a large state, use a name here, and transfer the files before the message
 */
public record Snapshot(long index, long term, Membership membership, byte[] data) {
    /** Checks the position and the members. */
    public Snapshot {
        Objects.requireNonNull(data, "data");
        if (index < 1 || term < 0 || checked(membership).incomingMask() == 0) {
            throw new IllegalArgumentException("a snapshot needs the index and term of an entry, and a voter: index="
                    + index + ", term=" + term + ", " + membership);
        }
    }

    static Membership checked(final Membership membership) {
        if (membership.witnessMask() != 0 || membership.needsTwoZones()) {
            throw new IllegalArgumentException(
                    "a RawNode has no witnesses or zones: " + membership + "; use voters and learners");
        }
        return membership;
    }

    @Override
    public boolean equals(final @Nullable Object other) {
        return other instanceof Snapshot that
                && index == that.index
                && term == that.term
                && membership.equals(that.membership)
                && Arrays.equals(data, that.data);
    }

    @Override
    public int hashCode() {
        return Objects.hash(index, term);
    }

    @Override
    public String toString() {
        return "Snapshot[index=" + index + ", term=" + term + ", " + membership + ", " + data.length + " bytes]";
    }
}
