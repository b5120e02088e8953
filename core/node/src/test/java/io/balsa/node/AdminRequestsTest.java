package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.example.ReplicatedCounter;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests of an operator that arrive between the same two duty cycles. */
@Thorough
class AdminRequestsTest {
    @TempDir
    private Path directory;

    private RaftNode launchAlone(final int applyThread) {
        return RaftNode.launch(
                NodeConfig.builder()
                        .clusterId(7)
                        .nodeId(1)
                        .members(LocalCluster.membersOnFreePorts(3))
                        .firstMembers(1)
                        .dataDirectory(directory)
                        .threadingMode(ThreadingMode.INVOKER)
                        .set(NodeSetting.SEGMENT_BYTES, 1 << 20)
                        .set(NodeSetting.APPLY_THREAD, applyThread)
                        .build(),
                new ReplicatedCounter());
    }

    private static void run(final RaftNode node, final BooleanSupplier condition) {
        Spin.stepUntil(node::doWork, condition);
    }

    /**
     * The leader ends a joint membership by itself, one cycle after its start. With an apply thread, it does so in the same cycle, and no
     * request can come first.
     */
    @Test
    void shouldCompleteBothRequestsWhenAJointMembershipEndsOnRequest() {
        try (RaftNode node = launchAlone(0)) {
            run(node, () -> node.status().role() == Role.LEADER);
            run(node, () -> node.appliedIndex() > 0);

            final CompletableFuture<Membership> change = node.changeMembership(
                    MembershipChange.builder().addLearner(2).addLearner(3).build());
            run(node, () -> node.status().membership().isJoint());
            final CompletableFuture<Membership> leave = node.changeMembership(MembershipChange.leaveJoint());
            run(node, leave::isDone);

            assertThat(leave.join().isJoint()).isFalse();
            assertThat(change).isCompletedWithValue(leave.join());
        }
    }

    @Test
    void shouldEndAJointMembershipWithAnApplyThread() {
        try (RaftNode node = launchAlone(1)) {
            run(node, () -> node.appliedIndex() > 0);

            final CompletableFuture<Membership> change = node.changeMembership(
                    MembershipChange.builder().addLearner(2).addLearner(3).build());
            run(node, change::isDone);

            assertThat(change.join().isJoint()).isFalse();
            assertThat(change.join().learners()).containsExactly(2, 3);
        }
    }

    /** The second change is rejected until the first one is applied, and that needs further duty cycles. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldKeepWorkingWhenACallbackRepeatsARejectedRequest(final int applyThread) {
        try (RaftNode node = launchAlone(applyThread)) {
            run(node, () -> node.appliedIndex() > 0);
            final int[] attemptsInCycle = {0};

            final CompletableFuture<Membership> first = addLearner(node, 2, attemptsInCycle);
            final CompletableFuture<Membership> second = addLearner(node, 3, attemptsInCycle);
            run(node, () -> {
                attemptsInCycle[0] = 0;
                return first.isDone() && second.isDone();
            });

            assertThat(second.join().learners()).containsExactly(2, 3);
        }
    }

    /** Repeats a rejected request. Gives up if the duty cycle does not end. */
    private static CompletableFuture<Membership> addLearner(
            final RaftNode node, final int nodeId, final int[] attemptsInCycle) {
        return node.changeMembership(
                        MembershipChange.builder().addLearner(nodeId).build())
                .exceptionallyCompose(failure -> ++attemptsInCycle[0] > 100
                        ? CompletableFuture.failedFuture(failure)
                        : addLearner(node, nodeId, attemptsInCycle));
    }
}
