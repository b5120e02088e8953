package io.balsa.bench.load;

import java.util.Locale;

/**
 * How the operations of a load ended. The counts include the unmeasured start of the load.
 *
 * @param operations all operations, answered or not
 * @param rejected operations that the service rejected, as the workload allows; they count in the rate and in the latencies
 * @param failed operations with an error, a wrong answer or no answer
 */
public record Outcomes(long operations, long rejected, long failed) {
    /** Adds the operations of another part of the load. */
    public Outcomes plus(final Outcomes other) {
        return new Outcomes(operations + other.operations, rejected + other.rejected, failed + other.failed);
    }

    /** Formats a count as a share of all operations. A few are never rounded to none, nor nearly all to all. */
    public String share(final long count) {
        if (count == 0 || count == operations) {
            return count == 0 ? "0%" : "100%";
        }
        final double percent = 100.0 * count / operations;
        return percent < 0.1 ? "<0.1%" : percent > 99.9 ? ">99.9%" : String.format(Locale.ROOT, "%.1f%%", percent);
    }

    /** Returns the words that follow a rate; empty if every operation succeeded. */
    public String suffix() {
        return (rejected == 0 ? "" : ", " + share(rejected) + " rejected")
                + (failed == 0 ? "" : ", " + share(failed) + " failed");
    }
}
