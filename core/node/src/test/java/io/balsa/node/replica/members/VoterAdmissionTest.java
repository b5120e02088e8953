package io.balsa.node.replica.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RaftOutput;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.membership.MembershipChanger;
import io.balsa.node.replica.peers.CatchUp;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how long a leader waits for a new voter that first needs a snapshot. Node 1 is the only voter, and node 2 is a learner. */
class VoterAdmissionTest {
    private static final int NEW_ID = 2;
    private static final int TIMES = 100;

    private final Raft raft = new Raft(
            RaftConfig.builder(1).preVote(false).build(),
            RecoveredState.empty(MembershipChanger.apply(
                    Membership.ofVoters(1), MembershipChange.of(Operation.ADD_LEARNER, NEW_ID))));
    private VoterAdmission admission;
    private long sequence;
    private long appliedIndex;
    private long receivedParts;
    private long ownIndex;

    private final RaftOutput output = (RaftOutput) Proxy.newProxyInstance(
            RaftOutput.class.getClassLoader(), new Class<?>[] {RaftOutput.class}, (proxy, method, values) -> {
                if (method.getName().equals("onHardState") || method.getName().equals("onAppend")) {
                    sequence = (long) values[0];
                }
                final Class<?> type = method.getReturnType();
                return switch (method.getName()) {
                    case "onCommit" -> values[0];
                    case "sendSnapshotOffer" -> raftBase();
                    default -> type == boolean.class ? Boolean.TRUE : type == long.class ? 0L : null;
                };
            });

    private long raftBase() {
        return raft.status().baseIndex();
    }

    @BeforeEach
    void offerASnapshot() {
        raft.campaign();
        persist();
        raft.propose(3);
        persist();
        raft.onCompacted(raft.commitIndex());
        admission = new VoterAdmission(
                MembershipChange.of(Operation.ADD_VOTER, NEW_ID),
                new CompletableFuture<>(),
                new int[] {NEW_ID},
                raft,
                new PeerFacts(
                        nodeId -> true,
                        nodeId -> false,
                        nodeId -> new CatchUp(appliedIndex, receivedParts),
                        () -> ownIndex));
        answer();
    }

    private void persist() {
        raft.drain(output);
        raft.onPersisted(sequence);
        raft.drain(output);
    }

    private void answer() {
        raft.onHeartbeatReply(NEW_ID, raft.term(), 0);
        raft.drain(output);
        assertThat(raft.status().progressAt(raft.membership().slotOf(NEW_ID)).isPaused())
                .isTrue();
    }

    private void tick() {
        admission.proceed(change -> raft.lastIndex() + 1);
        admission.tick();
    }

    /** Otherwise the node would stay a learner, although the operator gets a rejection. */
    @Test
    void shouldTryAgainWhenTheLeaderIsBusyDuringTheChange() {
        assertThat(admission.proceed(change -> Refusal.BACK_PRESSURED))
                .as("nothing has changed yet")
                .isEqualTo(Refusal.BACK_PRESSURED);

        assertThat(admission.proceed(change -> 1)).isZero();
        raft.onAppendReply(NEW_ID, raft.term(), false, 1, 0, 0, 0);

        assertThat(admission.proceed(change -> Refusal.BACK_PRESSURED)).isZero();
        assertThat(admission.proceed(change -> Refusal.TRANSFERRING)).isZero();
        assertThat(admission.proceed(change -> Refusal.NOT_A_MEMBER)).isEqualTo(Refusal.NOT_A_MEMBER);
    }

    @Test
    void shouldLetAMoveWaitForTheFirstCommitOfANewLeader() {
        admission.expect(new int[] {1});

        assertThat(admission.proceed(change -> Refusal.NO_OWN_TERM_COMMIT)).isZero();
    }

    private void storeBothEntries() {
        raft.propose(3);
        persist();
        for (long index = 5; index <= 6; index++) {
            final long entryIndex = index;
            assertThat(admission.proceed(change -> entryIndex)).isZero();
            raft.onAppendReply(NEW_ID, raft.term(), false, entryIndex, 0, 0, 0);
        }
    }

    @Test
    void shouldPromoteTheLearnerOnlyWhenItHasAppliedTheFirstEntry() {
        storeBothEntries();
        appliedIndex = 4;
        assertThat(admission.proceed(change -> 9)).isZero();

        raft.onAppendReply(NEW_ID, raft.term(), false, 7, 0, 0, 0);
        admission.tick();
        assertThat(admission.proceed(change -> 9)).isZero();
        assertThat(admission.idleTicks())
                .as("stored entries are no progress now")
                .isOne();

        appliedIndex = 5;
        assertThat(admission.proceed(change -> 9)).isEqualTo(9);
    }

    @Test
    void shouldWaitForASlowSnapshot() {
        for (int i = 0; i < TIMES; i++) {
            tick();
            receivedParts++;
        }
        admission.proceed(change -> 0);

        assertThat(admission.idleTicks()).isZero();
    }

    /** The disk of the node may have stalled. */
    @Test
    void shouldNotWaitForeverWhenNoPartArrives() {
        for (int i = 0; i < TIMES; i++) {
            tick();
        }

        assertThat(admission.idleTicks()).isEqualTo(TIMES);
    }

    @Test
    void shouldNotPromoteALearnerThatFallsFurtherBehind() {
        ownIndex = 1_000;
        IntStream.range(0, TIMES).forEach(i -> admission.tick());
        storeBothEntries();
        for (int i = 0; i < 10 * TIMES; i++) {
            ownIndex += 2;
            appliedIndex++;
            assertThat(admission.proceed(change -> 9)).isZero();
            admission.tick();
        }
        assertThat(admission.idleTicks()).isGreaterThan(9 * TIMES);

        appliedIndex = ownIndex;
        assertThat(admission.proceed(change -> 9)).isEqualTo(9);
    }

    /** The disk of the node may be full. */
    @Test
    void shouldNotWaitForeverWhenTheNodeCannotStoreSnapshots() {
        for (int i = 0; i < TIMES; i++) {
            receivedParts++;
            tick();
            raft.onSnapshotReport(NEW_ID, false);
            tick();
            answer();
        }

        assertThat(admission.idleTicks()).isEqualTo(2 * TIMES);
    }
}
