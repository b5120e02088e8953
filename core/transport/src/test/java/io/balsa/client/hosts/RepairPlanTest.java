package io.balsa.client.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.Impairment;
import io.balsa.client.Impairment.Cause;
import io.balsa.client.PlacementReport;
import io.balsa.client.ReplicaReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans for groups of 100 bytes that host 1 leads, with the voters 1, 2 and 3 unless a case says otherwise. */
class RepairPlanTest {
    private static final long LASTING_MS = 1_000;

    private final List<Integer> hostIds = new ArrayList<>(List.of(1, 2, 4));
    private final Map<Integer, Impairment> impairments = new HashMap<>();
    private List<Integer> voters = List.of(1, 2, 3);
    private List<Integer> learners = List.of();
    private Map<Integer, Long> missedByFirst = Map.of();
    private List<Integer> zones = List.of(0, 0, 0, 0, 0, 0);
    private boolean isMoving;
    private boolean isAway;
    private int groups = 1;
    private long spareDiskBytes = Long.MAX_VALUE;
    private long spareHeapBytes = Long.MAX_VALUE;

    @ParameterizedTest
    @CsvSource({"401, 9999, 3, disk space", "9999, 601, 2, heap", "200, 9999, 0, disk space"})
    void shouldRepairOnlyTheGroupsThatFit(
            final long diskBytes, final long heapBytes, final int fitting, final String lack) {
        groups = 5;
        spareDiskBytes = diskBytes;
        spareHeapBytes = heapBytes;

        final BalancePlan plan = plan(false, 3);

        assertThat(plan.steps()).hasSize(fitting);
        assertThat(plan.withoutTarget()).hasSize(groups - fitting);
        assertThat(plan.problems()).allMatch(problem -> problem.contains("host 4 lacks " + lack));
    }

    @Test
    void shouldStartAStoppedLearnerAnewWhenARepairNeedsItsHost() {
        learners = List.of(4);
        impairments.put(4, new Impairment(Cause.FAILED, 0));

        assertThat(steps(false, 3))
                .containsExactly(
                        "remove the learner on host 4",
                        "delete the unused replica on host 4",
                        "start an empty replica on host 4",
                        "move the voter from host 3 to host 4");
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true", "2, true", "3, true"})
    void shouldAvoidATargetAfterEachStepThatItCanFail(final int number, final boolean isAvoided) {
        learners = List.of(4);
        impairments.put(4, new Impairment(Cause.FAILED, 0));
        final List<BalanceStep> steps = plan(false, 3).steps().get(0);
        final Targets targets = new Targets();

        assertThat(targets.tryBegin(steps)).isTrue();
        targets.onStep(steps.get(number), "no answer");

        assertThat(targets.onSurvey(Set.of(0)).avoidedIds().contains(4)).isEqualTo(isAvoided);
    }

    /** No plan here knows of an earlier failure. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRemoveAStoppedLearnerOnlyIfAMoveHasLeftIt(final boolean isLeft) {
        hostIds.add(3);
        learners = List.of(4);
        isMoving = isLeft;
        impairments.put(4, new Impairment(Cause.FAILED, 0));

        assertThat(steps(true).contains("remove the learner on host 4")).isEqualTo(isLeft);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSpreadToALearnerOnlyIfAMoveHasLeftIt(final boolean isLeft) {
        hostIds.add(3);
        groups = 12;
        learners = List.of(4);
        isMoving = isLeft;

        assertThat(steps(true).stream().anyMatch(step -> step.contains("move the voter")))
                .isEqualTo(isLeft);
        assertThat(steps(false, 3)).as("a drain").contains("move the voter from host 3 to host 4");
    }

    /** Host 4 answers, and host 5 is silent. */
    @ParameterizedTest
    @CsvSource({"5, true, false, false", "4, true, false, false", "4, true, true, true", "5, false, false, true"})
    void shouldKeepALearnerUntilItsHostIsDrained(
            final int hostId, final boolean mayReturn, final boolean isLeft, final boolean isRemoved) {
        hostIds.add(3);
        learners = List.of(hostId);
        isAway = mayReturn;
        isMoving = isLeft;

        assertThat(steps(false, hostId).contains("remove the learner on host " + hostId))
                .isEqualTo(isRemoved);
    }

    @Test
    void shouldRepairWhileAnotherVoterIsSilent() {
        voters = List.of(1, 2, 3, 4, 5);
        hostIds.add(6);

        assertThat(steps(false, 3)).contains("move the voter from host 3 to host 6");
        assertThat(steps(false, 2)).as("a working voter waits").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "FAILED, 1000, true", "STALLED_DISK, 1000, true", "FULL_DISK, 1000, true", "SLOW_STATE_MACHINE, 1000, true",
        "STALLED_DISK, 999, false", "CATCH_UP, 9000, false", "REJOIN, 9000, false", "SPLIT, 9000, false"
    })
    void shouldReplaceAVoterWhoseOwnFaultLasts(final Cause cause, final long durationMs, final boolean isReplaced) {
        hostIds.add(3);
        impairments.put(3, new Impairment(cause, durationMs));

        assertThat(steps(false).contains("move the voter from host 3 to host 4"))
                .isEqualTo(isReplaced);

        final List<String> steps = steps(false);
        impairments.put(1, new Impairment(Cause.FULL_STATE, 0));
        assertThat(steps(false)).as("with a full store").isEqualTo(steps);

        impairments.put(1, new Impairment(Cause.SLOW_STATE_MACHINE, 0));
        assertThat(steps(false)).as("with an impaired leader").isEmpty();
    }

