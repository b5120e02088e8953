package io.balsa.compare.fork;

import com.sun.management.OperatingSystemMXBean;
import io.balsa.compare.fork.ForkSchedule.Contest;
import io.balsa.compare.fork.LiveForks.Place;
import io.balsa.compare.platform.OperatingSystem;
import io.balsa.compare.platform.RunningTime;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs forks. Within a block, the forks of one benchmark run at the same time.
 *
 * <p>JMH runs inside the fork, so each fork starts only one JVM. The jar of the arm comes first on the class path, and the helper classes of
 * this program come last. The measured build does not have to contain the helper classes.
 *
 * <p>Threading: one thread. If a fork fails or hangs, its record contains the failure.
 */
public final class ForkRunner {
    /** A fork counts as hanging if it makes no progress for its planned duration times this factor, plus {@link #MORE_PATIENCE}. */
    private static final int PATIENCE = 10;

    private static final Duration MORE_PATIENCE = Duration.ofMinutes(1);
    /** A single shot has no planned duration. It gets JMH's default time limit. */
    private static final Duration SHOT_PATIENCE = Duration.ofMinutes(10);

    private static final double MS_PER_SECOND = 1e3;
    private static final double NS_PER_SECOND = 1e9;

    /** The forks that live on may use this share of the memory. */
    private static final double LIVING_SHARE = 0.25;

    private final ForkCommand command;
    private final Path scratch;
    /** All forks share this generator, because separate generators with consecutive seeds would produce similar first numbers. */
    private final Random random = new Random();

    private final Duration morePatience;
    private final RunningTime time;
    private final Set<String> tried = new HashSet<>();
    /** The benchmarks whose forks run one after the other. */
    private final Map<String, Apart> apart = new HashMap<>();

    private final Map<String, TurnLength> lengths = new HashMap<>();

    /** The forks that live on, by benchmark. */
    private final Map<String, LiveForks> living = new HashMap<>();

    /** The benchmarks whose next forks should live on. */
    private final Set<String> toKeep = new HashSet<>();

    private final List<ForkRecord> lateFailures = new ArrayList<>();

    /** Counts if the time ends before a repetition has explained the failure. */
    private List<ForkRecord> failedBesideLiving = List.of();

    private Consumer<ForkRecord> failureListener = fork -> {};
    private Provisional provisional = (plan, unit, oldNs, newNs) -> {};
    private ClassLog.@Nullable Listener listener;
    private boolean hung;
    private volatile long endNs;
    private volatile boolean isTimeOver;
    private volatile List<Process> running = List.of();

    /** Receives the scores of a pair that still runs. */
    @FunctionalInterface
    public interface Provisional {
        /** Takes the recent time per operation of both arms. */
        void onScores(ForkPlan plan, ScoreUnit unit, double oldNs, double newNs);
    }

    /** The order of forks that run one after the other, and the reason: for their records, and for the reader. */
    private record Apart(FairOrder<Arm> order, String cause, List<String> remarks) {}

    /**
     * Creates a runner.
     *
     * @param ownJar jar or class path with the helper classes
     * @param scratch an existing directory for JMH's files
     */
    public ForkRunner(final Path ownJar, final Path scratch) {
        this(ownJar, scratch, MORE_PATIENCE);
    }

    /**
     * Creates a runner. A fork counts as stuck if the runner must wait for it longer than a time limit. The limit is ten times the
     * fork's planned duration, plus {@code morePatience}.
     */
    public ForkRunner(final Path ownJar, final Path scratch, final Duration morePatience) {
        this(ownJar, scratch, morePatience, RunningTime.OWN);
    }

    ForkRunner(final Path ownJar, final Path scratch, final Duration morePatience, final RunningTime time) {
        this.time = time;
        this.scratch = scratch.toAbsolutePath();
        this.morePatience = morePatience;
        command = new ForkCommand(ownJar, scratch);
    }

    /**
     * Runs one fork of each arm at the same time. Their iterations take turns. All get the mode and the counts of the last arm.
     *
     * <p>A benchmark may need a file or a port for itself. So if its first forks fail, they are repeated one after the other. If that succeeds,
     * all its forks run in this way.
     *
     * @param block number of the block
     * @param order position of the first of these forks in the comparison
     * @return one record per arm, in the order of the arms; none if the {@link #limit} was reached, unless a failure came first
     * @throws IOException if a JVM cannot start or a file cannot be written
     * @throws InterruptedException if the thread is interrupted; the forks are killed
     */
    public List<ForkRecord> run(final Contest contest, final int block, final int order)
            throws IOException, InterruptedException {
        failedBesideLiving = List.of();
        final List<ForkRecord> records = isTimeOver() ? List.of() : runTogetherOrApart(resolved(contest), block, order);
        return isTimeOver() ? failedBesideLiving : records;
    }

