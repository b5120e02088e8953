package io.balsa.bench.result;

import org.jspecify.annotations.Nullable;

/**
 * The result of killing the leader once under load.
 *
 * @param round number of the round, starting at 1
 * @param killedNodeId the leader that got SIGKILL
 * @param newLeaderId the next leader; 0 if there was none
 * @param ratePerSecond rate at which commands were sent
 * @param killSeconds time of the kill, counted from the start of the round's load
 * @param recoverySeconds time from the kill to the first acknowledgement of a command that was sent after the kill; null if there was none
 * @param acknowledged number of acknowledged commands
 * @param lost acknowledged commands that are missing in the store afterwards; must be 0
 * @param repeated commands that were applied more than once: must be 0
 * @param unknown commands whose outcome the client does not know
 * @param failure the error, or null
 * @param hlog file of the raw latencies, relative to the run's directory
 */
public record FailoverRecord(
        int round,
        int killedNodeId,
        int newLeaderId,
        int ratePerSecond,
        double killSeconds,
        @Nullable Double recoverySeconds,
        long acknowledged,
        long lost,
        long repeated,
        long unknown,
        @Nullable String failure,
        String hlog) {
    /** Returns the tag that identifies a round's histograms in the {@code .hlog} file. */
    public static String tag(final int round) {
        return "failover-" + round;
    }
}
