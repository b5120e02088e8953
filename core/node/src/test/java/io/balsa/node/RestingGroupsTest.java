package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.JournaledMachine;
import io.balsa.client.Impairment;
import io.balsa.client.ReadMode;
import io.balsa.client.ResponseStatus;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.disk.SimDisk;
import io.balsa.gateway.ring.EgressHandler;
import io.balsa.monitoring.Metric;
import io.balsa.network.NetworkCounter;
import io.balsa.node.PurseMachine.Kind;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.NoRoomException;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups rest while they are idle, and wake up for all that concerns them. */
class RestingGroupsTest extends SteppedHosts {
    private static final int BEAT_TICKS = 8;

    @RegisterExtension
    private final CapturedLog events = new CapturedLog("io.balsa.node");

    private final Map<Integer, PurseMachine> purses = new TreeMap<>();

    /** The calls of a state on disk that find no room, by host and name. */
    private BiPredicate<Integer, String> refused = (hostId, call) -> false;

    @Test
    void shouldSendOnlyBeatsAlsoWhileAHostIsDown() {
        settings = config -> config.set(NodeSetting.ZONE, 1);
        create(20, 1, 2, 3);
        assertRest();

        kill(3);
        assertRest();
        start(3);
        assertRest();
    }

    @Thorough
    @Test
    void shouldElectThousandsOfLeadersAfterAKillAndAfterARestart() {
        create(Integer.getInteger("balsa.groups", 2_000), 1, 2, 3);
        assertRest();

        kill(3);
        final int afterKill = ticksUntil(this::areAllLed);
        stopAll();
        IntStream.of(1, 2, 3).forEach(this::start);
        final int afterRestart = ticksUntil(this::areAllLed);

        System.out.println("ticks: afterKill=" + afterKill + ", afterRestart=" + afterRestart);
        assertThat(afterKill).isLessThan(300);
        assertThat(afterRestart).isLessThan(500);
    }

    @Slow
    @Test
    void shouldElectEachLeaderInOneTermAndTheFirstWithoutATimeout() {
        create(60, 1, 2, 3);
        assertThat(ticksUntil(this::areAllLed)).isLessThan(ELECTION_TICKS / 2);
        assertThat(IntStream.range(0, groupCount).map(this::leaderId)).contains(1, 2, 3);
        assertThat(highestTerm()).isOne();
        assertRest();

        kill(3);
        assertThat(ticksUntil(this::areAllLed)).isLessThan(ELECTION_TICKS + BEAT_TICKS);
        assertThat(highestTerm()).isEqualTo(2);

        // Host 3 is chosen for the groups that it has led, but lacks their last term.
        stopAll();
        IntStream.of(1, 2, 3).forEach(this::start);
        assertThat(ticksUntil(this::areAllLed)).isLessThan(ELECTION_TICKS + BEAT_TICKS);
        assertThat(highestTerm()).isEqualTo(3);
    }

    @Test
    void shouldCompactItsLogAfterASnapshot() {
        settings = config -> config.set(NodeSetting.SNAPSHOT_ENTRIES, 10).set(NodeSetting.LOG_TAIL_ENTRIES, 0);
        create(1, 1, 2, 3);
        ticksUntil(this::areAllLed);
        try (Client client = new Client()) {
            IntStream.range(0, 10).forEach(i -> client.send(Kind.ADD, 1));

            run(ELECTION_TICKS);

            assertThat(replicas(0).map(RaftGroup::status))
                    .allMatch(status -> status.snapshotIndex() > 1 && status.firstIndex() > 1);
        }
    }

    /** No snapshot has the change, and the replica does not apply it again. */
    @Test
    void shouldStartWithTheMembersOfItsStateOnDisk() {
        IntStream.of(1, 2, 3).forEach(this::startOnDisk);
        create(1, 1, 2, 3);
        ticksUntil(this::areAllLed);
        final MembershipChange change = MembershipChange.of(Operation.ADD_LEARNER, leaderId(0) % 3 + 1);
        final CompletableFuture<Membership> changed =
                hosts.get(leaderId(0)).group(0).changeMembership(change);
        ticksUntil(changed::isDone);
        try (Client client = new Client()) {
            client.send(Kind.ADD, 1);
            run(ELECTION_TICKS);
        }

        startOnDisk(1);
        meetTheOthers();
        run(ELECTION_TICKS);

        assertThat(hosts.get(1).group(0).status().membership()).isEqualTo(Spin.join(changed));
    }

