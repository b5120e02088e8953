package io.balsa.bench.load;

import java.util.Locale;

/**
 * How the operations of a load ended. The counts include the unmeasured start of the load.
 *
 * @param operations all operations, answered or not
 * @param rejected operations that the service rejected, as the workload allows; they count in the rate and in the latencies
 * @param failed operations with an error, a wrong answer or no answer
 * @param receivedEvents events that the subscribers of the workload have received, all together
 * @param missedEvents events that the cluster has discarded before a subscriber got them
 */
public record Outcomes(long operations, long rejected, long failed, long receivedEvents, long missedEvents) {
    /** Creates the outcomes of a load without events. */
    public Outcomes(final long operations, final long rejected, final long failed) {
        this(operations, rejected, failed, 0, 0);
    }

    /** Adds the operations of another part of the load. */
    public Outcomes plus(final Outcomes other) {
        return new Outcomes(
                operations + other.operations,
                rejected + other.rejected,
                failed + other.failed,
                receivedEvents + other.receivedEvents,
                missedEvents + other.missedEvents);
    }

    /** Formats a count as a share of all operations. A few are never rounded to none, nor nearly all to all. */
    public String share(final long count) {
        if (count == 0 || count == operations) {
            return count == 0 ? "0%" : "100%";
        }
        final double percent = 100.0 * count / operations;
        return percent < 0.1 ? "<0.1%" : percent > 99.9 ? ">99.9%" : String.format(Locale.ROOT, "%.1f%%", percent);
    }

    /** Returns whether the service has sent any event to a subscriber. */
    public boolean hasEvents() {
        return receivedEvents + missedEvents > 0;
    }

    /** Returns the counts of events in words. */
    public String eventsText() {
        return String.format(Locale.ROOT, "%,d events received, %,d missed", receivedEvents, missedEvents);
    }

    /** Returns the words that follow a rate; empty if every operation succeeded. */
    public String suffix() {
        return (rejected == 0 ? "" : ", " + share(rejected) + " rejected")
                + (failed == 0 ? "" : ", " + share(failed) + " failed")
                + (hasEvents() ? ", " + eventsText() : "");
    }
}
