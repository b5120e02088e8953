package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeReportsTest {
    private static final ConfChange ENTER =
            ConfChange.of(MembershipChange.builder().addVoter(4).remove(3).build());
    private static final ConfChange LEAVE = ConfChange.of(MembershipChange.leaveJoint());
    private static final ConfChange ADD =
            ConfChange.of(MembershipChange.builder().addVoter(5).build());

    private final TestNode node = new TestNode(RaftConfig.builder(1).build(), Membership.ofVoters(1, 2, 3));

    @Test
    void shouldCommitNothingBecauseOfRepeatedLeave() {
        append(1, Entry.of(1, 1, ENTER), Entry.of(2, 1, LEAVE), Entry.of(3, 1, LEAVE));
        node.restart();
        node.work();

        assertThat(node.appliedIndex).isEqualTo(1);
    }

    @Test
    void shouldNotCommitRepeatedLeaveBecauseOfNextChange() {
        append(2, Entry.of(1, 1, ENTER), Entry.of(2, 1, LEAVE));
        append(2, Entry.of(3, 1, LEAVE), Entry.of(4, 1, ADD));
        assertThat(node.appliedIndex).isEqualTo(2);

        append(4, Entry.of(5, 1, new byte[0]));
        assertThat(node.raw.status().membership()).isEqualTo(Membership.ofVoters(1, 2, 4, 5));
    }

    @Test
    void shouldApplyChangeThatReplacesRepeatedLeave() {
        append(1, Entry.of(1, 1, ENTER), Entry.of(2, 1, LEAVE), Entry.of(3, 1, LEAVE));
        append(4, Entry.of(3, 2, ENTER), Entry.of(4, 2, LEAVE));

        assertThat(node.appliedIndex).isEqualTo(4);
        assertThat(node.raw.status().membership()).isEqualTo(Membership.ofVoters(1, 2, 4));
    }

    @Test
    void shouldApplyRepeatedLeaveWhenTheFirstOneIsRejected() {
        node.rejects = entry -> entry.index() == 2;
        append(2, Entry.of(1, 1, ENTER), Entry.of(2, 1, LEAVE), Entry.of(3, 1, LEAVE));
        assertThat(node.appliedIndex).isEqualTo(2);
        assertThat(node.raw.membership().isJoint()).isTrue();

        append(4, Entry.of(4, 1, ADD));

        assertThat(node.raw.membership()).isEqualTo(Membership.ofVoters(1, 2, 4, 5));
    }

    private void append(final long commit, final Entry... entries) {
        final long index = entries[0].index() - 1;
        node.raw.step(Message.builder(MessageType.APPEND)
                .from(2)
                .to(1)
                .term(entries[0].term())
                .index(index)
                .logTerm(node.storage.term(index))
                .entries(List.of(entries))
                .commit(commit)
                .build());
        node.work();
    }
}