    private long highestTerm() {
        return IntStream.range(0, groupCount)
                .boxed()
                .flatMap(this::replicas)
                .mapToLong(group -> group.status().term())
                .max()
                .orElseThrow();
    }

    @Test
    void shouldLetTheStateOfAFollowerAgeUntilItKnowsTheCommitIndex() {
        create(1, 1, 2, 3);
        assertRest();
        try (Client client = new Client()) {
            assertRest();
            final int leaderId = leaderId(0);
            final NodeStatus follower = hosts.get(leaderId % 3 + 1).group(0).status();
            client.send(Kind.ADD, 1);
            settle();

            pausedId = leaderId;
            run(ELECTION_TICKS / 2);
            assertThat(follower.appliedIndex()).isLessThan(follower.lastIndex());
            assertThat(follower.stateAgeNs()).isGreaterThanOrEqualTo(ELECTION_TICKS / 2 * TICK_NS);

            pausedId = 0;
            run(2);
            assertThat(follower.appliedIndex()).isEqualTo(follower.lastIndex());
            assertThat(follower.stateAgeNs()).isLessThanOrEqualTo(TICK_NS);
        }
    }

    @Test
    void shouldReplaceAPausedHostAndShowThatItsStateIsOld() {
        create(20, 1, 2, 3);
        assertRest();
        assertThat(replicas(0)).allMatch(group -> group.status().stateAgeNs() <= BEAT_TICKS * TICK_NS);

        pausedId = leaderId(0);
        final long pauseNs = ticksUntil(this::areAllLed) * TICK_NS;
        assertThat(hosts.get(pausedId).group(0).status().stateAgeNs()).isGreaterThanOrEqualTo(pauseNs);
        pausedId = 0;
        assertRest();
    }

    @Test
    void shouldWaitForTheLeaseWhenARestingLeaderIsRemoved() {
        create(1, 1, 2, 3);
        assertRest();
        final int leaderId = leaderId(0);
        final List<RaftGroup> followers = replicas(0)
                .filter(group -> group.status().role() == Role.FOLLOWER)
                .toList();

        final CompletableFuture<Void> removed = hosts.get(leaderId).remove(0);
        final int ticks = ticksUntil(
                () -> followers.stream().anyMatch(group -> group.status().leaderId() != leaderId));

        assertThat(removed).isCompleted();
        assertThat(ticks).as("the ticks of the rest do not count").isGreaterThanOrEqualTo(ELECTION_TICKS - 1);
        ticksUntil(() -> followers.stream().anyMatch(group -> group.status().role() == Role.LEADER));
    }

    @Thorough
    @Test
    void shouldNeverTellTwoListenersThatTheyLead() {
        create(300, 1, 2, 3);
        assertRest();
        final int[] leaders = new int[groupCount];
        final List<Integer> overlaps = new ArrayList<>();
        IntStream.range(0, groupCount)
                .forEach(id -> replicas(id)
                        .forEach(group -> group.addLeadershipListener(new LeadershipListener() {
                            @Override
                            public void onLeading(final long term) {
                                if (leaders[id]++ > 0) {
                                    overlaps.add(id);
                                }
                            }

                            @Override
                            public void onFollowing() {
                                leaders[id]--;
                            }
                        })));
        run(2 * ELECTION_TICKS);
        assertThat(leaders).containsOnly(1);

        network.cut(1, 2);
        network.cut(1, 3);
        run(ELECTION_TICKS);
        ticksUntil(() -> IntStream.of(leaders).allMatch(count -> count == 1));

        assertThat(overlaps).isEmpty();
    }

    @Test
    void shouldWarnThatPreferredLeadersUndoTheBalance() {
        settings = config -> config.preferredLeaders(3);

        start(3);

        assertThat(events.linesWith("undoes the balancing")).isNotEmpty();
    }

    @Thorough
    @Test
    void shouldHandOverToAPreferredHostThatCreatesItsGroupsLate() {
        settings = config -> config.preferredLeaders(3);
        start(3);
        create(5, 1, 2);
        run(10 * ELECTION_TICKS);

        create(5, 3);

        ticksUntil(() -> IntStream.range(0, groupCount).allMatch(id -> leaderId(id) == 3));
        assertRest();
    }

