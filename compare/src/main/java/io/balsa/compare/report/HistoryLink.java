package io.balsa.compare.report;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Creates the link from a report to the history page. That page is outside the report's folder, and stays behind if the folder moves. So
 * the report's script shows the link only while it leads to the place where the history was found.
 */
public final class HistoryLink {
    /** Name of the history page in the results directory. */
    public static final String PAGE = "history.html";

    /** The path from {@code results/runs/RUN/report} or {@code results/comparisons/COMPARISON/report} to {@code results}. */
    private static final String WAY = "../../../";

    private HistoryLink() {}

    /**
     * Returns the link as HTML; empty if the history page does not exist.
     *
     * @param directory directory of the run or the comparison
     */
    public static String of(final Path directory) {
        final Path page =
                directory.toAbsolutePath().resolve("report").resolve(WAY + PAGE).normalize();
        return Files.isRegularFile(page)
                ? "<span hidden> · <a data-way=\"" + WAY + PAGE + "\" data-found=\""
                        + HtmlTables.escape(page.toUri().toString()) + "\">history</a></span>"
                : "";
    }
}
