package io.balsa.protobuf;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.raw.Snapshot;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The fields of a {@link Snapshot}, which are the same in both formats. An instance holds the fields that were read. */
final class SnapshotLayout {
    private static final long[] NO_IDS = {};

    private byte[] data = FieldReader.NO_BYTES;
    private Membership membership = Membership.NONE;
    private long index;
    private long term;

    private SnapshotLayout() {}

    static void write(final FieldWriter out, final Snapshot snapshot) throws IOException {
        out.bytes(1, snapshot.data());
        out.nested(2, metadata -> {
            metadata.nested(1, members -> writeMembership(members, snapshot.membership()));
            metadata.number(2, snapshot.index());
            metadata.number(3, snapshot.term());
        });
    }

    private static void writeMembership(final FieldWriter out, final Membership members) throws IOException {
        out.nodeIds(1, members.voterIds());
        out.nodeIds(2, members.learnerIds());
        out.nodeIds(3, members.outgoingVoterIds());
        out.nodeIds(4, members.learnerNextIds());
        out.flag(5, members.autoLeave());
    }

    static SnapshotLayout read(final FieldReader in) throws IOException {
        final SnapshotLayout fields = new SnapshotLayout();
        while (in.next()) {
            switch (in.field()) {
                case 1 -> fields.data = in.bytes();
                case 2 -> in.nested(fields::readMetadata);
                default -> {}
            }
        }
        return fields;
    }

    private SnapshotLayout readMetadata(final FieldReader in) throws IOException {
        while (in.next()) {
            switch (in.field()) {
                case 1 -> membership = in.nested(SnapshotLayout::readMembership);
                case 2 -> index = in.number();
                case 3 -> term = in.number();
                default -> {}
            }
        }
        return this;
    }

    private static Membership readMembership(final FieldReader in) throws IOException {
        long[] voters = NO_IDS;
        long[] learners = NO_IDS;
        long[] outgoingVoters = NO_IDS;
        long[] learnersNext = NO_IDS;
        boolean autoLeave = false;
        while (in.next()) {
            switch (in.field()) {
                case 1 -> voters = in.moreNodeIds(voters);
                case 2 -> learners = in.moreNodeIds(learners);
                case 3 -> outgoingVoters = in.moreNodeIds(outgoingVoters);
                case 4 -> learnersNext = in.moreNodeIds(learnersNext);
                case 5 -> autoLeave = in.flag();
                default -> {}
            }
        }
        return Membership.of(voters, outgoingVoters, learners, learnersNext, autoLeave);
    }

    Snapshot toSnapshot() {
        return new Snapshot(index, term, membership, data);
    }

    /** etcd 3.4 puts an empty snapshot into every message. */
    @Nullable
    Snapshot toSnapshotIfAny() {
        return index == 0 ? null : toSnapshot();
    }
}
