package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RaftOutput;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.TermTable;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.membership.MembershipChanger;
import io.balsa.node.replica.leadership.HandOver;
import io.balsa.node.replica.leadership.StuckCommits;
import io.balsa.testing.QuietNodes;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests when a leader stops waiting for the others to store its entries. */
@ExtendWith(QuietNodes.class)
class StuckCommitsTest {
    private static final int SYNC_TICKS = 20;
    private static final int ELECTION_TICKS = 10;
    /** The first tick reads the progress of the other nodes. */
    private static final int PATIENCE_TICKS = 1 + SYNC_TICKS + 2 * ELECTION_TICKS + 1;

    private static final int LEARNER_ID = 4;
    private static final Membership MEMBERS = MembershipChanger.apply(
            Membership.ofVoters(1, 2, 3), MembershipChange.of(Operation.ADD_LEARNER, LEARNER_ID));

    private final Raft raft = new Raft(RaftConfig.builder(1).preVote(false).build(), RecoveredState.empty(MEMBERS));
    private final StuckCommits stuckCommits = new StuckCommits(1, SYNC_TICKS, ELECTION_TICKS);
    private long sequence;
    private int askedId;

    private final RaftOutput output = (RaftOutput) Proxy.newProxyInstance(
            RaftOutput.class.getClassLoader(), new Class<?>[] {RaftOutput.class}, (proxy, method, values) -> {
                if (method.getName().equals("onHardState") || method.getName().equals("onAppend")) {
                    sequence = (long) values[0];
                }
                if (method.getName().equals("sendTimeoutNow")) {
                    askedId = (int) values[0];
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

    /** Node 2 stores the first entries. Node 3 is disconnected, and the log no longer contains the entries that it needs. */
    @BeforeEach
    void leadWithoutNode3() {
        raft.campaign();
        persist();
        raft.onVoteReply(2, raft.term(), false, true);
        persist();
        raft.propose(3);
        persist();
        raft.onAppendReply(2, raft.term(), false, raft.lastIndex(), 0, 0, 0);
        persist();
        assertThat(raft.commitIndex()).isEqualTo(4);
        raft.onCompacted(4);
    }

    private void persist() {
        persist(raft);
    }

    private void persist(final Raft node) {
        node.drain(output);
        node.onPersisted(sequence);
        node.drain(output);
    }

    private void tick(final int times) {
        for (int i = 0; i < times; i++) {
            stuckCommits.tick(new HandOver(raft, peerId -> false));
        }
    }

    @Test
    void shouldDetectStuckCommitsWhenADisconnectedNodeNeedsASnapshot() {
        raft.propose(1);
        persist();

        tick(PATIENCE_TICKS);

        assertThat(stuckCommits.isStuck()).isTrue();
    }

    @Test
    void shouldWaitWhileALongEntryIsOnItsWay() {
        raft.propose(1);
        persist();
        raft.onAppendReply(2, raft.term(), true, 0, 1, 0, 0);

        tick(2 * PATIENCE_TICKS);
        assertThat(stuckCommits.isStuck()).isFalse();

        raft.onHeartbeatReply(2, raft.term(), 0);
        tick(PATIENCE_TICKS);
        assertThat(stuckCommits.isStuck()).isTrue();
    }

    @Test
    void shouldWaitWhenAConnectedNodeNeedsASnapshot() {
        raft.propose(1);
        persist();
        raft.onHeartbeatReply(3, raft.term(), 0);
        raft.drain(output);

        tick(PATIENCE_TICKS);

        assertThat(stuckCommits.isStuck()).isFalse();
    }

    /** The disk of the node is full, so it will reject the next snapshot, too. */
    @Test
    void shouldNotWaitForANodeThatRejectsEachSnapshot() {
        raft.propose(1);
        persist();

        for (int i = 0; i < PATIENCE_TICKS; i++) {
            raft.onHeartbeatReply(3, raft.term(), 0);
            raft.drain(output);
            tick(1);
            raft.onSnapshotReport(3, false);
        }

        assertThat(stuckCommits.isStuck()).isTrue();
    }

    @Test
    void shouldWaitForASnapshotThatRestartsAfterADisconnect() {
        raft.propose(1);
        persist();

        for (int i = 0; i < PATIENCE_TICKS; i++) {
            raft.onHeartbeatReply(3, raft.term(), 0);
            raft.drain(output);
            tick(1);
            raft.onSnapshotLost(3);
        }

        assertThat(stuckCommits.isStuck()).isFalse();
    }

    /** Node 3 was down when the leader first looked. Now it can elect node 2, which stores everything that a majority stores. */
    @Test
    void shouldHandOverWhenTheOthersHaveAMajorityLater() {
        raft.propose(1);
        persist();
        tick(PATIENCE_TICKS);
        assertThat(raft.isLeader()).isTrue();

        raft.onHeartbeatReply(3, raft.term(), 0);
        tick(ELECTION_TICKS);
        raft.drain(output);

        assertThat(askedId).isEqualTo(2);
    }

    /** Node 2 could not commit its log, and node 4 would get too few votes. */
    @Test
    void shouldHandOverToTheNodeWhoseLogAMajorityStores() {
        final Raft ofFive = new Raft(
                RaftConfig.builder(1).preVote(false).build(), RecoveredState.empty(Membership.ofVoters(1, 2, 3, 4, 5)));
        ofFive.campaign();
        persist(ofFive);
        ofFive.onVoteReply(2, ofFive.term(), false, true);
        ofFive.onVoteReply(3, ofFive.term(), false, true);
        persist(ofFive);
        ofFive.propose(9);
        persist(ofFive);
        final long[] storedIndexes = {0, 0, 9, 6, 4, 2};

        for (int i = 0; i < PATIENCE_TICKS; i++) {
            for (int nodeId = 2; nodeId <= 5; nodeId++) {
                ofFive.onAppendReply(nodeId, ofFive.term(), false, storedIndexes[nodeId], 0, 0, 0);
            }
            stuckCommits.tick(new HandOver(ofFive, peerId -> false));
        }
        ofFive.drain(output);

        assertThat(ofFive.commitIndex()).isEqualTo(6);
        assertThat(askedId).isEqualTo(3);
    }

    /** After a restart of all nodes, a leader may know of no committed entry, although its log is long. */
    @Test
    void shouldWaitWhileANodeGetsTheLogBeforeTheFirstCommit() {
        final TermTable terms = new TermTable();
        terms.append(1000, 1);
        final Raft restarted =
                new Raft(RaftConfig.builder(1).preVote(false).build(), RecoveredState.of(MEMBERS, 1, 0, terms));
        restarted.campaign();
        persist(restarted);
        restarted.onVoteReply(2, restarted.term(), false, true);
        persist(restarted);

        for (int index = 1; index <= PATIENCE_TICKS; index++) {
            restarted.onAppendReply(2, restarted.term(), false, index, 0, 0, 0);
            stuckCommits.tick(new HandOver(restarted, peerId -> false));
        }

        assertThat(restarted.commitIndex()).isZero();
        assertThat(stuckCommits.isStuck()).isFalse();
    }

    /** No commit needs this node, and its disk may be full for a long time. */
    @Test
    void shouldNotWaitForALearnerThatNeedsASnapshot() {
        raft.propose(1);
        persist();
        raft.onHeartbeatReply(LEARNER_ID, raft.term(), 0);

        tick(PATIENCE_TICKS);

        assertThat(stuckCommits.isStuck()).isTrue();
    }
}