    /** Like {@link #run}, but only these forks run one after the other, as in plain JMH. */
    public List<ForkRecord> runAlone(final Contest contest, final int block, final int order)
            throws IOException, InterruptedException {
        final List<ForkRecord> records = runApart(
                resolved(contest), block, order, new Apart(new FairOrder<>(random), ForkNotes.BY_BIAS, List.of()));
        return isTimeOver() ? List.of() : records;
    }

    /** Runs all later forks of a benchmark one after the other, because turns change its result. */
    public void avoidTurns(final String key, final String remark) throws IOException, InterruptedException {
        release(key::equals);
        apart.putIfAbsent(key, new Apart(new FairOrder<>(random), ForkNotes.BY_BIAS, List.of(remark)));
    }

    private Contest resolved(final Contest contest) throws IOException, InterruptedException {
        command.listAhead(contest.arms());
        final Arm young = contest.arms().get(contest.arms().size() - 1);
        command.shareCounts(contest.arms().get(0), young, contest.plan());
        return new Contest(command.inOwnMode(young, contest.plan()), contest.arms());
    }

    /** Reports the classes of all later forks to a listener. */
    public void watch(final ClassLog.Listener classes) {
        listener = classes;
    }

    /** Reports the scores of all later pairs while they run. */
    public void onProvisional(final Provisional scores) {
        provisional = scores;
    }

    /** Lets the next forks of a benchmark live on, if memory allows and they disturb no other fork. The caller must {@link #release} them. */
    public void keepNext(final String key) {
        toKeep.add(key);
    }

    /** Returns whether forks of a benchmark live on. */
    public boolean isLiving(final String key) {
        return living.containsKey(key);
    }

    /**
     * Gives more iterations to the forks that live on.
     *
     * @return their records, with all iterations; none if one has failed, see {@link #lateFailures}
     */
    public List<ForkRecord> resume(final String key, final int iterations) throws IOException, InterruptedException {
        return resume(key, iterations, false);
    }

    /** Like {@link #resume}, but each fork runs these iterations alone, as a {@link Stretch}. */
    public List<ForkRecord> resumeAlone(final String key, final int iterations)
            throws IOException, InterruptedException {
        return resume(key, iterations, true);
    }

    private List<ForkRecord> resume(final String key, final int iterations, final boolean isAlone)
            throws IOException, InterruptedException {
        final LiveForks forks = Objects.requireNonNull(living.get(key));
        running = forks.processes();
        final long stoppedNs = time.stoppedNs();
        if (isAlone) {
            forks.runAlone(iterations);
        } else {
            forks.resume(iterations, true);
        }
        if (releasesAfterStop(stoppedNs)) {
            return List.of(); // One of the new iterations contains the stop, so the earlier records stay.
        }
        final List<ForkRecord> records = forks.isAlive() ? forks.records(command, listener) : List.of();
        if (records.isEmpty() || !hasRoom()) {
            release(key::equals);
        }
        return records;
    }

    /** Returns whether this process has been stopped again. The shell has then continued all forks, also those that must stay stopped. */
    private boolean releasesAfterStop(final long stoppedBeforeNs) throws IOException, InterruptedException {
        final boolean wasStopped = time.stoppedNs() != stoppedBeforeNs;
        release(key -> wasStopped);
        return wasStopped;
    }

    /** Ends the forks of these benchmarks that live on. They run one more iteration, in which JMH tears down their trial. */
    public void release(final Predicate<String> keys) throws IOException, InterruptedException {
        for (final String key : living.keySet().stream().filter(keys).toList()) {
            try (LiveForks forks = Objects.requireNonNull(living.remove(key))) {
                final boolean hasFailed = !forks.isAlive();
                forks.resume(1, false);
                // The time limit kills the forks that ran last.
                if (!isTimeOver || !running.equals(forks.processes())) {
                    final List<ForkRecord> failed = report(forks.records(command, null));
                    if (!hasFailed
                            || forks.hasHung()
                            || failed.size() < forks.processes().size()) {
                        lateFailures.addAll(failed);
                    }
                }
            }
        }
    }

    /**
     * Returns the forks that have failed after their first records, which these replace. Late turns that fail in all arms do not count, because
     * the long pause can let a timeout expire.
     */
    public List<ForkRecord> lateFailures() {
        return List.copyOf(lateFailures);
    }

    /** Reports each later fork that fails, even if it is repeated. */
    public void onFailure(final Consumer<ForkRecord> failed) {
        failureListener = failed;
    }

    private List<ForkRecord> report(final List<ForkRecord> forks) {
        final List<ForkRecord> failed =
                forks.stream().filter(fork -> fork.failure() != null).toList();
        failed.forEach(failureListener);
        return failed;
    }

