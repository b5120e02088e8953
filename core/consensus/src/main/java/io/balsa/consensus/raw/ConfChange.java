package io.balsa.consensus.raw;

import io.balsa.consensus.membership.MembershipChange;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A change of the members, as it stands in the log.
 *
 * @param change the operations, without witnesses and zones
 * @param context bytes for the state machine, such as the address of a new member
 * @param isV1 whether raft-rs and etcd see a {@code ConfChange} instead of a {@code ConfChangeV2}. It has exactly one operation
 * @param id a number for the state machine; 0 unless {@code isV1}
 */
public record ConfChange(MembershipChange change, byte[] context, boolean isV1, long id) {
    /** Checks that the other libraries can represent the change. */
    public ConfChange {
        Objects.requireNonNull(context, "context");
        if (change.setsZoneRule()
                || IntStream.range(0, change.operationCount())
                        .anyMatch(i -> change.operation(i) == MembershipChange.Operation.ADD_WITNESS)) {
            throw new IllegalArgumentException(
                    "a RawNode has no witnesses or zones: change=" + change + "; use voters and learners");
        }
        if (isV1 ? change.operationCount() != 1 || change.entersJoint() : id != 0) {
            throw new IllegalArgumentException(
                    "the change does not fit its version: isV1=" + isV1 + ", id=" + id + ", change=" + change
                            + "; only version 1 has an id, and it has one operation with the transition AUTO");
        }
    }

    /** Returns a {@code ConfChangeV2} without a context. */
    public static ConfChange of(final MembershipChange change) {
        return of(change, Entry.NO_BYTES);
    }

    /** Returns a {@code ConfChangeV2}. */
    public static ConfChange of(final MembershipChange change, final byte[] context) {
        return new ConfChange(change, context, false, 0);
    }

    @Override
    public boolean equals(final @Nullable Object other) {
        return other instanceof ConfChange that
                && change.equals(that.change)
                && Arrays.equals(context, that.context)
                && isV1 == that.isV1
                && id == that.id;
    }

    @Override
    public int hashCode() {
        return Objects.hash(change, Arrays.hashCode(context), id);
    }

    @Override
    public String toString() {
        return change + (isV1 ? " v1 id=" + id : "");
    }
}
