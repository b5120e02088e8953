package io.balsa.compare.comparison;

import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRunner;
import io.balsa.compare.fork.ForkSchedule;
import io.balsa.compare.platform.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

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
            progress.phase(String.format(Locale.ROOT, "block %d of %d", block + 1, blocks), schedule.secondsPerBlock());
            run(schedule.nextBlock(), block);
        }
    }

    /**
     * Runs blocks until the time is over. A benchmark stops earlier if its result is precise enough. The other benchmarks then get its
     * time.
     *
     * @param schedule the forks and their order
     * @param fewestBlocks number of blocks in which every benchmark runs, even if this takes long
     * @param seconds available time, measured from the start of the progress display
     * @param isKnown decides from the forks of a benchmark whether its result is precise enough
     * @throws IOException if a JVM cannot start or a file cannot be written
     */
    void run(
            final ForkSchedule schedule,
            final IntSupplier fewestBlocks,
            final double seconds,
            final Predicate<List<ForkRecord>> isKnown)
            throws IOException, InterruptedException {
        final Set<String> known = new HashSet<>();
        double lastSeconds = schedule.secondsPerBlock();
        for (int block = 0; ; block++) {
            final int fewest = fewestBlocks.getAsInt();
            final List<ForkSchedule.Contest> next = schedule.nextBlock().stream()
                    .filter(contest -> !known.contains(contest.plan().key()))
                    .toList();
            final double startSeconds = progress.elapsedSeconds();
            if (next.isEmpty() || (block >= fewest && startSeconds + lastSeconds > seconds)) {
                return;
            }
            progress.phase(
                    String.format(Locale.ROOT, "block %d, benchmarks: %d", block + 1, next.size()),
                    lastSeconds,
                    Math.max(seconds - startSeconds, (fewest - block) * lastSeconds));
            run(next, block);
            lastSeconds = progress.elapsedSeconds() - startSeconds;
            if (block + 1 >= fewest) {
                next.stream()
                        .map(contest -> contest.plan().key())
                        .filter(key -> isKnown.test(forksOf(key)))
                        .forEach(known::add);
            }
        }
    }

    private void run(final List<ForkSchedule.Contest> contests, final int block)
            throws IOException, InterruptedException {
        int failures = 0;
        int run = 0;
        for (final ForkSchedule.Contest contest : contests) {
            for (final ForkRecord fork : runner.run(contest, firstBlock + block, firstOrder + forks.size())) {
                ForkFile.append(file, fork);
                forks.add(fork);
                run++;
                if (fork.failure() != null) {
                    failures++;
                    progress.result("FAILED: arm " + fork.arm() + ", " + fork.key() + ": " + fork.failure());
                }
            }
            progress.tick();
            if (runner.hasHung()) {
                throw new IOException(
                        "stopped, because a fork hangs and later forks would probably hang, too: benchmark="
                                + contest.plan().key()
                                + "; the failure above shows where the fork hangs. Repair or exclude this benchmark."
                                + " If it is only slow, choose longer iterations");
            }
        }
        if (block == 0 && failures == run) {
            throw new IOException("no fork of the first block succeeded: failed=" + failures
                    + "; see the failures above; more blocks would fail in the same way");
        }
    }

    private List<ForkRecord> forksOf(final String key) {
        return forks.stream().filter(fork -> fork.key().equals(key)).toList();
    }

    /** Returns the forks that have run so far, in order. */
    List<ForkRecord> forks() {
        return forks;
    }
}