    @Test
    void shouldNotVoteWithAnEmptiedDiskWhileAVoterIsDown() {
        create(5, 1, 2, 3);
        assertRest();
        stopAll();
        disks[2] = new SimDisk();

        start(1);
        create(5, 3);
        run(10 * ELECTION_TICKS);

        assertThat(IntStream.range(0, groupCount).map(this::leaderId)).containsOnly(0);
        start(2);
        assertRest();
    }

    @Test
    void shouldKeepItsHeartbeatsForAMemberThatIsARaftNode() {
        IntStream.of(1, 2).forEach(this::start);
        meetTheOthers();
        create(1, 1, 2);
        assertRest();
        final int leaderId = leaderId(0);

        try (RaftNode node =
                RaftNode.launch(new Surroundings(3), config(3), new PurseMachine(), (nodeId, error) -> {})) {
            otherWork = node::doWork;
            ticksUntil(() -> node.status().appliedIndex() > 0);
            for (int i = 0; i < 5 * ELECTION_TICKS; i++) {
                run(1);
                assertThat(node.status().leaderId()).isEqualTo(leaderId);
            }
        }
    }

    @Test
    void shouldRestAfterALoneCommandWithoutATickOrAHeartbeat() {
        create(1, 1, 2, 3);
        assertRest();
        try (Client client = new Client()) {
            assertRest();
            final long before = sentMessages();

            client.send(Kind.ADD, 1);
            settle();

            assertThat(client.replies).containsExactly(ResponseStatus.OK);
            assertThat(sentMessages() - before)
                    .as("append and reply per follower")
                    .isEqualTo(4);
            run(1);
            assertThat(areAllLed()).as("applied everywhere").isTrue();
            run(20 * BEAT_TICKS - 1);
            assertThat(sentMessages() - before)
                    .as("then the commit index per follower, and one report and the beats per link")
                    .isEqualTo(4 + 2 + 6 * (1 + 20));
        }
    }

    /** A move appends its entry between two turns. The commit index of the command is announced before the next turn. */
    @Test
    void shouldNotAnnounceTheEntryOfAMoveAsCommitted() {
        create(1, 1, 2, 3);
        assertRest();
        try (Client client = new Client()) {
            assertRest();
            final int leaderId = leaderId(0);
            client.send(Kind.ADD, 1);
            settle();

            final CompletableFuture<Membership> changed = hosts.get(leaderId)
                    .group(0)
                    .replica()
                    .adminRequests()
                    .tryChange(new int[] {1, 2, 3}, MembershipChange.of(Operation.REMOVE, leaderId % 3 + 1));
            ticksUntil(changed::isDone);

            assertThat(changed).isCompleted();
        }
    }

    @Test
    void shouldTickTheFollowersOfALeaderThatHasNeverRested() {
        create(1, 1, 2, 3);
        replicas(0).forEach(group -> group.addLeadershipListener(fake(LeadershipListener.class, method -> null)));
        ticksUntil(this::areAllLed);

        run(10 * ELECTION_TICKS);

        assertThat(replicas(0)).allMatch(group -> group.status().stateAgeNs() <= 2 * BEAT_TICKS * TICK_NS);
    }

    @Test
    void shouldElectTheLeaderOfAChildWithoutATimeout() {
        create(1, 1, 2, 3);
        assertRest();
        try (Client client = new Client()) {
            assertRest();
            client.send(Kind.SPLIT, 1);
            ticksUntil(() -> running().allMatch(host -> host.groups().length == 2));

            assertThat(ticksUntil(() -> leaderId(1) == leaderId(0))).isLessThan(BEAT_TICKS);
        }
    }

    /** The command adds two entries, so there are as many entries as requests. */
    @Test
    void shouldServeAnOperatorWhoseRequestArrivesWithATimedCommand() {
        create(1, 1, 2, 3);
        assertRest();
        try (Client client = new Client()) {
            assertRest();
            final int successorId = leaderId(0) % 3 + 1;

            client.send(Kind.ADD, 1);
            requests[leaderId(0) - 1].offerChangeCluster(
                    -1, 1, ClusterOperation.LEAD.value(), successorId, new byte[0]);
            settle();

            assertThat(leaderId(0)).isEqualTo(successorId);
        }
    }

