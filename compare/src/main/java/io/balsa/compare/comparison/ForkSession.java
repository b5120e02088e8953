package io.balsa.compare.comparison;

import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRunner;
import io.balsa.compare.fork.ForkSchedule;
import io.balsa.compare.fork.Role;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.result.Json;
import io.balsa.compare.verdict.ForkLengths;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.Interim;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Runs blocks of forks and saves each fork as soon as it ends.
 *
 * <p>Threading: one thread.
 */
final class ForkSession {
    private final ForkRunner runner;
    private final Path file;
    private final int firstOrder;
    private final int firstBlock;
    private final Progress progress;
    private final List<ForkRecord> forks = new ArrayList<>();

    /**
     * Creates a session.
     *
     * @param file file for the forks, one line each
     * @param firstOrder position of the first fork within the comparison
     * @param firstBlock number of the first block within the comparison
     */
    ForkSession(
            final ForkRunner runner,
            final Path file,
            final int firstOrder,
            final int firstBlock,
            final Progress progress) {
        this.runner = runner;
        this.file = file;
        this.firstOrder = firstOrder;
        this.firstBlock = firstBlock;
        this.progress = progress;
        final Set<String> told = new HashSet<>();
        runner.onFailure(fork -> {
            if (told.add(fork.order() + " " + fork.failure())) {
                progress.result("FAILED: " + Role.of(fork.arm()) + " build, " + fork.key() + ": " + fork.failure());
            }
        });
    }

    /**
     * Runs a fixed number of blocks.
     *
     * @param schedule the forks and their order
     * @param blocks number of blocks
     * @throws IOException if a JVM cannot start or a file cannot be written
     */
    void run(final ForkSchedule schedule, final int blocks) throws IOException, InterruptedException {
        for (int block = 0; block < blocks; block++) {
            progress.phase(String.format(Locale.ROOT, "round %d of %d", block + 1, blocks), schedule.secondsPerBlock());
            for (final ForkSchedule.Contest contest : schedule.nextBlock()) {
                final ForkPlan benchmark = contest.plan();
                run(new ForkSchedule.Contest(ForkLengths.warmed(benchmark, forks), contest.arms()), block);
                progress.tick();
            }
            requireSuccess();
        }
    }

    /**
     * Runs pairs until no benchmark needs more forks, or until the time is over. The time counts from the start of the progress display.
     *
     * @throws IOException if a JVM cannot start or a file cannot be written
     */
    void run(final ForkSchedule schedule, final Continuation needs, final ComparisonPlan plan)
            throws IOException, InterruptedException {
        if (plan.benchmarks().isEmpty()) {
            return;
        }
        runner.limit(plan.secondsAtMost() - progress.elapsedSeconds());
        progress.endingBy(plan.secondsAtMost()).phase("starting the first forks", 0);
        runner.onProvisional((benchmark, unit, oldNs, newNs) -> {
            if (benchmark.among(needs.all(forks)).isEmpty()) {
                progress.step(benchmark.key() + ": " + Interim.provisional(unit, oldNs, newNs));
            }
        });
        try {
            while (!runner.isTimeOver()) {
                final List<ForkPlan> open = needs.open(forks);
                final Optional<ForkPlan> next = NextPair.choose(
                        open.stream()
                                .map(one -> needs.of(one, forks).candidate())
                                .toList(),
                        runner.leftSeconds() - (plan.secondsAtMost() - plan.seconds()),
                        runner.leftSeconds());
                if (next.isEmpty()) {
                    break;
                }
                if (!next.get().among(forks).isEmpty()) {
                    requireSuccess();
                }
                runner.release(key -> open.stream().noneMatch(one -> one.key().equals(key)));
                advance(schedule.contestOf(next.get()), needs);
            }
            requireSuccess();
        } finally {
            runner.release(key -> true);
            replace(runner.lateFailures(), needs);
        }
    }