    private boolean hasRoom() {
        return living.values().stream().mapToLong(LiveForks::residentBytes).sum()
                <= LIVING_SHARE
                        * ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                                .getTotalMemorySize();
    }

    /** Kills the forks that still run after this time. It does not count while this process is stopped. */
    public void limit(final double seconds) {
        endNs = time.nowNs() + (long) (NS_PER_SECOND * seconds);
        awaitLimit();
    }

    private void awaitLimit() {
        CompletableFuture.delayedExecutor(endNs - time.nowNs(), TimeUnit.NANOSECONDS)
                .execute(() -> {
                    if (leftSeconds() > 0) {
                        awaitLimit();
                        return;
                    }
                    isTimeOver = true;
                    // The shutdown hooks of a fork get a moment to delete its files.
                    running.forEach(Process::destroy);
                    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS)
                            .execute(() -> running.forEach(Process::destroyForcibly));
                });
    }

    /** Returns the time until the {@link #limit}, which must be set. */
    public double leftSeconds() {
        return (endNs - time.nowNs()) / NS_PER_SECOND;
    }

    /** Returns whether the {@link #limit} was reached. */
    public boolean isTimeOver() {
        return isTimeOver;
    }

    private List<ForkRecord> runTogetherOrApart(final Contest contest, final int block, final int order)
            throws IOException, InterruptedException {
        final Apart known = apart.get(contest.plan().key());
        if (known != null) {
            release(key -> known.cause().equals(ForkNotes.BY_FAILURE));
            return runApart(contest, block, order, known);
        }
        final List<ForkRecord> together = runBesideLiving(contest, block, order);
        final Optional<String> failure = firstFailure(together);
        if (!tried.add(contest.plan().key()) || failure.isEmpty() || together.size() == 1) {
            return together;
        }
        final Apart attempt = new Apart(
                new FairOrder<>(random),
                ForkNotes.BY_FAILURE,
                List.of("the forks ran one after the other, which is less precise, because they failed side by side: "
                        + failure.get().split(" \\| ", 2)[0]));
        final boolean hungTogether = hung;
        final List<ForkRecord> alone = runApart(contest, block, order, attempt);
        // The failure must also be repeatable. Otherwise this attempt would hide a build that fails only sometimes.
        if (firstFailure(alone).isPresent() || (!hungTogether && !fails(contest, block, order))) {
            hung = hungTogether;
            return together;
        }
        hung = false;
        apart.put(contest.plan().key(), attempt);
        return alone;
    }

    /** The forks that live on may hold a file or a port. So they end if other forks fail twice beside them, and those forks are repeated. */
    private List<ForkRecord> runBesideLiving(final Contest contest, final int block, final int order)
            throws IOException, InterruptedException {
        final List<ForkRecord> beside = run(contest, new Place(block, order), List.of());
        final Optional<String> failure = firstFailure(beside);
        final boolean hungBeside = hung;
        if (living.isEmpty() || isTimeOver || failure.isEmpty() || !(hung || fails(contest, block, order))) {
            return beside;
        }
        release(key -> true);
        final String key = contest.plan().key();
        // A lock usually stops all arms. Any other failure must return beside the repeated pair, or the build is flaky.
        if (hungBeside || !haveAllFailed(beside)) {
            keepNext(key);
        }
        final String remark = "a pair was repeated, because it failed while an earlier pair lived on: "
                + failure.get().split(" \\| ", 2)[0];
        final List<ForkRecord> repeated = run(contest, new Place(block, order, List.of(remark), Map.of()), List.of());
        if (!isLiving(key)) {
            return repeated;
        }
        final boolean isLocked = fails(contest, block, order);
        release(key::equals);
        hung = hungBeside && !isLocked;
        return isLocked ? repeated : beside;
    }

    private boolean fails(final Contest contest, final int block, final int order)
            throws IOException, InterruptedException {
        return firstFailure(run(contest, new Place(block, order), List.of())).isPresent();
    }

    private static boolean haveAllFailed(final List<ForkRecord> forks) {
        return forks.stream().allMatch(fork -> fork.failure() != null);
    }

    private List<ForkRecord> runApart(final Contest contest, final int block, final int order, final Apart how)
            throws IOException, InterruptedException {
        final List<ForkRecord> records = new ArrayList<>();
        for (final Arm arm : how.order().next(contest.arms())) {
            final Place place = new Place(
                    block, order + contest.arms().indexOf(arm), how.remarks(), Map.of(ForkNotes.APART, how.cause()));
            records.addAll(run(new Contest(contest.plan(), List.of(arm)), place, List.of()));
            if (hung) {
                break;
            }
        }
        records.sort(Comparator.comparingInt(ForkRecord::order));
        return records;
    }

    private static Optional<String> firstFailure(final List<ForkRecord> forks) {
        return forks.stream().flatMap(fork -> Stream.ofNullable(fork.failure())).findFirst();
    }

    /**
     * Runs one fork with a profiler. The measured times are meaningless, because the profiler slows the fork down.
     *
     * @param profiler value of JMH's option {@code -prof}
     * @throws IOException if a JVM cannot start or a file cannot be written
     * @throws InterruptedException if the thread is interrupted; the fork is killed
     */
    public ForkRecord runProfiled(final Arm arm, final ForkPlan plan, final String profiler)
            throws IOException, InterruptedException {
        return run(new Contest(plan, List.of(arm)), new Place(0, 0), List.of(profiler))
                .get(0);
    }

    /** Returns whether a fork of the latest run did not end in time. That fork was killed. */
    public boolean hasHung() {
        return hung;
    }

    /**
     * Returns the benchmarks that an arm can run.
     *
     * @throws IOException if the build cannot list them; the message contains its output
     */
    public List<JmhBenchmark> benchmarks(final Arm arm) throws IOException, InterruptedException {
        return command.benchmarks(arm);
    }

    /** Returns the module in which an arm runs a benchmark. */
    public BenchmarkModule module(final Arm arm, final ForkPlan plan) throws IOException, InterruptedException {
        return command.moduleOf(arm, plan).getKey();
    }

    /** Returns the names of the project's settings that the forks of a benchmark do not follow. */
    public List<String> ignored(final Arm arm, final ForkPlan plan) throws IOException, InterruptedException {
        return module(arm, plan).ignored(command.inOwnMode(arm, plan), command.modes(arm, plan));
    }

    /** Returns the log file of the last fork that ran with a profiler. */
    public Path log() {
        return scratch.resolve("fork-0.log");
    }

    /** Deletes the log of the last fork that ran with a profiler. */
    public void deleteScratch() throws IOException {
        OperatingSystem.CURRENT.delete(log());
    }

    /** Forks during which this process was stopped are repeated, because they have measured the stop. */
    private List<ForkRecord> run(final Contest contest, final Place place, final List<String> profilers)
            throws IOException, InterruptedException {
        final boolean livesOn =
                toKeep.remove(contest.plan().key()) && contest.arms().size() > 1;
        Optional<List<ForkRecord>> records = Optional.empty();
        while (records.isEmpty()) {
            records = tryRun(contest, place, profilers, livesOn);
        }
        return records.get();
    }

    private Optional<List<ForkRecord>> tryRun(
            final Contest contest, final Place place, final List<String> profilers, final boolean livesOn)
            throws IOException, InterruptedException {
        final ForkPlan plan = contest.plan();
        final Turns turns = new Turns(plan, lengthOf(contest), random);
        final LiveForks forks = new LiveForks(
                contest, place, turns, scratch.resolve(livesOn ? "living-" + place.order() : "fork"), patienceMs(plan));
        hung = false;
        try {
            forks.start(command, profilers, listener != null);
            running = forks.processes();
            if (isTimeOver) {
                return Optional.of(List.of());
            }
            final long stoppedNs = time.stoppedNs();
            forks.run(livesOn, provisional);
            hung = forks.hasHung();
            if (forks.isAlive()) {
                living.put(plan.key(), forks);
            }
            if (releasesAfterStop(stoppedNs)) {
                return Optional.empty();
            }
            final List<ForkRecord> records = forks.records(command, listener);
            if (!isTimeOver && !report(records).isEmpty() && !living.isEmpty()) {
                failedBesideLiving = records;
            }
            release(key -> key.equals(plan.key()) && !hasRoom());
            return Optional.of(records);
        } finally {
            if (!living.containsValue(forks)) {
                forks.close();
            }
        }
    }

    /** With {@code forceGC}, JMH would collect the garbage before each short turn. */
    private TurnLength lengthOf(final Contest contest) throws IOException, InterruptedException {
        final List<String> collects = new ArrayList<>();
        for (final Arm arm : contest.arms()) {
            collects.addAll(module(arm, contest.plan()).values("forceGC"));
        }
        return lengths.computeIfAbsent(
                contest.plan().key(), key -> new TurnLength(collects.stream().noneMatch(Boolean::parseBoolean)));
    }

    private int patienceMs(final ForkPlan plan) {
        final Duration more = plan.mode() == ForkPlan.Mode.SINGLE_SHOT ? SHOT_PATIENCE : morePatience;
        return (int) (MS_PER_SECOND * PATIENCE * plan.seconds() + plan.warmupIterationMs() + more.toMillis());
    }
}