    @Test
    void shouldAnswerAnOperatorWhenTheRingHasRoomAgain() {
        sendsAnswers = false;
        create(1, 1, 2, 3);
        assertRest();
        final EgressHandler discard = fake(EgressHandler.class, method -> true);
        answers[0].poll(discard, Integer.MAX_VALUE);
        int fillers = 0;
        while (answers[0].offerText(-1, 1, ResponseStatus.OK, "")) {
            fillers++;
        }

        requests[0].offerChangeCluster(-1, 2, ClusterOperation.LEAD.value(), 9, new byte[0]);
        run(ELECTION_TICKS);
        assertThat(answers[0].poll(discard, Integer.MAX_VALUE)).isEqualTo(fillers);

        assertThat(ticksUntil(() -> answers[0].poll(discard, 1) == 1)).isLessThan(BEAT_TICKS);
        assertRest();
    }

    @Test
    void shouldShowThatItsStateHasRoomAgainBeforeItRests() {
        final AtomicBoolean isFull = new AtomicBoolean(true);
        machines = groupId -> fake(DiskStateMachine.class, method -> switch (method) {
            case "canTake" -> !isFull.get();
            case "isDiskFull" -> isFull.get();
            case "open" -> 0L;
            default -> null;
        });
        start(1);
        meetTheOthers();
        ticksUntil(hosts.get(1).create(0, 1)::isDone);
        ticksUntil(() -> leaderId(0) == 1);
        final NodeStatus status = hosts.get(1).group(0).status();
        try (Client client = new Client()) {
            client.send(Kind.ADD, 1);
            run(5 * ELECTION_TICKS);
            assertThat(status.rejectsWrites()).isTrue();

            isFull.set(false);

            assertThat(ticksUntil(() -> !status.rejectsWrites())).isLessThan(BEAT_TICKS);
        }
    }

    @Test
    void shouldHandOverAndContinueWhenTheStateHasNoRoomForABatch() {
        createOnDisk();
        final int fullId = leaderId(0);
        final NodeStatus full = hosts.get(fullId).group(0).status();
        try (Client client = new Client()) {
            refused = (hostId, call) -> hostId == fullId && call.equals("writeBatch");
            client.send(Kind.ADD, 1);
            ticksUntil(() -> client.replies.size() == 1 && full.leaderId() != fullId && full.leaderId() != 0);
            final long appliedIndex = full.appliedIndex();
            run(10 * ELECTION_TICKS);
            assertThat(full.impairment().cause()).isEqualTo(Impairment.Cause.FULL_DISK);
            assertThat(full.appliedIndex()).isEqualTo(appliedIndex).isLessThan(full.commitIndex());

            refused = (hostId, call) -> false;

            assertRest();
            assertThat(full.impairment()).isNull();
            assertThat(purses.values()).allMatch(purse -> purse.coins == 1);
        }
    }

    @Test
    void shouldAnswerNoQueryWhileTheEndOfASplitHasNoRoom() {
        startOnDisk(1);
        meetTheOthers();
        ticksUntil(hosts.get(1).create(0, 1)::isDone);
        ticksUntil(() -> leaderId(0) == 1);
        try (Client client = new Client()) {
            client.send(Kind.ADD, 2);
            ticksUntil(() -> client.replies.size() == 1);
            refused = (hostId, call) -> call.equals("writeBatch") && purses.get(hostId).coins == 1;
            client.send(Kind.SPLIT, 1);
            ticksUntil(() -> replicas(0).allMatch(group -> group.status().impairment() != null));
            final RaftGroup parent = hosts.get(1).group(0);
            final int replyCount = client.replies.size();
            ticksUntil(() -> client.client.offerQuery(new UnsafeBuffer(new byte[1]), 0, 1, ReadMode.LOCAL) >= 0);
            run(ELECTION_TICKS);
            assertThat(parent.status().impairment().cause()).isEqualTo(Impairment.Cause.FULL_DISK);
            assertThat(client.replies).hasSize(replyCount);

            refused = (hostId, call) -> false;

            ticksUntil(() -> client.replies.size() == 3);
            assertThat(client.replies).containsOnly(ResponseStatus.OK);
        }
    }

