package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.membership.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryLimitsTest {
    /** An entry with this data counts as 100 bytes. */
    private static final byte[] DATA = new byte[84];

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRefuseProposalsWhileTheLeadersDiskOrStateMachineIsStuck(final boolean isDiskStuck) {
        final TestGroup group = new TestGroup(settings -> settings.raft(c -> c.maxUncommittedBytes(1_000)));
        final TestNode leader = group.node(1);
        for (int i = 0; i < 10; i++) {
            leader.raw.propose(DATA);
            while (leader.raw.hasReady()) {
                for (final Message message : leader.take().messages()) {
                    group.raw(message.toId()).step(message);
                    group.node(message.toId()).sent().forEach(leader.raw::step);
                }
                if (!isDiskStuck) {
                    leader.write();
                }
            }
        }
        assertThat(leader.raw.status().commitIndex()).isEqualTo(11);

        assertThatThrownBy(() -> leader.raw.propose(DATA)).hasMessageContaining("BACK_PRESSURED");

        while (!leader.unwritten.isEmpty()) {
            leader.write();
        }
        while (leader.mayApply()) {
            leader.apply(entry -> {});
        }
        group.settle();
        assertThat(leader.raw.propose(DATA)).isEqualTo(12);
    }

    @Test
    void shouldReleaseProposalsThatWereAppliedWhileTheLimitWasOff() {
        final TestGroup group = new TestGroup(settings -> settings.raft(c -> c.maxUncommittedBytes(100)), 1);
        final RawNode leader = group.raw(1);
        final RaftConfig limited = leader.status().config();
        leader.propose(DATA);
        leader.configure(limited.toBuilder().maxUncommittedBytes(Long.MAX_VALUE).build());
        group.settle();

        leader.configure(limited);

        assertThat(leader.propose(DATA)).isEqualTo(3);
    }

    @Test
    void shouldDeliverEntriesOnlyAsFastAsTheyAreApplied() {
        final TestNode node = restartedWithEntries(
                settings -> settings.maxCommittedBytesPerReady(300).maxUnappliedBytes(1_000));

        assertThat(takeAll(node)).containsExactly(3, 3, 3, 1);
        node.apply(entry -> {});
        assertThat(takeAll(node)).containsExactly(3);

        while (node.mayApply()) {
            node.apply(entry -> {});
            takeAll(node);
        }
        assertThat(node.appliedIndex).isEqualTo(51);
    }

    @Test
    void shouldDeliverAnEntryAboveTheLimitsAlone() {
        final TestNode node = restartedWithEntries(
                settings -> settings.maxCommittedBytesPerReady(1).maxUnappliedBytes(1));

        assertThat(takeAll(node)).containsExactly(1);
        assertThatIllegalStateException()
                .isThrownBy(() -> node.raw.onApplied(3))
                .withMessageContaining("index=3, max=2");
        node.raw.onApplied(2);
        assertThat(takeAll(node)).containsExactly(1);
    }

    @Test
    void shouldLimitUnappliedBytesAfterTheConstructorWithoutABuilder() {
        final TestNode node = new TestNode(RaftConfig.builder(1).build(), Membership.ofVoters(1));
        node.raw.campaign();
        node.work();
        final byte[] large = new byte[1 << 20];

        int delivered = 0;
        for (int i = 0; i < 20; i++) {
            node.raw.propose(large);
            while (node.raw.hasReady()) {
                delivered += node.take().committedEntries().size();
                node.write();
            }
        }

        assertThat(delivered).isEqualTo(16);
        node.raw.onApplied(17);
        assertThat(takeAll(node)).containsExactly(3, 1);
    }

    @Test
    void shouldNeedNoReportsWithoutALimitForUnappliedBytes() {
        final RawNodeBuilder settings =
                RawNode.builder(1).raft(config -> config.maxUncommittedBytes(1)).maxUnappliedBytes(Long.MAX_VALUE);
        final TestNode node = new TestNode(settings::build, Membership.ofVoters(1));
        node.raw.campaign();
        node.work();
        final byte[] large = new byte[1 << 20];

        for (int i = 0; i < 100; i++) {
            node.raw.propose(large);
            node.take();
            node.write();
            assertThat(node.take().committedEntries()).hasSize(1);
            node.write();
        }
    }

    @Test
    void shouldRefuseSizesBelowOne() {
        final RawNodeBuilder builder = RawNode.builder(1);

        assertThatIllegalArgumentException().isThrownBy(() -> builder.maxMessageBytes(0));
        assertThatIllegalArgumentException().isThrownBy(() -> builder.maxCommittedBytesPerReady(0));
        assertThatIllegalArgumentException().isThrownBy(() -> builder.maxUnappliedBytes(0));
    }

    /** Returns a node that has applied entry 1, and has 50 more committed entries. */
    private static TestNode restartedWithEntries(final Consumer<RawNodeBuilder> settings) {
        final TestGroup group = new TestGroup(settings, 1);
        final TestNode node = group.node(1);
        node.compact();
        IntStream.range(0, 50).forEach(i -> node.raw.propose(DATA));
        group.settle();
        node.restart();
        return node;
    }

    private static List<Integer> takeAll(final TestNode node) {
        final List<Integer> sizes = new ArrayList<>();
        while (node.raw.hasReady()) {
            sizes.add(node.take().committedEntries().size());
        }
        return sizes;
    }
}
