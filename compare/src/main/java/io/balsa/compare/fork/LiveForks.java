package io.balsa.compare.fork;

import io.balsa.compare.fork.ForkSchedule.Contest;
import io.balsa.compare.platform.ForeignText;
import io.balsa.compare.platform.Interruption;
import io.balsa.compare.platform.OperatingSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One running fork of each arm, from their start to their records. Between two measurements, the forks can live on, stopped.
 *
 * <p>Threading: one thread, but any thread may call {@link #processes}.
 */
final class LiveForks implements AutoCloseable {
    private static final int STOP_SECONDS = 15;
    private static final int TOLD_LINES = 12;
    private static final double NS_PER_MS = 1e6;

    /** The memory of a fork on a system that does not report it. */
    private static final long GUESSED_BYTES = 1L << 30;

    /** The first provisional estimate follows this many iterations, and each later one this multiple of the iterations before it. */
    private static final int PROVISIONAL_STEP = 4;

    /**
     * The place of the forks in a comparison.
     *
     * @param order position of the first of these forks
     * @param remarks what the reader of a verdict must know about them
     * @param settings further settings for their records
     */
    record Place(int block, int order, List<String> remarks, Map<String, String> settings) {
        Place(final int block, final int order) {
            this(block, order, List.of(), Map.of());
        }
    }

    private final Instant startedAt = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    private final List<Seat> seats = new CopyOnWriteArrayList<>();
    private final Map<Seat, String> failures = new HashMap<>();
    private final List<String> remarks;
    private final Contest contest;
    private final Place place;
    private final Turns turns;
    private final Path files;
    private final int patienceMs;

    private ForkRunner.Provisional provisional = (plan, unit, oldNs, newNs) -> {};
    private int iterations;
    private int nextProvisional = PROVISIONAL_STEP;
    private long startNs = System.nanoTime();
    private long activeNs;
    private boolean hung;

    /** @param files the start of the names of the logs */
    LiveForks(final Contest contest, final Place place, final Turns turns, final Path files, final int patienceMs) {
        this.contest = contest;
        this.place = place;
        this.turns = turns;
        this.files = files;
        this.patienceMs = patienceMs;
        remarks = new ArrayList<>(place.remarks());
    }

    void start(final ForkCommand command, final List<String> profilers, final boolean logsClasses)
            throws IOException, InterruptedException {
        remarks.addAll(command.shared(contest.plan()).remarks());
        for (final Arm arm : contest.arms()) {
            final int number = seats.size();
            final List<String> flags = logsClasses
                    ? List.of(turns.seat(number), ClassLog.flag(classLog(number)))
                    : List.of(turns.seat(number));
            seats.add(new Seat(
                    number,
                    command.of(arm, contest.plan(), flags, profilers)
                            .redirectErrorStream(true)
                            .redirectOutput(log(number).toFile())
                            .start()));
        }
    }

    List<Process> processes() {
        return seats.stream().map(seat -> seat.process).toList();
    }

    /** Runs the warm-up and the measurement of the plan. */
    void run(final boolean livesOn, final ForkRunner.Provisional listener) throws IOException, InterruptedException {
        final ForkPlan plan = contest.plan();
        provisional = listener;
        try {
            turns.await(seats, patienceMs);
        } catch (final Turns.SilentForkException e) {
            onSilence(e);
        }
        if (plan.mode() == ForkPlan.Mode.SINGLE_SHOT) {
            measure(Integer.MAX_VALUE, false);
        } else {
            warmUp(plan);
            measure(plan.iterations(), livesOn);
        }
    }

    /** Gives further measured iterations to forks that have lived on. */
    void resume(final int count, final boolean livesOn) throws IOException, InterruptedException {
        startNs = System.nanoTime();
        nextProvisional = Integer.MAX_VALUE;
        measure(count, livesOn);
    }

    /** Lets each of the forks that have lived on run alone. */
    void runAlone(final int count) throws IOException, InterruptedException {
        startNs = System.nanoTime();
        try {
            turns.runAlone(count);
        } catch (final Turns.SilentForkException e) {
            onSilence(e);
        }
        measure(0, true);
    }

    private void warmUp(final ForkPlan plan) throws IOException, InterruptedException {
        for (int left = missingWarmups(plan); left > 0; left = missingWarmups(plan)) {
            final int joined = (int) Math.min(left, plan.warmupIterationMs() / plan.iterationMs());
            if (joined > 1
                    && iterations >= ForkEffort.USUAL_WARMUP
                    && turns.waiting().stream().anyMatch(fork -> fork.result.hasSlowFixtures(plan.iterationMs()))) {
                warmJoined(joined);
            } else {
                iterate(left, false, false);
            }
        }
        while (plan.mostWarmups() > 0 && !unsettled().isEmpty()) {
            if (iterations >= plan.mostWarmups()) {
                remarks.add(
                        "in some forks, the compiler or the speed had not settled when the warm-up reached its limit: iterations="
                                + plan.mostWarmups() + "; more warm-up iterations raise the limit");
                return;
            }
            iterate(plan.mostWarmups() - iterations, false, false);
        }
    }

    private int missingWarmups(final ForkPlan plan) {
        return turns.waiting().stream()
                .mapToInt(fork -> (int) Math.ceil((plan.warmupMs() - fork.result.warmedMs()) / plan.iterationMs()))
                .reduce(plan.leastWarmups() - iterations, Math::max);
    }

    /** In short iterations, a slow setup would run far more often than the project has declared. */
    private void warmJoined(final int count) throws IOException, InterruptedException {
        try {
            turns.warmJoined(count);
            iterations += count;
        } catch (final Turns.SilentForkException e) {
            onSilence(e);
        }
    }

    private List<Seat> unsettled() {
        return turns.waiting().stream().filter(fork -> !fork.result.isSettled()).toList();
    }

    private void measure(final int count, final boolean livesOn) throws IOException, InterruptedException {
        final int first = iterations;
        while (iterations - first < count && !turns.waiting().isEmpty()) {
            iterate(count - (iterations - first), true, !(livesOn && isAlive()));
        }
        if (isAlive()) {
            turns.stop();
        } else {
            end();
        }
        activeNs += System.nanoTime() - startNs;
    }

    private void iterate(final int most, final boolean isMeasured, final boolean ends)
            throws IOException, InterruptedException {
        try {
            iterations += turns.iterate(most, isMeasured, ends);
        } catch (final Turns.SilentForkException e) {
            onSilence(e);
        }
        if (iterations >= nextProvisional && seats.size() == 2 && isAlive()) {
            nextProvisional *= PROVISIONAL_STEP;
            final ForkResult young = seats.get(1).result;
            provisional.onScores(
                    contest.plan(), young.unit(), seats.get(0).result.recentNs(), young.recentNs());
        }
    }

    /** If only the old build hangs, the others go on, because the change may be the repair. */
    private void onSilence(final Turns.SilentForkException silence) throws IOException, InterruptedException {
        final Seat silent = seats.get(silence.number());
        failures.put(silent, hanging(silent, silence.getMessage()));
        for (final Seat fork : silent.number == 0 ? List.of(silent) : seats) {
            failures.putIfAbsent(
                    fork,
                    "the fork was stopped because another one hangs: build="
                            + Role.of(contest.arms().get(silent.number).name()));
            fork.leave();
            stop(fork.process);
            fork.process.destroyForcibly();
        }
    }

    private void end() throws IOException, InterruptedException {
        while (!turns.waiting().isEmpty()) {
            iterate(1, true, true);
        }
        turns.close();
        for (final Seat fork :
                seats.stream().filter(seat -> !failures.containsKey(seat)).toList()) {
            if (!fork.awaitEnd(patienceMs)) {
                failures.put(fork, hanging(fork, "the fork did not end"));
            } else if (fork.process.exitValue() != 0) {
                failures.put(
                        fork,
                        "the fork ended with exit code " + fork.process.exitValue() + ": " + tail(log(fork.number)));
            } else if (!fork.result.isComplete()) {
                failures.put(fork, "the fork ended without a result: " + tail(log(fork.number)));
            }
        }
        Interruption.waitIfEnding(!failures.isEmpty());
    }

    /** Returns whether all forks can run more iterations. */
    boolean isAlive() {
        return turns.waiting().size() == seats.size();
    }

    boolean hasHung() {
        return hung;
    }

    long residentBytes() {
        long bytes = 0;
        for (final Seat fork : seats) {
            try {
                bytes += 1024 * Long.parseLong(SharedCore.status(Path.of("/proc/" + fork.process.pid()), "VmRSS"));
            } catch (final IOException e) {
                bytes += GUESSED_BYTES;
            }
        }
        return bytes;
    }

    /** Returns one record per arm, with all its iterations so far, and reports the loaded classes. */
    List<ForkRecord> records(final ForkCommand command, final ClassLog.@Nullable Listener listener)
            throws IOException, InterruptedException {
        final ForkPlan plan = contest.plan();
        final List<ForkRecord> records = new ArrayList<>();
        for (final Seat fork : seats) {
            final Arm arm = contest.arms().get(fork.number);
            final String failure = failures.get(fork);
            final ForkResult result = failure == null ? fork.result : new ForkResult();
            if (listener != null && failure == null) {
                listener.onFork(arm, plan, command.moduleOf(arm, plan).getKey(), ClassLog.read(classLog(fork.number)));
            }
            final Map<String, String> settings = new HashMap<>(command.settings(arm, plan));
            settings.putAll(place.settings());
            records.add(new ForkRecord(
                    ForkRecord.SCHEMA_VERSION,
                    place.block(),
                    place.order() + fork.number,
                    arm.name(),
                    plan.benchmark(),
                    plan.parameters(),
                    "ns/op",
                    plan.iterationMs(),
                    startedAt.toString(),
                    Math.rint(activeNs / NS_PER_MS / seats.size()) / 1e3,
                    result.warmup(),
                    result.iterations(),
                    result.percentiles(),
                    result.histogram(),
                    failure,
                    failure == null ? result.details(settings, remarks) : ForkDetails.NONE));
        }
        return records;
    }

    /** Kills the forks that still run. */
    @Override
    public void close() throws IOException {
        processes().forEach(Process::destroyForcibly);
        turns.close();
        for (final Seat fork : seats) {
            OperatingSystem.CURRENT.delete(classLog(fork.number));
        }
    }

    private Path classLog(final int number) {
        return Path.of(files + "-" + number + ".classes");
    }

    private Path log(final int number) {
        return Path.of(files + "-" + number + ".log");
    }

    /**
     * Stops a fork that hangs, and returns the message of its failure. The message shows the stack of the benchmark. If the stack is
     * unknown, the message shows the fork's last output.
     */
    private String hanging(final Seat fork, final @Nullable String what) throws IOException, InterruptedException {
        hung = true;
        stop(fork.process);
        final String places = ForeignText.lines(log(fork.number)).stream()
                .filter(line -> line.startsWith(ForkMain.PLACE))
                .map(line -> line.substring(ForkMain.PLACE.length()))
                .distinct()
                .collect(Collectors.joining(" | "));
        return what + ": ms=" + patienceMs + ", " + (places.isEmpty() ? tail(log(fork.number)) : "at=" + places);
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
