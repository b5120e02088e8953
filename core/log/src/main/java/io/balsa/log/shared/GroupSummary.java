package io.balsa.log.shared;

import io.balsa.log.state.OriginMark;
import io.balsa.log.state.ReplicaState;
import java.io.IOException;
import java.util.Map;

/** The state record of a group, for the tools. {@link ReplicaState} explains the values. */
public record GroupSummary(
        int id, int[] firstMembers, boolean isRemoved, long baseIndex, long baseTerm, long lastIndex, Marks marks) {
    /** The content of a {@link ReplicaState}. */
    public record Marks(
            long term,
            int votedFor,
            long lostIndex,
            long membershipIndex,
            long membershipTerm,
            OriginMark origin,
            Map<Integer, Long> peers) {
        static Marks of(final ReplicaState state) {
            return new Marks(
                    state.term(),
                    state.votedFor(),
                    state.mustCatchUpTo(),
                    state.membershipIndex(),
                    state.membershipTerm(),
                    state.readOrigin(),
                    state.readPeers(damaged -> {}));
        }

        static Marks of(final StoredGroup group, final long lostIndex) {
            return new Marks(
                    group.term,
                    group.votedFor,
                    lostIndex,
                    group.membershipIndex,
                    group.membershipTerm,
                    group.origin,
                    group.peerIndexes());
        }

        void writeTo(final ReplicaState state) throws IOException {
            // A new group begins with the term of its snapshot, which may be higher.
            if (term >= state.term()) {
                state.store(term, votedFor);
            }
            state.writeLoss(lostIndex);
            state.writeMembership(membershipIndex, membershipTerm);
            state.writeOrigin(origin);
            for (final Map.Entry<Integer, Long> peer : peers.entrySet()) {
                state.writePeer(peer.getKey(), peer.getValue(), true);
            }
        }
    }

    /** Returns a group that starts from a backup. */
    public static GroupSummary restored(
            final int id, final int[] members, final long origin, final long index, final long term) {
        return new GroupSummary(
                id,
                members,
                false,
                index,
                term,
                index,
                new Marks(term, 0, 0, 0, 0, OriginMark.pending(origin, index, term), Map.of()));
    }
}