    /**
     * Runs a pair, a stretch or both. The first pair of a benchmark lives on, for the first stretch and for late turns. If it does not, the pair
     * before that stretch stays for it, which saves two setups.
     */
    private void advance(final ForkSchedule.Contest contest, final Continuation needs)
            throws IOException, InterruptedException {
        final ForkPlan benchmark = contest.plan();
        final String key = benchmark.key();
        final boolean isFirst = benchmark.among(forks).isEmpty();
        final Evidence before = needs.of(benchmark, forks);
        final Optional<String> bias = before.bias();
        if (bias.isPresent()) {
            runner.avoidTurns(key, bias.get());
        }
        final boolean staysForStretch = !isFirst && !runner.isLiving(key) && before.stretchFollowsNextPair();
        if (!before.needsStretch()) {
            if (staysForStretch || (isFirst && before.wantsLongPair())) {
                runner.keepNext(key);
            }
            final ForkPlan pair = before.nextPair(staysForStretch || runner.isLiving(key));
            run(new ForkSchedule.Contest(pair, contest.arms()), nextBlock(benchmark));
        }
        if (needs.of(benchmark, forks).needsStretch() && !runner.isTimeOver()) {
            runStretch(contest, needs);
        }
        if (!isFirst) {
            runLateTurns(key, needs.of(benchmark, forks).lateIterations(), needs);
            runLateTurns(key, needs.of(benchmark, forks).finishingIterations(), needs);
        }
        runner.release(living -> staysForStretch && living.equals(key));
        replace(runner.lateFailures(), needs);
        if (!runner.isTimeOver()) {
            progress.step(key + ": " + needs.of(benchmark, forks).state());
        }
    }

    private int nextBlock(final ForkPlan benchmark) {
        final List<ForkRecord> own = benchmark.among(forks);
        return own.isEmpty() ? 0 : own.get(own.size() - 1).block() + 1 - firstBlock;
    }

    /** A further stretch needs new forks, because the luck of the living ones may be what disputes the verdict. */
    private void runStretch(final ForkSchedule.Contest contest, final Continuation needs)
            throws IOException, InterruptedException {
        final String key = contest.plan().key();
        final Evidence known = needs.of(contest.plan(), forks);
        final ForkPlan stretch = known.nextStretch();
        progress.step(key + ": " + known.beforeStretch());
        if (known.livingPairMayRunAlone() && runner.isLiving(key)) {
            replace(runner.resumeAlone(key, stretch.iterations()), needs);
            return;
        }
        final List<ForkRecord> alone = runner.runAlone(
                new ForkSchedule.Contest(stretch, contest.arms()),
                firstBlock + nextBlock(contest.plan()),
                firstOrder + forks.size());
        if (alone.stream().allMatch(ForkPairs::measured)) {
            replace(known.holding(alone), needs);
        } else {
            save(contest, alone);
        }
    }

    private void runLateTurns(final String key, final int iterations, final Continuation needs)
            throws IOException, InterruptedException {
        if (iterations > 0 && runner.isLiving(key) && !runner.isTimeOver()) {
            replace(runner.resume(key, iterations), needs);
        }
    }

    /** Saves newer records of known forks. */
    private void replace(final List<ForkRecord> newer, final Continuation needs) throws IOException {
        newer.forEach(fork -> forks.replaceAll(known -> known.order() == fork.order() ? fork : known));
        needs.replace(newer);
        if (!newer.isEmpty()) {
            Json.writeLines(file, needs.all(forks));
        }
    }

    private void run(final ForkSchedule.Contest contest, final int block) throws IOException, InterruptedException {
        save(contest, runner.run(contest, firstBlock + block, firstOrder + forks.size()));
    }

    private void save(final ForkSchedule.Contest contest, final List<ForkRecord> ended) throws IOException {
        for (final ForkRecord fork : ended) {
            ForkFile.append(file, fork);
            forks.add(fork);
        }
        // If only the old build hangs, and always has, the change may be the repair.
        final String old = contest.arms().get(0).name();
        if (runner.hasHung()
                && (contest.arms().size() != 2
                        || contest.plan().among(forks).stream()
                                .anyMatch(fork ->
                                        ForkPairs.measured(fork) == fork.arm().equals(old)))) {
            throw new IOException("stopped, because a fork hangs and later forks would probably hang, too: benchmark="
                    + contest.plan().key()
                    + "; the failure above shows where the fork hangs. Repair or exclude this benchmark."
                    + " If it is only slow, choose longer iterations");
        }
    }

    private void requireSuccess() throws IOException {
        if (!forks.isEmpty() && forks.stream().allMatch(fork -> fork.failure() != null)) {
            throw new IOException("no fork has succeeded: failed=" + forks.size()
                    + "; see the failures above; more forks would fail in the same way");
        }
    }

    /** Returns the forks that have run so far, in order. */
    List<ForkRecord> forks() {
        return forks;
    }
}