    @Test
    void shouldLeadAndRepairAroundACutLink() {
        missedByFirst = Map.of(4, LASTING_MS);
        assertThat(steps(false, 3))
                .startsWith("move the leader from host 1 to host 2")
                .contains("move the voter from host 3 to host 4");

        hostIds.add(3);
        missedByFirst = Map.of(3, LASTING_MS);
        assertThat(steps(true)).anyMatch(step -> step.matches("move the voter from host [13] to host 4"));
    }

    @Test
    void shouldKeepTheZonesOfAGroupWithACutLink() {
        hostIds.add(3);
        zones = List.of(1, 2, 3, 2);
        missedByFirst = Map.of(2, LASTING_MS, 3, LASTING_MS);

        assertThat(steps(true)).noneMatch(step -> step.matches("move the voter from host [13].*"));
    }

    @Test
    void shouldSendAllDetailsOfAHost() {
        final HostStatus host = new HostStatus(1, "", 2, 3, 4, List.of(), false, null, 5, 6);
        spareDiskBytes = 7;

        assertThat(HostPage.decode("", HostPage.encode(host, 4096))).isEqualTo(host);
        assertThat(HostPage.decode("", HostPage.encode(status(1), 4096))).isEqualTo(status(1));
    }

    private List<String> steps(final boolean spreads, final Integer... leaving) {
        return plan(spreads, leaving).steps().stream()
                .flatMap(List::stream)
                .map(step -> step.toString().replace("group 0: ", ""))
                .toList();
    }

    private BalancePlan plan(final boolean spreads, final Integer... leaving) {
        final HostSurvey survey =
                new HostSurvey(hostIds.stream().map(this::status).toList(), List.of());
        final Faults faults =
                new Faults(survey, Targets.Failures.NONE, Set.of(), (groupId, hostId) -> isAway, LASTING_MS);
        return new BalancePlan(survey, Set.of(leaving), spreads, new GroupWeights(), Tolerance.WIDE, faults);
    }

    private HostStatus status(final int hostId) {
        final Impairment impairment = impairments.get(hostId);
        final String problem = impairment != null && impairment.cause() == Cause.FAILED ? "stopped" : "";
        final List<ReplicaReport> replicas = IntStream.range(
                        0, voters.contains(hostId) || learners.contains(hostId) ? groups : 0)
                .mapToObj(id -> new ReplicaReport(
                        id,
                        hostId,
                        1,
                        1,
                        9,
                        9,
                        5,
                        voters,
                        learners,
                        false,
                        voters,
                        problem,
                        impairment,
                        100,
                        0,
                        0,
                        0,
                        200,
                        learners.contains(hostId) && isMoving))
                .toList();
        final PlacementReport report = new PlacementReport(1, "", hostId == 1 ? missedByFirst : Map.of());
        return new HostStatus(
                hostId, "", zones.get(hostId - 1), 0, 0, replicas, true, report, spareDiskBytes, spareHeapBytes);
    }
}
