package io.balsa.client;

import io.balsa.client.hosts.BalancePlan;
import io.balsa.client.hosts.BalanceStep;
import io.balsa.client.hosts.CallFrame;
import io.balsa.client.hosts.Faults;
import io.balsa.client.hosts.GroupWeights;
import io.balsa.client.hosts.Inventory;
import io.balsa.client.hosts.Leftovers;
import io.balsa.client.hosts.Targets;
import io.balsa.client.hosts.Tolerance;
import io.balsa.client.hosts.ToolEnvironment;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Surveys, plans and runs a part of the plan, again and again, until nothing is left to do. Threading: one caller, and its own workers. */
final class BalanceRun {
    /** Most groups that are changed before the next survey. Until then, the replicas that have moved away keep their disk space. */
    private static final int ROUND_GROUPS = 512;

    /** A group with a problem counts as more steps than it can need. So it is progress if the problem ends. */
    private static final int PROBLEM_STEPS = 200;

    private static final int LEAST_FRUITLESS_ROUNDS = 3;
    private static final int NAMED_PROBLEMS = 5;
    private static final long TELL_NS = TimeUnit.SECONDS.toNanos(1);

    private final ToolEnvironment tools = ToolEnvironment.current();
    private final HostCalls calls;
    private final int parallelGroups;
    private final long patienceNs;
    private final Consumer<String> progress;
    private final AtomicInteger movedReplicas = new AtomicInteger();
    private final AtomicInteger movedLeaders = new AtomicInteger();
    private final AtomicInteger groupsLeft = new AtomicInteger();
    private final Queue<String> problems = new ConcurrentLinkedQueue<>();
    private final Set<Integer> failedGroups = ConcurrentHashMap.newKeySet();
    private final Targets targets = new Targets();

    private volatile @Nullable RuntimeException fatal;
    private volatile @Nullable String lastFailure;
    private long toldNs = tools.nanoTime() - TELL_NS;

    /** @param patienceNs time without progress after which the run fails */
    BalanceRun(
            final HostCalls calls, final int parallelGroups, final long patienceNs, final Consumer<String> progress) {
        this.calls = calls;
        this.parallelGroups = parallelGroups;
        this.patienceNs = patienceNs;
        this.progress = progress;
    }

    /** The parameters are those of {@link BalancePlan}. A run that does not spread drains the leaving hosts. */
    void run(final Set<Integer> leaving, final boolean spreads) {
        final Set<Integer> drainedIds = spreads ? Set.of() : leaving;
        drainedIds.forEach(this::begin);
        // Measured only once. A changing load would keep the run from ending.
        final GroupWeights weights = GroupWeights.measure(() -> calls.survey(0, Integer.MAX_VALUE));
        // A plan without an avoided host may have less work. So each set of them has its own measure of progress.
        final Map<Set<Integer>, Integer> leastWork = new HashMap<>();
        int mostParts = 0;
        int fruitlessRounds = 0;
        long progressNs = 0;
        while (true) {
            final HostSurvey survey = calls.survey(0, Integer.MAX_VALUE);
            if (Leftovers.find(survey.groups()).stream()
                            .filter(step -> tryStep(survey, step))
                            .count()
                    > 0) {
                continue;
            }
            final Targets.Failures failures = targets.onSurvey(survey.groups().keySet());
            final BalancePlan plan =
                    new BalancePlan(survey, leaving, spreads, weights, Tolerance.NARROW, new Faults(survey, failures));
            final List<List<BalanceStep>> groups = plan.steps();
            final List<String> obstacles = Stream.concat(unproven(survey, leaving), plan.problems().stream())
                    .toList();
            final int work = groups.stream().mapToInt(List::size).sum() + PROBLEM_STEPS * obstacles.size();
            if (work == 0 && (!spreads || failures.reasons().isEmpty())) {
                drainedIds.forEach(id -> finish(id, survey));
                progress.accept("done: " + moved());
                return;
            }
            // Steps that succeed are no proof of progress, because something else may undo them. New groups and hosts
            // bring new work.
            final int parts = survey.groups().size() + survey.hosts().size();
            if (work < leastWork.getOrDefault(failures.reasons().keySet(), Integer.MAX_VALUE) || parts > mostParts) {
                leastWork.put(failures.reasons().keySet(), work);
                mostParts = Math.max(parts, mostParts);
                fruitlessRounds = 0;
                progressNs = tools.nanoTime();
            }
            problems.addAll(failures.messages());
            problems.addAll(obstacles);
            groupsLeft.set(groups.size() + obstacles.size());
            if (fruitlessRounds++ >= LEAST_FRUITLESS_ROUNDS && tools.nanoTime() - progressNs >= patienceNs) {
                throw stuck(drainedIds);
            }
            tell();
            problems.clear();
            // Groups whose steps keep failing must not hold up the others.
            runRound(
                    survey,
                    groups.stream()
                            .sorted(Comparator.comparing(steps ->
                                    failedGroups.contains(steps.get(0).call().groupId())))
                            .limit(ROUND_GROUPS)
                            .collect(Collectors.toCollection(ConcurrentLinkedQueue::new)));
            HostCalls.pause();
        }
    }

