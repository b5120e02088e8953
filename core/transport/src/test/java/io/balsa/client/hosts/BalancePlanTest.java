package io.balsa.client.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.Impairment;
import io.balsa.client.ReplicaReport;
import io.balsa.testing.Slow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongBiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs plans on a model of the hosts. The name of a case contains its seed. */
class BalancePlanTest {
    private final Map<Integer, Integer> zones = new TreeMap<>();
    private final List<Group> groups = new ArrayList<>();
    private final Map<Integer, Impairment> impairments = new TreeMap<>();
    private int moves;
    private int seconds;
    private int refusingId;

    static IntStream seeds() {
        return IntStream.range(0, Boolean.getBoolean("balsa.thorough") ? 60 : 8);
    }

    @Slow
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldReachABalanceEvenAfterInterruptedAndOutdatedPlans(final int seed) {
        final Random random = new Random(new SplittableRandom(seed).nextLong());
        scatter(random, random.nextInt(4));
        List<List<BalanceStep>> outdated = List.of();
        for (int round = 0; round < 3; round++) {
            final List<List<BalanceStep>> plan = new BalancePlan(survey(), Set.of(1 + random.nextInt(9)), true).steps();
            Stream.concat(plan.stream(), outdated.stream())
                    .forEach(steps -> run(steps.subList(0, random.nextInt(steps.size() + 1))));
            outdated = plan;
        }

        settle(Set.of(), true);

        final Set<Integer> allZones = Set.copyOf(zones.values());
        for (final Group group : groups) {
            assertThat(group.voters).hasSize(group.size).isEqualTo(group.replicas);
            assertThat(group.voters.stream().map(zones::get).distinct()).hasSize(Math.min(group.size, allZones.size()));
            assertThat(group.voters).allMatch(id -> leaders(id) >= leaders(group.leaderId) - 1);
        }
        zones.forEach((id, zone) -> assertThat(zones.keySet())
                .allMatch(other -> !zones.get(other).equals(zone) || voters(other) <= voters(id) + 1));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldDrainALiveOrDeadHostAndMoveNothingElse(final int seed) {
        final Random random = new Random(new SplittableRandom(seed).nextLong());
        scatter(random, random.nextInt(4));
        if (random.nextBoolean()) {
            zones.remove(1);
            groups.removeIf(group -> group.leaderId == 1);
        }
        final long before = voters(1);

        settle(Set.of(1), false);

        assertThat(voters(1)).isZero();
        assertThat(moves).isEqualTo(before);
    }

    @Slow
    @Test
    void shouldGiveANewHostItsShareWithTheFewestMoves() {
        IntStream.rangeClosed(1, 4).forEach(id -> zones.put(id, 0));
        IntStream.range(0, 1000).forEach(id -> groups.add(new Group(List.of(1, 2, 3))));

        settle(Set.of(), true);

        assertThat(moves).isEqualTo(750);
        assertThat(zones.keySet()).allMatch(id -> voters(id) == 750 && leaders(id) == 250);
    }

    @Slow
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldSpreadLoadAndBytesAndThenIgnoreNoise(final int seed) {
        final Random random = new Random(seed);
        IntStream.rangeClosed(1, 5).forEach(id -> zones.put(id, 0));
        for (int id = 0; id < 1000; id++) {
            final int first = id / 200;
            groups.add(new Group(List.of(1 + first, 1 + (first + 1) % 5, 1 + (first + 2) % 5)));
            groups.get(id).load = 100_000 / (id + 1);
            groups.get(id).bytes = (long) (id >= 800 ? random.nextInt(1000) : 10) << 20;
        }

        final GroupWeights weights = measure();
        for (int round = 0; round < 2; round++) {
            new BalancePlan(survey(), Set.of(), true, weights, Tolerance.NARROW, Faults.NONE)
                    .steps()
                    .forEach(this::run);
        }

        assertThat(skew((group, id) -> group.leaderId == id ? group.load : 0)).isLessThan(1.15);
        assertThat(skew((group, id) -> group.voters.contains(id) ? group.load : 0))
                .isLessThan(1.15);
        assertThat(skew((group, id) -> group.voters.contains(id) ? group.bytes : 0))
                .isLessThan(1.15);
        assertThat(skew((group, id) -> group.voters.contains(id) ? 1 : 0)).isLessThan(1.15);
        assertThat(moves)
                .as("240 large replicas must move, and as many small ones make room")
                .isLessThan(600);
        assertThat(new BalancePlan(survey(), Set.of(), true, weights, Tolerance.NARROW, Faults.NONE).steps())
                .isEmpty();
        groups.forEach(group -> group.load += Math.round(group.load * (random.nextDouble() - 0.5) / 5));
        assertThat(new BalancePlan(survey(), Set.of(), true, measure(), Tolerance.WIDE, Faults.NONE).steps())
                .isEmpty();
    }

    private GroupWeights measure() {
        seconds = 0;
        final GroupWeights weights = new GroupWeights().add(survey());
        seconds = 1;
        return weights.add(survey());
    }

    /** Returns the sum of the busiest host, divided by the mean. */
    private double skew(final ToLongBiFunction<Group, Integer> share) {
        final LongSummaryStatistics sums = zones.keySet().stream()
                .mapToLong(id -> groups.stream()
                        .mapToLong(group -> share.applyAsLong(group, id))
                        .sum())
                .summaryStatistics();
        return sums.getMax() / sums.getAverage();
    }

    @Test
    void shouldNameTheGroupsThatCannotMove() {
        IntStream.rangeClosed(1, 3).forEach(id -> zones.put(id, 0));
        Collections.addAll(groups, new Group(List.of(2, 1, 3)), new Group(List.of(1, 9)), new Group(List.of(1, 2)));
        groups.get(2).leaderId = 0;

        final BalancePlan plan = new BalancePlan(survey(), Set.of(1), false);

        assertThat(plan.steps()).isEmpty();
        assertThat(plan.problems())
                .containsExactly(
                        "group 1: host 9 does not answer",
                        "group 2: no leader",
                        "group 0: no other host can take the voter of host 1; add a host");
    }

    /** The state would be just as full on another host. */
    @Test
    void shouldLeaveAHostItsLeadersWhenTheirStatesAreFull() {
        IntStream.rangeClosed(1, 3).forEach(id -> zones.put(id, 0));
        IntStream.range(0, 6).forEach(id -> groups.add(new Group(List.of(1, 2, 3))));
        impairments.put(1, new Impairment(Impairment.Cause.FULL_STATE, 5));

        settle(Set.of(), true);

        assertThat(zones.keySet()).map(this::leaders).containsExactly(2L, 2L, 2L);
    }

    @ParameterizedTest
    @EnumSource(value = Impairment.Cause.class, names = "FULL_STATE", mode = EnumSource.Mode.EXCLUDE)
    void shouldTakeAllLeadersFromAnImpairedHost(final Impairment.Cause cause) {
        IntStream.rangeClosed(1, 3).forEach(id -> zones.put(id, 0));
        IntStream.range(0, 6).forEach(id -> groups.add(new Group(List.of(1, 2, 3))));
        impairments.put(1, new Impairment(cause, 5));

        settle(Set.of(), true);

        assertThat(zones.keySet()).map(this::leaders).containsExactly(0L, 3L, 3L);
    }

    @Test
    void shouldDrainALeaderOnlyWhenASuccessorHasCaughtUp() {
        IntStream.rangeClosed(1, 4).forEach(id -> zones.put(id, 0));
        groups.add(new Group(List.of(1, 2, 3)));
        List.of(2, 3).forEach(id -> impairments.put(id, new Impairment(Impairment.Cause.SLOW_STATE_MACHINE, 5)));

        final BalancePlan plan = new BalancePlan(survey(), Set.of(1), false);

        assertThat(plan.steps()).isEmpty();
        assertThat(plan.problems()).singleElement().asString().contains("all other voters are behind");
        impairments.remove(3);
        settle(Set.of(1), false);
        assertThat(voters(1)).isZero();
    }

    @Test
    void shouldMoveNoVoterToAFullDisk() {
        IntStream.rangeClosed(1, 3).forEach(id -> zones.put(id, 0));
        IntStream.range(0, 9).forEach(id -> groups.add(new Group(List.of(id == 0 ? 1 : 2))));
        impairments.put(1, new Impairment(Impairment.Cause.FULL_DISK, 5));

        settle(Set.of(), true);

        assertThat(zones.keySet()).map(this::voters).containsExactly(1L, 4L, 4L);
    }

    @Test
    void shouldDrainPastAnEmptyHostThatTakesNoGroups() {
        IntStream.rangeClosed(1, 3).forEach(id -> zones.put(id, 0));
        IntStream.range(0, 4).forEach(id -> groups.add(new Group(List.of(1))));
        refusingId = 2;

        settle(Set.of(1), false);

        assertThat(voters(3)).isEqualTo(4);
    }

    private void scatter(final Random random, final int zoneCount) {
        IntStream.rangeClosed(1, 6 + random.nextInt(6))
                .forEach(id -> zones.put(id, zoneCount == 0 ? 0 : 1 + random.nextInt(zoneCount)));
        final List<Integer> used = new ArrayList<>(zones.keySet()).subList(0, 5 + random.nextInt(zones.size() - 4));
        for (int count = random.nextInt(60); count > 0; count--) {
            Collections.shuffle(used, random);
            groups.add(new Group(used.subList(0, 1 + random.nextInt(5))));
        }
    }

    /** The first plan moves, and the second deletes what has moved. */
    private void settle(final Set<Integer> leaving, final boolean spreads) {
        for (int round = 0; round < 2; round++) {
            new BalancePlan(survey(), leaving, spreads)
                    .steps()
                    .forEach(steps -> assertThat(run(steps)).as("%s", steps).isTrue());
        }
        final BalancePlan last = new BalancePlan(survey(), leaving, spreads);
        assertThat(last.steps()).isEmpty();
        assertThat(last.problems()).isEmpty();
    }

    private boolean run(final List<BalanceStep> steps) {
        return steps.stream().allMatch(step -> groups.get(step.call().groupId()).apply(step.hostId(), step.call()));
    }

    private long voters(final int hostId) {
        return groups.stream().filter(group -> group.voters.contains(hostId)).count();
    }

    private long leaders(final int hostId) {
        return groups.stream().filter(group -> group.leaderId == hostId).count();
    }

    private HostSurvey survey() {
        final List<HostStatus> hosts = new ArrayList<>();
        zones.forEach((host, zone) -> hosts.add(new HostStatus(
                host,
                "",
                zone,
                seconds * 1000L,
                0,
                IntStream.range(0, groups.size())
                        .filter(id -> groups.get(id).replicas.contains(host))
                        .mapToObj(id -> groups.get(id).report(id, host))
                        .toList(),
                host != refusingId,
                null)));
        return new HostSurvey(hosts, List.of());
    }

    private final class Group {
        private final Set<Integer> voters;
        private final Set<Integer> replicas;
        private final int size;
        private int leaderId;
        private long bytes;
        private long load;

        Group(final List<Integer> hosts) {
            voters = new TreeSet<>(hosts);
            replicas = new TreeSet<>(hosts);
            size = hosts.size();
            leaderId = hosts.get(0);
        }

        ReplicaReport report(final int id, final int host) {
            return new ReplicaReport(
                    id,
                    host,
                    leaderId,
                    1,
                    0,
                    0,
                    0,
                    List.copyOf(voters),
                    List.of(),
                    false,
                    List.of(),
                    "",
                    impairments.get(host),
                    bytes,
                    host == leaderId ? load * seconds : 0,
                    0,
                    0);
        }

        /** Returns false if a host would refuse the call. */
        boolean apply(final int host, final HostCall call) {
            if (call.operation() == CallFrame.Operation.JOIN) {
                replicas.add(host);
            } else if (call.operation() == CallFrame.Operation.DISCARD) {
                return !voters.contains(host) && replicas.remove(host);
            } else if (host == leaderId && call instanceof HostCall.Lead lead && voters.contains(lead.toId())) {
                leaderId = lead.toId();
            } else if (host == leaderId
                    && call instanceof HostCall.Replace replace
                    && replace.voterIds().equals(List.copyOf(voters))
                    && replicas.contains(replace.toId())) {
                assertThat(replace.fromId() != leaderId || size == 1)
                        .as("the leader hands over before it leaves")
                        .isTrue();
                voters.remove(replace.fromId());
                voters.add(replace.toId());
                leaderId = size == 1 ? replace.toId() : leaderId;
                moves++;
            } else {
                return false;
            }
            return true;
        }
    }
}
