package io.balsa.compare.report.comparison;

import io.balsa.compare.comparison.ComparisonDirectory;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;

/** Prints the result of a comparison and writes its reports. */
public final class ComparisonReport {
    private ComparisonReport() {}

    /** Prints the tables and the summary, writes all reports, and returns the overall result. */
    public static Standing tell(final ComparisonDirectory directory, final PrintStream out) throws IOException {
        final SavedComparison comparison = SavedComparison.read(directory.path());
        out.println();
        out.print(ComparisonConsole.render(comparison));
        out.println("for a pull request: " + absolute(ComparisonMarkdown.write(comparison)));
        out.println("for a build server: " + absolute(ComparisonJUnit.write(comparison)));
        out.println("report: " + absolute(ComparisonPage.write(comparison)));
        return Standing.of(comparison.record());
    }

    private static Path absolute(final Path path) {
        return path.toAbsolutePath().normalize();
    }
}