    /** Names the groups whose last copy may be on a leaving host that does not show it. Only a leader on another host proves the opposite. */
    static Stream<String> unproven(final HostSurvey survey, final Set<Integer> leaving) {
        return leaving.stream()
                .flatMap(hostId -> survey.inventory()
                        .groupsOf(hostId)
                        .filter(id -> survey.hosts().containsKey(hostId)
                                ? survey.unseenGroups().containsKey(id)
                                : survey.groups().getOrDefault(id, List.of()).stream()
                                        .noneMatch(ReplicaReport::isLeader))
                        .mapToObj(id -> "group " + id + ": " + survey.problemOf(id)
                                + (survey.groups().containsKey(id)
                                        ? ""
                                        : "; start its hosts, restore it, or give it up with: cluster hosts remove "
                                                + id + " --on " + hostId)));
    }

    /** Records a drain before its first move, so that nothing fills the host meanwhile. An unknown id may be a typing error. */
    private void begin(final int hostId) {
        final HostSurvey survey = calls.survey(0, Integer.MAX_VALUE);
        if (survey.hosts().containsKey(hostId) || survey.misses(hostId)) {
            PlacementCalls.record(calls, survey, survey.inventory().withDrain(hostId, true));
        }
    }

    /** Gives up the replicas that are left, so that the cluster forgets the host once it is silent. */
    private void finish(final int hostId, final HostSurvey survey) {
        final HostStatus host = survey.hosts().get(hostId);
        if (host != null || survey.misses(hostId)) {
            PlacementCalls.record(calls, survey, afterDrain(survey.inventory(), hostId));
        }
        if (host == null) {
            progress.accept(
                    "warning: host " + hostId
                            + " does not answer; check the id, and keep its disk if it may have created a group while it was cut off");
        } else if (!host.replicas().isEmpty()) {
            progress.accept(
                    "warning: host " + hostId + " is no member any more, but cannot delete its replicas now: replicas="
                            + host.replicas().size()
                            + "; its disk or a state machine hangs, or they belong to replaced groups");
        }
    }

    static Inventory afterDrain(final Inventory inventory, final int hostId) {
        return inventory.withReplicas(hostId, inventory.groupsOf(hostId), false).withDrain(hostId, true);
    }

    private void runRound(final HostSurvey survey, final Queue<List<BalanceStep>> groups) {
        final List<Thread> workers = Stream.generate(() -> tools.newThread(() -> work(survey, groups), "balsa-balance"))
                .limit(Math.min(parallelGroups, groups.size()))
                .toList();
        try {
            workers.forEach(Thread::start);
            for (final Thread worker : workers) {
                while (worker.isAlive()) {
                    TimeUnit.NANOSECONDS.timedJoin(worker, TELL_NS);
                    tell();
                }
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            groups.clear();
            workers.forEach(Thread::interrupt);
            workers.forEach(BalsaClient::join);
        }
        if (fatal != null) {
            throw fatal;
        }
    }

    private void work(final HostSurvey survey, final Queue<List<BalanceStep>> groups) {
        try {
            for (List<BalanceStep> steps = groups.poll(); steps != null; steps = groups.poll()) {
                if (!targets.tryBegin(steps)) {
                    // The next round has this group again.
                    continue;
                }
                final boolean isDone = steps.stream().allMatch(step -> tryStep(survey, step));
                targets.onEnd(steps);
                if (isDone) {
                    groupsLeft.decrementAndGet();
                } else if (problems.size() > Math.max(NAMED_PROBLEMS, parallelGroups)) {
                    // The survey is probably outdated. If a host has died, each further step would wait for its
                    // timeout.
                    groups.clear();
                }
            }
        } catch (final RuntimeException e) {
            fatal = e;
            groups.clear();
        }
    }

    private boolean tryStep(final HostSurvey survey, final BalanceStep step) {
        final int groupId = step.call().groupId();
        try {
            calls.change(survey, step.hostId(), step.call());
        } catch (final RequestRejectedException e) {
            throw e;
        } catch (final ClientException e) {
            final String failure = step + ": " + e.getMessage();
            problems.add(failure);
            lastFailure = failure;
            failedGroups.add(groupId);
            targets.onStep(step, failure);
            return false;
        }
        targets.onStep(step, null);
        if (step.isMove()) {
            (step.call().operation() == CallFrame.Operation.LEAD ? movedLeaders : movedReplicas).incrementAndGet();
        }
        return true;
    }

    private void tell() {
        if (tools.nanoTime() - toldNs >= TELL_NS) {
            toldNs = tools.nanoTime();
            progress.accept(moved() + ", groups left=" + groupsLeft
                    + (problems.isEmpty() ? "" : "; waiting for " + problems.peek()));
        }
    }

    private String moved() {
        return "replicas moved=" + movedReplicas + ", leaders moved=" + movedLeaders;
    }

    private ClientException stuck(final Set<Integer> drainedIds) {
        if (problems.isEmpty() && lastFailure != null) {
            problems.add(lastFailure);
        }
        return new ClientException("no more progress: " + moved() + ", groups left=" + groupsLeft
                + (problems.isEmpty()
                        ? "; something undoes the moves, such as elections, the setting leader.preferred or another run"
                        : ", problems="
                                + problems.stream().limit(NAMED_PROBLEMS).toList()
                                + "; solve them, and run this again")
                + drainedIds.stream()
                        .map(id -> ". Host " + id + " gets no new replica until: cluster hosts readmit " + id)
                        .collect(Collectors.joining()));
    }
}
