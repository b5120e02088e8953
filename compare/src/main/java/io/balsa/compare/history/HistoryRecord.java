package io.balsa.compare.history;

import io.balsa.compare.verdict.Estimate;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One measurement of a commit; a line of {@code history.ndjson}.
 *
 * @param schemaVersion version of the format, {@link #SCHEMA_VERSION}; increases if a field changes its meaning or is removed
 * @param kind type of the measurement
 * @param directory directory of the run or comparison, relative to {@code results}
 * @param measuredAt time of the measurement in UTC, ISO 8601
 * @param profile profile of a run, with its topology unless that is the default; {@code null} for forks, whose figures do not depend on a
 *     profile
 * @param fingerprint name of the hardware
 * @param jvm version of the JVM
 * @param commit full hash
 * @param committedAt time of the commit in UTC, ISO 8601, or {@code unknown}
 * @param subject first line of the commit's message, or {@code unknown}
 * @param dirty whether the sources had uncommitted changes
 * @param figures all measured figures
 * @param against the other commit in the same comparison; {@code null} if there was none, or if an earlier version of this program wrote
 *     the line
 * @param lineage the commits before this one; {@code null} if git did not know the commit, or in old lines
 */
public record HistoryRecord(
        int schemaVersion,
        Kind kind,
        String directory,
        String measuredAt,
        @Nullable String profile,
        String fingerprint,
        String jvm,
        String commit,
        String committedAt,
        String subject,
        boolean dirty,
        List<Figure> figures,
        @Nullable Against against,
        @Nullable Lineage lineage) {
    /** The version of this format. */
    public static final int SCHEMA_VERSION = 1;

    /** The source of the figures. */
    public enum Kind {
        /** A run of the whole benchmark suite, which measures loads, failovers and benchmarks. */
        RUN,
        /** Forks that were saved as a baseline or compared with a baseline. */
        BASELINE,
        /** Forks of one arm of a comparison. */
        COMPARISON
    }

    /**
     * A comparison of this history record's commit with another commit. Both commits were measured at the same time.
     *
     * @param commit full hash of the other commit
     * @param effects differences between the two commits, keyed by the name of the metric. Allocated bytes are compared with one byte added
     *     to both
     * @param unproven the metrics in which the comparison has found no change; empty in old lines
     */
    public record Against(String commit, Map<String, Estimate> effects, List<String> unproven) {}

    /**
     * The place of a commit among the others. A clone can lack the commit later, as after a rebase.
     *
     * @param parents full hashes
     * @param ancestors the commit with which this one was compared, if it is an ancestor, and the latest commits since then
     */
    public record Lineage(List<String> parents, List<String> ancestors) {}

    /** Returns the first seven digits of the commit. */
    public String commit7() {
        return commit.length() > 7 ? commit.substring(0, 7) : commit;
    }

    /** Returns the commit time, which sorts commits if none is an ancestor of the other. If the commit time is unknown, returns the time of the measurement. */
    String orderedBy() {
        return Character.isDigit(committedAt.charAt(0)) ? committedAt : measuredAt;
    }
}
