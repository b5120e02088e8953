package io.balsa.compare.fork;

import io.balsa.compare.fork.ForkSchedule.Contest;
import io.balsa.compare.platform.ForeignText;
import io.balsa.compare.platform.Interruption;
import io.balsa.compare.platform.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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
import java.util.stream.Collectors;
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

    private static final int STOP_SECONDS = 15;
    private static final int TOLD_LINES = 12;
    private static final double MS_PER_SECOND = 1e3;
    private static final double NS_PER_SECOND = 1e9;

    private static final List<String> SCORED = List.of(
            DetailProfiler.class.getName(),
            PressureProfiler.class.getName() + ":" + DetailProfiler.OWN,
            AllocationProfiler.class.getName());

    private final ForkCommand command;
    private final Path scratch;
    /** All forks share this generator, because separate generators with consecutive seeds would produce similar first numbers. */
    private final Random random = new Random();

    private final Duration morePatience;
    private final Set<String> tried = new HashSet<>();
    /** The benchmarks whose forks cannot exist at the same time. */
    private final Map<String, Apart> apart = new HashMap<>();

    private ClassLog.@Nullable Listener listener;
    private boolean hung;
    private volatile boolean isTimeOver;
    private volatile List<Process> running = List.of();

    /** The order of forks that run one after the other, and the reason for the reader. */
    private record Apart(FairOrder<Arm> order, String remark) {}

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
        this.scratch = scratch.toAbsolutePath();
        this.morePatience = morePatience;
        command = new ForkCommand(ownJar, scratch);
    }

    /**
     * Runs one fork of each arm at the same time. Their iterations take turns. All get the mode of the last arm.
     *
     * <p>A benchmark may need a file or a port for itself. So if its first forks fail, they are repeated one after the other. If that succeeds,
     * all its forks run in this way.
     *
     * @param block number of the block
     * @param order position of the first of these forks in the comparison
     * @return one record per arm, in the order of the arms; none if the {@link #limit} was reached
     * @throws IOException if a JVM cannot start or a file cannot be written
     * @throws InterruptedException if the thread is interrupted; the forks are killed
     */
    public List<ForkRecord> run(final Contest contest, final int block, final int order)
            throws IOException, InterruptedException {
        final ForkPlan plan =
                command.inOwnMode(contest.arms().get(contest.arms().size() - 1), contest.plan());
        final List<ForkRecord> records =
                isTimeOver() ? List.of() : runTogetherOrApart(new Contest(plan, contest.arms()), block, order);
        return isTimeOver() ? List.of() : records;
    }

    /** Reports the classes of all later forks to a listener. */
    public void watch(final ClassLog.Listener classes) {
        listener = classes;
    }

    /** Kills the forks that still run after this time. */
    public void limit(final double seconds) {
        CompletableFuture.delayedExecutor((long) (MS_PER_SECOND * seconds), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    isTimeOver = true;
                    // The shutdown hooks of a fork get a moment to delete its files.
                    running.forEach(Process::destroy);
                    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS)
                            .execute(() -> running.forEach(Process::destroyForcibly));
                });
    }

    /** Returns whether the {@link #limit} was reached. */
    public boolean isTimeOver() {
        return isTimeOver;
    }

    private List<ForkRecord> runTogetherOrApart(final Contest contest, final int block, final int order)
            throws IOException, InterruptedException {
        final Apart known = apart.get(contest.plan().key());
        if (known != null) {
            return runApart(contest, block, order, known);
        }
        final List<ForkRecord> together = run(contest, block, order, SCORED, List.of());
        final Optional<String> failure = firstFailure(together);
        if (!tried.add(contest.plan().key()) || failure.isEmpty() || together.size() == 1) {
            return together;
        }
        final Apart attempt = new Apart(
                new FairOrder<>(random),
                "the forks ran one after the other, which is less precise, because they failed side by side: "
                        + failure.get().split(" \\| ", 2)[0]);
        final boolean hungTogether = hung;
        final List<ForkRecord> alone = runApart(contest, block, order, attempt);
        // The failure must also be repeatable. Otherwise this attempt would hide a build that fails only sometimes.
        if (firstFailure(alone).isPresent()
                || (!hungTogether
                        && firstFailure(run(contest, block, order, SCORED, List.of()))
                                .isEmpty())) {
            hung = hungTogether;
            return together;
        }
        hung = false;
        apart.put(contest.plan().key(), attempt);
        return alone;
    }

    private List<ForkRecord> runApart(final Contest contest, final int block, final int order, final Apart how)
            throws IOException, InterruptedException {
        final List<ForkRecord> records = new ArrayList<>();
        for (final Arm arm : how.order().next(contest.arms())) {
            final int position = order + contest.arms().indexOf(arm);
            records.addAll(
                    run(new Contest(contest.plan(), List.of(arm)), block, position, SCORED, List.of(how.remark())));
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
        return run(new Contest(plan, List.of(arm)), 0, 0, List.of(profiler), List.of())
                .get(0);
    }

    /** Returns whether a fork of the latest run did not end in time. In that case, all forks of that run were killed. */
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
        return log(0);
    }

    /** Deletes the files of the last fork that ran with a profiler. */
    public void deleteScratch() throws IOException {
        OperatingSystem.CURRENT.delete(json(0));
        OperatingSystem.CURRENT.delete(log(0));
    }

    private List<ForkRecord> run(
            final Contest contest,
            final int block,
            final int order,
            final List<String> profilers,
            final List<String> remarks)
            throws IOException, InterruptedException {
        final Instant startedAt = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        final long startNs = System.nanoTime();
        final List<Process> processes = new ArrayList<>();
        final List<@Nullable String> failures = new ArrayList<>();
        hung = false;
        try (Turns turns = new Turns(random)) {
            for (int number = 0; number < contest.arms().size(); number++) {
                processes.add(start(contest, number, turns.seat(number), profilers));
            }
            running = List.copyOf(processes);
            if (isTimeOver) {
                return List.of();
            }
            final int patienceMs = patienceMs(contest.plan());
            try {
                turns.call(processes, patienceMs);
                for (int number = 0; number < processes.size(); number++) {
                    failures.add(failure(processes.get(number), patienceMs, log(number)));
                }
            } catch (final Turns.SilentForkException e) {
                final String cause = hanging(processes.get(e.number()), e.getMessage(), patienceMs, log(e.number()));
                final String other = "the fork was stopped because another one hangs: arm="
                        + contest.arms().get(e.number()).name();
                for (int number = 0; number < processes.size(); number++) {
                    failures.add(number == e.number() ? cause : other);
                    stop(processes.get(number));
                }
            }
        } finally {
            processes.forEach(Process::destroyForcibly);
        }
        Interruption.waitIfEnding(failures.stream().anyMatch(Objects::nonNull));
        final double seconds = (System.nanoTime() - startNs) / NS_PER_SECOND / processes.size();
        final List<ForkRecord> records = new ArrayList<>();
        for (int number = 0; number < processes.size(); number++) {
            final String failure = failures.get(number);
            reportClasses(contest, number, failure == null);
            final ForkResult result = failure == null ? result(contest, number, remarks) : ForkResult.failed(failure);
            records.add(new ForkRecord(
                    ForkRecord.SCHEMA_VERSION,
                    block,
                    order + number,
                    contest.arms().get(number).name(),
                    contest.plan().benchmark(),
                    contest.plan().parameters(),
                    "ns/op",
                    contest.plan().iterationMs(),
                    startedAt.toString(),
                    Math.rint(seconds * 1e3) / 1e3,
                    result.warmup(),
                    result.iterations(),
                    result.percentiles(),
                    result.histogram(),
                    result.failure(),
                    result.details()));
        }
        return records;
    }

    private void reportClasses(final Contest contest, final int number, final boolean hasSucceeded)
            throws IOException, InterruptedException {
        final List<ClassLog.Load> loads = ClassLog.read(classLog(number));
        OperatingSystem.CURRENT.delete(classLog(number));
        if (listener != null && hasSucceeded) {
            final Arm arm = contest.arms().get(number);
            listener.onFork(arm, contest.plan(), module(arm, contest.plan()), loads);
        }
    }

    private Path classLog(final int number) {
        return scratch.resolve("fork-" + number + ".classes");
    }

    private ForkResult result(final Contest contest, final int number, final List<String> remarks)
            throws IOException, InterruptedException {
        if (Files.notExists(ForkNotes.beside(json(number)))) {
            return ForkResult.failed("the fork ended without a result: " + tail(log(number)));
        }
        try {
            return ForkResult.read(
                    json(number),
                    command.settings(contest.arms().get(number), contest.plan()),
                    contest.plan().mostWarmups(),
                    remarks);
        } finally {
            Files.delete(ForkNotes.beside(json(number)));
        }
    }

    private Path json(final int number) {
        return scratch.resolve("fork-" + number + ".json");
    }

    private Path log(final int number) {
        return scratch.resolve("fork-" + number + ".log");
    }

    private Process start(final Contest contest, final int number, final String seat, final List<String> profilers)
            throws IOException, InterruptedException {
        OperatingSystem.CURRENT.delete(json(number));
        final List<String> flags = listener == null ? List.of(seat) : List.of(seat, ClassLog.flag(classLog(number)));
        return command.of(contest.arms().get(number), contest.plan(), flags, json(number), profilers)
                .redirectErrorStream(true)
                .redirectOutput(log(number).toFile())
                .start();
    }

    private int patienceMs(final ForkPlan plan) {
        final Duration more = plan.mode() == ForkPlan.Mode.SINGLE_SHOT ? SHOT_PATIENCE : morePatience;
        return (int) (MS_PER_SECOND * PATIENCE * plan.seconds() + more.toMillis());
    }

    private @Nullable String failure(final Process process, final int patienceMs, final Path log)
            throws IOException, InterruptedException {
        if (!process.waitFor(hung ? 0 : patienceMs, TimeUnit.MILLISECONDS)) {
            return hanging(process, "the fork did not end", patienceMs, log);
        }
        final int code = process.exitValue();
        return code == 0 ? null : "the fork ended with exit code " + code + ": " + tail(log);
    }

    /**
     * Stops a fork that hangs, and returns the message of its failure. The message shows the stack of the benchmark. If the stack is
     * unknown, the message shows the fork's last output.
     */
    private String hanging(final Process process, final @Nullable String what, final int patienceMs, final Path log)
            throws IOException, InterruptedException {
        hung = true;
        stop(process);
        final String places = ForeignText.lines(log).stream()
                .filter(line -> line.startsWith(ForkMain.PLACE))
                .map(line -> line.substring(ForkMain.PLACE.length()))
                .distinct()
                .collect(Collectors.joining(" | "));
        return what + ": ms=" + patienceMs + ", " + (places.isEmpty() ? tail(log) : "at=" + places);
    }

    /** Lets a fork run its shutdown hooks, which may delete its files. The caller kills the fork afterwards. */
    private static void stop(final Process process) throws InterruptedException {
        process.destroy();
        process.waitFor(STOP_SECONDS, TimeUnit.SECONDS);
    }

    private static String tail(final Path log) throws IOException {
        final List<String> lines = ForeignText.lines(log).stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("at ") && !line.startsWith(ForkMain.PLACE))
                .toList();
        // JMH prints an exception after the mark <failure>. If there is no such mark, use the last lines.
        final long before =
                lines.stream().takeWhile(line -> !line.contains("<failure>")).count();
        final long skipped = before + 1 < lines.size() ? before + 1 : Math.max(0, lines.size() - TOLD_LINES);
        return lines.stream().skip(skipped).limit(TOLD_LINES).collect(Collectors.joining(" | "));
    }
}
