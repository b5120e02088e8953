package io.balsa.bench;

import io.balsa.bench.compare.LoadComparison;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.compare.HistoryView;
import io.balsa.compare.SideBySide;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.history.HistoryRecorder;
import io.balsa.compare.report.comparison.ComparisonReport;
import io.balsa.compare.report.comparison.Standing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Ends a comparison: prints tables, writes the report and chooses the exit code. */
final class ComparisonOutcome {
    /** Exit codes, from the best to the worst. */
    private static final List<Integer> RANKS =
            List.of(0, Main.EXIT_UNDECIDED, Main.EXIT_MISMATCH, Main.EXIT_INVALID, Main.EXIT_REGRESSION);

    private ComparisonOutcome() {}

    /** Adds results to the history. */
    @FunctionalInterface
    interface Memory {
        /** Adds the results, and returns the history file. */
        Path add() throws IOException;
    }

    /** Prints the results, writes the report, and returns the exit code. */
    static int tell(final ComparisonDirectory directory) throws IOException {
        return ComparisonReport.tell(directory, System.out).exitCode();
    }

    /** Adds a valid comparison to the history, reports the results, and returns the exit code. */
    static int conclude(final Path home, final SideBySide.Found found) throws IOException {
        final int remembered = found.record().problems().isEmpty()
                ? remember(home, 0, () -> new HistoryRecorder(home).addComparison(found.directory(), found.record()))
                : 0;
        return worse(tell(found.directory()), remembered);
    }

    /**
     * Adds the results to the history, redraws the history page, and returns the exit code. An I/O error is printed and not thrown, so that
     * the exit code can still report a regression.
     */
    static int remember(final Path home, final int told, final Memory history) {
        try {
            System.out.println("history: " + absolute(history.add()));
            HistoryView.draw(home, home.resolve("results"));
            return told;
        } catch (final IOException e) {
            System.err.println("not added to the history: " + Main.reason(e));
            return worse(told, Main.EXIT_INVALID);
        }
    }

    private static Path absolute(final Path path) {
        return path.toAbsolutePath().normalize();
    }

    /** Returns the more serious exit code: a regression is the most serious, then an invalid measurement, then an inconclusive result. */
    static int worse(final int one, final int other) {
        return RANKS.indexOf(one) > RANKS.indexOf(other) ? one : other;
    }

    /** Returns the words for an exit code, in the last line of a command with several checks. */
    static String word(final int code) {
        return switch (code) {
            case 0 -> "passed";
            case Main.EXIT_REGRESSION -> "REGRESSED";
            case Main.EXIT_UNDECIDED -> "cannot tell";
            default -> "INVALID";
        };
    }

    /** Returns the verdicts on the benchmarks and, if the settings name a load, on the clusters. */
    static String words(final int time, final int load, final BenchSettings settings) {
        return "time " + word(time) + (LoadComparison.isWanted(settings) ? ", load " + word(load) : "");
    }

    /** Returns the exit code of a comparison. The most serious finding decides. */
    static int exitCode(final ComparisonRecord found) {
        return Standing.of(found).exitCode();
    }
}
