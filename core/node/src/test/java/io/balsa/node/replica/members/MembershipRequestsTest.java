package io.balsa.node.replica.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.balsa.codec.MembershipCodec;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RaftOutput;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.membership.MembershipChanger;
import io.balsa.log.LogStore;
import io.balsa.log.state.ReplicaState;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.host.PartSettings;
import io.balsa.node.replica.leadership.HandOver;
import io.balsa.node.replica.members.Addresses.Known;
import io.balsa.node.replica.peers.CatchUp;
import io.balsa.node.replica.peers.DirectPeers;
import io.balsa.node.replica.peers.Features;
import io.balsa.node.replica.peers.PeerIndexes;
import io.balsa.node.replica.peers.PeerReports;
import io.balsa.node.replica.peers.Peers;
import io.balsa.node.replica.peers.Zones;
import io.balsa.node.replica.turn.Schedule;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.testing.Spin;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how long a change waits for a new voter that stores nothing or is disconnected. Node 1 is the only voter. */
class MembershipRequestsTest {
    private static final int NEW_ID = 2;

    private final ReplicaConfig config = PartSettings.replicaConfig(NodeConfig.builder()
            .clusterId(7)
            .nodeId(1)
            .members(new Member(1, "one", 1, 2), new Member(2, "two", 1, 2))
            .firstMembers(1)
            .dataDirectory(Path.of("unused"))
            .build());
    private final List<Known> known = List.of(new Known(1, "1=one:1:2", false), new Known(2, "2=two:1:2", false));
    private final int electionTicks = config.timing().electionTicks();
    private final Raft raft =
            new Raft(RaftConfig.builder(1).preVote(false).build(), RecoveredState.empty(Membership.ofVoters(1)));
    private final CompletableFuture<Membership> change = new CompletableFuture<>();
    private boolean isConnected = true;
    private final MembershipRequests requests = requestsOf(raft, nodeId -> isConnected);
    private long sequence;

    private MembershipRequests requestsOf(final Raft leader, final IntPredicate connected) {
        final PeerIndexes indexes = new PeerIndexes(1, doingNothing(ReplicaState.class));
        final Peers peers = new DirectPeers(1);
        final PeerReports reports = new PeerReports(
                config, leader, indexes, new Zones(config, leader), 0, doingNothing(Schedule.class), peers);
        final WitnessRule rule = new WitnessRule(config, leader, new Features(1, leader.status(), reports, peers));
        return new MembershipRequests(
                config,
                new HandOver(leader, nodeId -> false),
                doingNothing(LogStore.class),
                new PeerFacts(connected, nodeId -> false, nodeId -> new CatchUp(Long.MAX_VALUE, 0), () -> 0),
                rule);
    }