    @Slow
    @Test
    void shouldLoadAReceivedSnapshotWhenTheStateHasRoomAgain() {
        createOnDisk();
        final int fullId = leaderId(0) % 3 + 1;
        final NodeStatus leader = hosts.get(leaderId(0)).group(0).status();
        try (Client client = new Client()) {
            kill(fullId);
            for (int sent = 1; sent <= 40; sent++) {
                client.send(Kind.ADD, 1);
                run(2);
            }
            ticksUntil(() -> leader.firstIndex() > 10);
            refused = (hostId, call) -> call.equals("restore");
            startOnDisk(fullId);
            run(20 * ELECTION_TICKS);
            assertThat(hosts.get(fullId).group(0).status().impairment().cause()).isEqualTo(Impairment.Cause.FULL_DISK);

            refused = (hostId, call) -> false;

            assertRest();
            assertThat(purses.values()).allMatch(purse -> purse.coins == 40);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStartANewReplicaWhenItsFolderHasRoom(final boolean failsInMachine) {
        refused = (hostId, call) -> failsInMachine && call.equals("open");
        startOnDisk(1);
        IntStream.of(2, 3).forEach(this::start);
        ticksUntil(hosts.get(1).initCluster()::isDone);
        run(ELECTION_TICKS);
        disks[0].leaveRoom(failsInMachine ? Long.MAX_VALUE : 0);
        final CompletableFuture<Void> created = hosts.get(1).create(0, 1);
        run(10 * ELECTION_TICKS);
        assertThat(created).isNotDone();

        refused = (hostId, call) -> false;
        disks[0].leaveRoom(Long.MAX_VALUE);

        ticksUntil(created::isDone);
        assertThat(created).isCompleted();
        ticksUntil(() -> leaderId(0) == 1);
    }

    @Slow
    @Test
    void shouldMakeUpAFailedSnapshotWithoutNewEntries() {
        createOnDisk();
        final NodeStatus status = hosts.get(1).group(0).status();
        final AtomicInteger attempts = new AtomicInteger();
        refused = (hostId, call) -> hostId == 1 && call.equals("beginCheckpoint") && attempts.incrementAndGet() > 0;
        try (Client client = new Client()) {
            while (status.failedSnapshotIndex() == 0) {
                client.send(Kind.ADD, 1);
                run(BEAT_TICKS);
            }
            run(3_000);
            assertThat(attempts.get()).as("attempts in half a minute").isBetween(4, 9);

            refused = (hostId, call) -> false;

            ticksUntil(() -> status.snapshotIndex() >= status.failedSnapshotIndex());
            assertRest();
        }
    }

    private void createOnDisk() {
        settings = config -> config.set(NodeSetting.SNAPSHOT_ENTRIES, 10).set(NodeSetting.LOG_TAIL_ENTRIES, 0);
        IntStream.of(1, 2, 3).forEach(this::startOnDisk);
        create(1, 1, 2, 3);
        assertRest();
    }

    private void startOnDisk(final int hostId) {
        machines = groupId -> {
            if (groupId > 0) {
                return new JournaledMachine<>(new PurseMachine(), disks[hostId - 1]);
            }
            purses.put(hostId, new PurseMachine());
            final StateMachine machine = new JournaledMachine<>(purses.get(hostId), disks[hostId - 1]);
            return (StateMachine) Proxy.newProxyInstance(
                    getClass().getClassLoader(), JournaledMachine.class.getInterfaces(), (proxy, method, arguments) -> {
                        if (refused.test(hostId, method.getName())) {
                            final IOException full = new IOException("planted");
                            throw method.getName().equals("beginCheckpoint") ? full : new NoRoomException("full", full);
                        }
                        try {
                            return method.invoke(machine, arguments);
                        } catch (final InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
        };
        start(hostId);
    }

    /** @param results returns the result for the name of a method, or null for its default */
    private static <T> T fake(final Class<T> type, final Function<String, Object> results) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    final Object result = results.apply(method.getName());
                    return result == null && method.isDefault()
                            ? InvocationHandler.invokeDefault(proxy, method, arguments)
                            : result;
                }));
    }

    private void assertRest() {
        ticksUntil(this::areAllLed);
        run(5 * ELECTION_TICKS + groupCount / 10);
        final long before = sentMessages();
        run(20 * BEAT_TICKS);

        assertThat(sentMessages() - before).isEqualTo(20L * hosts.size() * (hosts.size() - 1));
        assertThat(areAllLed()).isTrue();
        assertThat(hosts.values().stream().flatMap(host -> host.metrics().stream()))
                .filteredOn(metric -> metric.name().equals("balsa_groups_awake"))
                .extracting(metric -> ((Metric.Gauge) metric).value().getAsDouble())
                .containsOnly(0.0);
    }

    private long sentMessages() {
        return traffic.stream()
                .mapToLong(counters -> counters.get(NetworkCounter.MESSAGES_SENT))
                .sum();
    }
}
