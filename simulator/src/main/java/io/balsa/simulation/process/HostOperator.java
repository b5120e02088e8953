package io.balsa.simulation.process;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.rig.Background;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.groups.RangeMachine;
import io.balsa.simulation.liveness.LivenessChecker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Drains and balances the hosts of a {@link ProcessRun} without a break. It repairs nothing: the groups invite a wiped host.
 *
 * <p>Threading: the thread of the run. The moves have a thread of their own.
 */
final class HostOperator implements AutoCloseable {
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final HostAdmin admin;
    private final int hostCount;
    private final Map<Integer, List<Integer>> voters = new HashMap<>();
    private CompletableFuture<Void> moving = CompletableFuture.completedFuture(null);
    private long moves;
    private volatile int wipedId;
    private volatile boolean isStopped;

    HostOperator(final ClientConfig config, final int hostCount) {
        admin = HostAdmin.of(config);
        this.hostCount = hostCount;
    }

    /** Creates the first groups on all hosts except the last one. */
    void create() {
        insist(() -> admin.create(
                0, RangeMachine.FIRST_GROUPS, IntStream.range(1, hostCount).toArray()));
    }

    /** Waits until this many hosts answer, each has voters and leaders, and each group has all its replicas. Returns the number of groups. */
    int awaitPlaced(final int runningHosts) {
        insist(() -> {
            final HostSurvey survey = survey();
            final boolean isPlaced = survey.hosts().size() == runningHosts
                    && survey.hosts().values().stream()
                            .allMatch(host -> host.replicas().stream().anyMatch(ReplicaReport::isLeader))
                    && survey.groups().entrySet().stream()
                            .allMatch(group -> survey.problemOf(group.getKey()).isEmpty()
                                    && group.getValue().size() == hostCount - 1
                                    && group.getValue().get(0).voters().size() == hostCount - 1);
            if (!isPlaced) {
                throw new ClientException("not placed: " + survey.hosts().values());
            }
        });
        return voters.size();
    }

    /** Creates the first groups, and starts the moves. */
    void start(final SimRandom random) {
        create();
        moving = Background.run(() -> {
            while (!isStopped) {
                attempt(this::survey);
                attempt(() -> admin.drain(1 + random.below(hostCount), line -> {}));
                attempt(this::survey);
                attempt(() -> admin.balance(line -> {}));
            }
        });
    }

    void onWiped(final int hostId) {
        wipedId = hostId;
    }

    /** Counts the moves since the last survey. */
    private HostSurvey survey() {
        final HostSurvey survey = admin.survey();
        survey.groups().forEach((groupId, replicas) -> {
            if (replicas.get(0).isLeader()) {
                final List<Integer> now = replicas.get(0).voters();
                final List<Integer> before = Objects.requireNonNullElse(
                        voters.put(groupId, now), replicas.get(0).firstMembers());
                moves += now.containsAll(before) ? 0 : 1;
            }
        });
        return survey;
    }

    /** Ends the moves. A last balance must succeed, and leave no group with a problem. Returns what the run has done to the groups. */
    String finish() {
        close();
        insist(() -> {
            survey();
            admin.balance(line -> {});
            final HostSurvey survey = survey();
            for (final int groupId : survey.groups().keySet()) {
                if (!survey.problemOf(groupId).isEmpty()) {
                    throw new ClientException("group " + groupId + ": " + survey.problemOf(groupId));
                }
            }
        });
        return " splits=" + (voters.size() - RangeMachine.FIRST_GROUPS) + " moves=" + moves + " wiped=" + wipedId;
    }

    static void insist(final Runnable action) {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(ProcessRun.ANSWER_SECONDS);
        for (String problem = attempt(action); !problem.isEmpty(); problem = attempt(action)) {
            SimViolation.require(
                    System.nanoTime() - endNs < 0,
                    LivenessChecker.PROPERTY,
                    "the operator fails for %d s, though all hosts run: %s",
                    ProcessRun.ANSWER_SECONDS,
                    problem);
        }
    }

    /** Returns why an action has failed, or an empty text. */
    private static String attempt(final Runnable action) {
        try {
            action.run();
            return "";
        } catch (final ClientException e) {
            LockSupport.parkNanos(RETRY_NS);
            return e.toString();
        }
    }

    @Override
    public void close() {
        isStopped = true;
        moving.join();
    }
}
