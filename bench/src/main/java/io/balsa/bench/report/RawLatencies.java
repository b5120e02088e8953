package io.balsa.bench.report;

import java.nio.file.Files;
import java.nio.file.Path;

/** Published results leave out their raw latencies, which are large. A page then has all tables, but not the charts that need them. */
public final class RawLatencies {
    private RawLatencies() {}

    /** Returns whether a directory of results has its folder of histogram logs. A log that is missing from this folder is an error. */
    public static boolean areKept(final Path directory) {
        return Files.isDirectory(directory.resolve("hlog"));
    }

    /** Returns HTML that says which charts a page lacks; empty if it lacks none. */
    public static String note(final Path directory) {
        return areKept(directory)
                ? ""
                : "<p class=\"empty\">These results have no folder hlog with the raw latencies. So this page has no charts by"
                        + " percentile or over time.</p>\n";
    }
}
