package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.OriginReport;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.Role;
import io.balsa.consensus.TermTable;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.host.PartSettings;
import io.balsa.node.replica.LaterMembers;
import java.nio.file.Path;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

/** Node 1 started the cluster, and nodes 2 and 3 joined later. */
class FirstElectionTest {
    private final NodeConfig config = NodeConfig.builder()
            .clusterId(7)
            .nodeId(1)
            .members(LocalCluster.membersOnFreePorts(3))
            .firstMembers(1)
            .dataDirectory(Path.of("unused"))
            .build();
    private final int maxElectionTicks = 2 * config.getInt(NodeSetting.ELECTION_TICKS);
    private final int waitTicks = LaterMembers.MAX_WAIT_MS / config.getInt(NodeSetting.TICK_MS);
    private int[] nodeIds = {1, 2, 3};
    private int connectedId;
    private IntPredicate hasLog = nodeId -> false;

    @Test
    void shouldStartANewClusterWhenTheOthersDoNotRunYet() {
        final Raft raft = raft(RecoveredState.empty(Membership.ofVoters(1)));
        final LaterMembers election = laterMembers(config, raft, nodeId -> nodeId == connectedId, nodeId -> false);
        connectedId = 2;
        tick(raft, election, waitTicks - 1);
        assertThat(raft.role()).isEqualTo(Role.FOLLOWER);

        tick(raft, election, 2);

        assertThat(raft.role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void shouldNeitherStartNorVoteForANewClusterWhenTheClusterExists() {
        final NodeConfig existing = NodeConfig.builder()
                .properties(config.toProperties())
                .set(NodeSetting.CLUSTER_EXISTS, 1)
                .build();
        final Raft raft = raft(RecoveredState.empty(Membership.ofVoters(1)));
        nodeIds = new int[] {1};

        tick(raft, laterMembers(existing, raft, nodeId -> false, nodeId -> false), 100 * waitTicks);
        assertThat(raft.term()).isZero();

        raft.onVoteRequest(2, 2, false, false, 0, 0, 0);
        raft.onVoteRequest(3, 2, false, false, 0, 1, 1);
        assertThat(raft.status().votedFor()).isEqualTo(3);
    }

    @Test
    void shouldNotWaitLongerWhenTheOthersAreConnected() {
        final Raft raft = raft(RecoveredState.empty(Membership.ofVoters(1)));
        final LaterMembers election = laterMembers(config, raft, nodeId -> true, nodeId -> false);

        tick(raft, election, maxElectionTicks);

        assertThat(raft.role()).isEqualTo(Role.CANDIDATE);
    }

    /** The others may no longer know that this node had data: they have removed it from the members, and then lost power. */
    @Test
    void shouldStartNoNewClusterWhenAnotherMemberHasALog() {
        final Raft raft = raft(RecoveredState.empty(Membership.ofVoters(1)));
        final LaterMembers election = laterMembers(config, raft, nodeId -> true, nodeId -> nodeId == 3);

        tick(raft, election, 100 * waitTicks);

        assertThat(raft.role()).isEqualTo(Role.FOLLOWER);
        raft.onHeartbeat(3, 1, 0, 0);
        tick(raft, election, 2 * maxElectionTicks);
        assertThat(raft.role()).as("the leader has failed").isNotEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldEndTheWaitWhenTheLeaderIsGoneBeforeTheNextTick() {
        final Raft raft = raft(RecoveredState.empty(Membership.ofVoters(1)));
        final LaterMembers election = laterMembers(config, raft, nodeId -> true, nodeId -> nodeId == 3);
        tick(raft, election, 1);

        raft.onHeartbeat(3, 1, 0, 0);
        raft.onVoteRequest(2, 2, false, true, 0, 5, 1);
        tick(raft, election, maxElectionTicks);
        raft.onVoteRequest(3, 3, false, false, 0, 5, 1);

        assertThat(raft.status().votedFor()).isEqualTo(3);
    }

    @Test
    void shouldStartNoNewClusterWhenAnotherMemberHasALogAndElectionsTakeLong() {
        final NodeConfig slow = NodeConfig.builder()
                .clusterId(7)
                .nodeId(1)
                .members(config.members().toArray(Member[]::new))
                .firstMembers(1)
                .dataDirectory(Path.of("unused"))
                .set(NodeSetting.ELECTION_TICKS, 2L * waitTicks)
                .build();
        final Raft raft = raft(slow, RecoveredState.empty(Membership.ofVoters(1)));
        final LaterMembers election = laterMembers(slow, raft, nodeId -> nodeId == 3, nodeId -> nodeId == 3);

        tick(raft, election, 100 * waitTicks);

        assertThat(raft.role()).isEqualTo(Role.FOLLOWER);
    }

    /** The addresses of nodes that joined were on the lost disk, and not in the settings. */
    @Test
    void shouldStartNoNewClusterWhenAMemberWithALogIntroducesItself() {
        final Raft raft = raft(RecoveredState.empty(Membership.ofVoters(1)));
        nodeIds = new int[] {1};
        final LaterMembers election =
                laterMembers(config, raft, nodeId -> nodeId == connectedId, nodeId -> nodeId == connectedId);
        tick(raft, election, config.getInt(NodeSetting.ELECTION_TICKS) - 2);

        nodeIds = new int[] {1, 2};
        tick(raft, election, maxElectionTicks);
        connectedId = 2;
        tick(raft, election, 100 * waitTicks);

        assertThat(raft.role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldStartNoNewClusterWhenAMemberWithALogIntroducesItselfAfterAnEmptyOne() {
        final Raft raft = raft(RecoveredState.empty(Membership.ofVoters(1)));
        nodeIds = new int[] {1, 2};
        final LaterMembers election = laterMembers(config, raft, id -> true, id -> id == 3);
        tick(raft, election, 2);

        nodeIds = new int[] {1, 2, 3};
        tick(raft, election, 100 * waitTicks);

        assertThat(raft.role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldStartNoNewClusterWhenTheMemberWithALogDisconnectsAtOnce() {
        final Raft raft = raft(RecoveredState.empty(Membership.ofVoters(1)));
        final LaterMembers election = laterMembers(config, raft, nodeId -> true, nodeId -> nodeId == 3);
        tick(raft, election, 1);

        hasLog = nodeId -> false;
        raft.origins().forget(3);
        tick(raft, election, 2 * waitTicks);

        assertThat(raft.role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldRememberAMemberWithALogThatDisconnectsDuringTheDelay() {
        final Raft raft = raft(RecoveredState.empty(Membership.ofVoters(1)));
        final LaterMembers election = laterMembers(config, raft, nodeId -> nodeId == 3, nodeId -> nodeId == 3);
        tick(raft, election, 2);

        hasLog = nodeId -> false;
        raft.origins().forget(3);
        tick(raft, election, 2 * waitTicks);

        assertThat(raft.role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldCancelItsElectionWhenAMemberWithALogConnectsAfterTheDelay() {
        final Raft raft = raft(RecoveredState.empty(Membership.ofVoters(1, 2)));
        final LaterMembers election = laterMembers(config, raft, nodeId -> false, nodeId -> false);
        tick(raft, election, 2 * waitTicks);
        assertThat(raft.role()).isEqualTo(Role.PRE_CANDIDATE);

        hasLog = nodeId -> nodeId == 3;
        tick(raft, election, 1);
        raft.onVoteReply(2, 1, true, true);

        assertThat(raft.role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldWaitWhenTheNodeHasStoredOnlyAVote() {
        final Raft raft = raft(RecoveredState.of(Membership.ofVoters(1), 5, 3, new TermTable()));

        tick(raft, laterMembers(config, raft, nodeId -> false, nodeId -> false), waitTicks - 1);

        assertThat(raft.role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldVoteOnlyForANodeWithEntriesWhenAnotherMemberHasALog() {
        final Raft raft = raft(RecoveredState.empty(Membership.ofVoters(1, 2)));
        tick(raft, laterMembers(config, raft, nodeId -> true, nodeId -> nodeId == 3), 1);

        raft.onVoteRequest(2, 2, false, false, 0, 0, 0);
        raft.onVoteRequest(3, 2, false, false, 0, 1, 1);

        assertThat(raft.status().votedFor()).isEqualTo(3);
    }

    @Test
    void shouldNotWaitWhenTheNodeAlreadyFollowsALeader() {
        final Raft raft = raft(RecoveredState.empty(Membership.ofVoters(1)));
        raft.onHeartbeat(3, 1, 0, 0);

        tick(raft, laterMembers(config, raft, nodeId -> true, nodeId -> nodeId == 3), maxElectionTicks);

        assertThat(raft.role()).isNotEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldNotWaitWhenTheNodeHasData() {
        final TermTable terms = new TermTable();
        terms.append(1, 1);
        final Raft raft = raft(RecoveredState.of(Membership.ofVoters(1), 1, 1, terms));
        final LaterMembers election = laterMembers(config, raft, nodeId -> false, nodeId -> false);

        tick(raft, election, maxElectionTicks);

        assertThat(raft.role()).isEqualTo(Role.CANDIDATE);
    }

    private Raft raft(final RecoveredState state) {
        return raft(config, state);
    }

    private static Raft raft(final NodeConfig settings, final RecoveredState state) {
        return new Raft(
                RaftConfig.builder(1)
                        .ticks(
                                settings.getInt(NodeSetting.ELECTION_TICKS),
                                settings.getInt(NodeSetting.HEARTBEAT_TICKS))
                        .leaseDurationNs(PartSettings.timing(settings).leaseNs())
                        .build(),
                state);
    }

    private LaterMembers laterMembers(
            final NodeConfig settings, final Raft raft, final IntPredicate isConnected, final IntPredicate withLog) {
        hasLog = withLog;
        return new LaterMembers(PartSettings.replicaConfig(settings), raft, () -> nodeIds, isConnected);
    }

    private void tick(final Raft raft, final LaterMembers election, final int times) {
        for (int i = 0; i < times; i++) {
            for (final int nodeId : nodeIds) {
                if (hasLog.test(nodeId)) {
                    raft.origins().onReport(nodeId, new OriginReport(7, 1, 1, true, 0));
                }
            }
            raft.tick();
            election.tick(0);
        }
    }
}