    private static <T> T doingNothing(final Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, values) -> Map.of(boolean.class, true, long.class, 0L, Map.class, Map.of())
                        .get(method.getReturnType())));
    }

    private final RaftOutput output = (RaftOutput) Proxy.newProxyInstance(
            RaftOutput.class.getClassLoader(), new Class<?>[] {RaftOutput.class}, (proxy, method, values) -> {
                if (method.getName().equals("onHardState") || method.getName().equals("onAppend")) {
                    sequence = (long) values[0];
                }
                final Class<?> type = method.getReturnType();
                return method.getName().equals("onCommit")
                        ? values[0]
                        : type == boolean.class ? Boolean.TRUE : type == long.class ? 0L : null;
            });

    @BeforeEach
    void askForANewVoter() {
        raft.campaign();
        persist();
        persist();
        requests.begin(MembershipChange.of(Operation.ADD_VOTER, NEW_ID), change);
        requests.admit();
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
            requests.tick();
        }
    }

    /** The new voter has stored nothing for longer than an election timeout. This alone is no reason to give up. */
    @Test
    void shouldContinueWhenTheNewVoterIsDisconnectedBriefly() {
        tick(electionTicks + 1);
        isConnected = false;
        tick(1);

        assertThat(change).isNotDone();
    }

    @Test
    void shouldRejectTheChangeWhenTheNewVoterIsDisconnectedForAnElectionTimeout() {
        isConnected = false;
        tick(electionTicks);
        assertThat(change).isNotDone();

        tick(1);

        assertThat(change).isCompletedExceptionally();
    }

    /** Such a change does not fit into an entry. If a node noticed this only in its duty cycle, the request would stop each leader in turn. */
    @Test
    void shouldRejectAChangeWithTooManyOperationsAtOnce() {
        final MembershipChange.Builder wanted = MembershipChange.builder();
        for (int i = 0; i < MembershipCodec.MAX_OPERATIONS; i++) {
            wanted.update(1);
        }
        MembershipRequests.check(wanted.build(), known);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> MembershipRequests.check(wanted.update(1).build(), known))
                .withMessageContaining("too many operations");
    }

    /** Node 3 is gone. Without node 2, node 1 could not commit anything any more, not even the removal of node 3. */
    @Test
    void shouldNotRemoveAVoterThatTheOthersNeedForAMajority() {
        final Raft leader = new Raft(
                RaftConfig.builder(1).preVote(false).build(), RecoveredState.empty(Membership.ofVoters(1, 2, 3)));
        leader.campaign();
        leader.drain(output);
        leader.onPersisted(sequence);
        leader.onVoteReply(2, leader.term(), false, true);
        final MembershipRequests removals = requestsOf(leader, nodeId -> nodeId == 2);

        assertThat(refusalOf(removals, 2)).isEqualTo(Refusal.NOT_CONNECTED);
        assertThat(refusalOf(removals, 3)).as("allowed once the term has begun").isEqualTo(Refusal.NO_OWN_TERM_COMMIT);
    }

    /**
     * The disk of node 3 was replaced, and the node is still receiving the log. Without node 2, nothing could be committed until then. If
     * another voter is gone, node 3 even stays silent, and the cluster would stop permanently.
     */
    @Test
    void shouldKeepAVoterUntilTheOthersHaveTheLog() {
        final Raft leader = leaderOf(Membership.ofVoters(1, 2, 3));
        final MembershipRequests removals = requestsOf(leader, nodeId -> true);
        final CompletableFuture<Membership> done = new CompletableFuture<>();

        removals.begin(MembershipChange.of(Operation.REMOVE, 2), done);
        assertThat(leader.status().unappliedMembershipIndex()).isZero();
        leader.onAppendReply(3, leader.term(), false, leader.lastIndex(), 0, 0, 0);
        removals.admit();

        assertThat(leader.status().unappliedMembershipIndex()).isEqualTo(leader.lastIndex());
        assertThat(done).isNotDone();
    }

    /** Node 4 replaces two voters, but node 3 is gone. */
    @Test
    void shouldNotRemoveNeededVotersEvenIfAnotherNodeJoins() {
        final Raft leader = leaderOf(
                MembershipChanger.apply(Membership.ofVoters(1, 2, 3), MembershipChange.of(Operation.ADD_LEARNER, 4)));
        final MembershipRequests replacements = requestsOf(leader, nodeId -> nodeId != 3);
        final CompletableFuture<Membership> done = new CompletableFuture<>();

        replacements.begin(
                MembershipChange.builder().remove(1).remove(2).addVoter(4).build(), done);
        for (int i = 0; i < 5; i++) {
            commitMembership(leader);
            replacements.admit();
        }

        assertThat(done.handle((membership, failure) -> ((ChangeFailure) failure).refusal()))
                .isCompletedWithValue(Refusal.NOT_CONNECTED);
    }

    /** A voter learns of the commit of a change only with a later entry. Until then, it would hold an election among the former voters. */
    @ParameterizedTest(name = "voters before: {0}")
    @ValueSource(ints = {2, 4})
    void shouldConfirmAChangeOfTheVotersWithAnotherEntry(final int votersBefore) {
        final Raft leader = leaderOf(Membership.ofVoters(1, 2, 3));
        final MembershipRequests changes = requestsOf(leader, nodeId -> true);
        final long index = leader.lastIndex();

        changes.onApplied(
                index,
                Membership.ofVoters(IntStream.rangeClosed(1, votersBefore).toArray()),
                leader.membership());

        assertThat(changes.isUnderWay()).isTrue();
        changes.confirm();
        assertThat(leader.status().unappliedMembershipIndex()).isEqualTo(index + 1);
    }

    /** Applies the membership entry at the end of the log, if there is one. Nodes 2 and 4 have it. */
    private void commitMembership(final Raft leader) {
        final long index = leader.status().unappliedMembershipIndex();
        persist(leader);
        leader.onAppendReply(2, leader.term(), false, leader.lastIndex(), 0, 0, 0);
        leader.onAppendReply(4, leader.term(), false, leader.lastIndex(), 0, 0, 0);
        persist(leader);
        if (index != 0) {
            leader.applyMembership(index, leader.membership());
        }
    }

    /** Returns a leader that has committed an entry of its term with node 2. */
    private Raft leaderOf(final Membership membership) {
        final Raft leader = new Raft(RaftConfig.builder(1).preVote(false).build(), RecoveredState.empty(membership));
        leader.campaign();
        persist(leader);
        leader.onVoteReply(2, leader.term(), false, true);
        persist(leader);
        leader.onAppendReply(2, leader.term(), false, leader.lastIndex(), 0, 0, 0);
        persist(leader);
        return leader;
    }

    private static int refusalOf(final MembershipRequests removals, final int nodeId) {
        final CompletableFuture<Membership> done = new CompletableFuture<>();
        removals.begin(MembershipChange.of(Operation.REMOVE, nodeId), done);
        return Spin.join(done.handle((membership, failure) -> ((ChangeFailure) failure).refusal()));
    }
}
