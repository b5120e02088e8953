package io.balsa.bench.load;

import io.balsa.bench.stats.LatencyTrack;
import org.jspecify.annotations.Nullable;

/**
 * The results of a load generator.
 *
 * @param intended commands that were due in the measured part; for a closed loop, the commands sent
 * @param answered commands that the cluster handled in the measured time; in an open loop, the intended ones minus the growth of the backlog
 * @param unanswered commands of the whole load that were never answered
 * @param withheld commands that an open loop never sent, because of its bound
 * @param refused commands of the whole load that were answered with a failure
 * @param firstRefusal the first of these failures
 * @param response latency from the intended time of sending
 * @param service latency from the actual time of sending; in a closed loop, the same object as {@code response}
 */
public record LoadResult(
        long intended,
        long answered,
        long unanswered,
        long withheld,
        long refused,
        @Nullable String firstRefusal,
        double measuredSeconds,
        LatencyTrack response,
        LatencyTrack service) {
    /** Smallest share of an open loop's rate that the cluster must sustain. If the backlog grows, latencies are meaningless. */
    public static final double REQUIRED_SHARE = 0.99;

    /** Returns the answers per second in the measured part. */
    public double answeredPerSecond() {
        return answered / measuredSeconds;
    }

    /**
     * Returns why the load's results must not be reported; null if they are valid.
     *
     * @param ratePerSecond the intended rate of an open loop; 0 for a closed loop
     */
    public @Nullable String failure(final int ratePerSecond) {
        if (refused > 0) {
            return "commands failed: count=" + refused + ", first=" + firstRefusal;
        }
        if (unanswered > 0) {
            return "commands left without an answer: count=" + unanswered;
        }
        if (answered == 0) {
            return "no command was answered in the measured time: seconds=" + measuredSeconds;
        }
        if (ratePerSecond > 0 && (withheld > 0 || answered < REQUIRED_SHARE * intended)) {
            // Report the rate of the commands that were actually due. With random (Poisson) arrivals, it differs from
            // the configured rate.
            return "rate missed: intended=%,.0f/s, achieved=%,.0f/s"
                    .formatted(intended / measuredSeconds, answeredPerSecond());
        }
        return null;
    }

    /** Adds the result of another part of the same load. The tracks of this result receive its latencies. */
    LoadResult plus(final LoadResult other) {
        response.add(other.response);
        if (service != response) {
            service.add(other.service);
        }
        return new LoadResult(
                intended + other.intended,
                answered + other.answered,
                unanswered + other.unanswered,
                withheld + other.withheld,
                refused + other.refused,
                firstRefusal == null ? other.firstRefusal : firstRefusal,
                measuredSeconds,
                response,
                service);
    }
}
