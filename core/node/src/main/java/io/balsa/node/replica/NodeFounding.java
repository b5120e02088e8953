package io.balsa.node.replica;

import io.balsa.consensus.FoundingProof;
import io.balsa.consensus.Raft;
import io.balsa.node.replica.turn.Part;
import java.util.stream.IntStream;

/**
 * Connects the {@link FoundingProof} in the core of a node with its {@link Founding}.
 *
 * <p>Threading: the consensus duty cycle. Allocates memory only while the node has no data.
 */
final class NodeFounding implements Part {
    private final Raft raft;
    private final Founding founding;
    private final LaterMembers laterMembers;
    private final FoundingProof proof;
    private final boolean isFirstMember;

    NodeFounding(final Raft raft, final Founding founding, final LaterMembers laterMembers) {
        this.raft = raft;
        this.founding = founding;
        this.laterMembers = laterMembers;
        proof = raft.demandFoundingProof();
        isFirstMember = raft.membership().isVoter(raft.status().config().nodeId());
        check();
    }

    @Override
    public void tick(final long nowNs) {
        laterMembers.tick(nowNs);
        founding.tick();
        check();
    }

    private void check() {
        proof.awaitOrder(founding.lacksOrder());
        if (proof.isEmpty() && raft.leaderId() == 0) {
            // Any other node waits until it is added.
            if (isFirstMember) {
                final IntStream silentIds =
                        IntStream.of(raft.membership().voters()).filter(proof::isSilent);
                founding.onVerdict(proof.check(), silentIds.boxed().toList());
            }
        } else if (!raft.isLeader() || raft.commitIndex() > 0) {
            // An order is not stored, so the founding of a leader counts only with its first commit.
            founding.onFounded();
        }
    }
}
