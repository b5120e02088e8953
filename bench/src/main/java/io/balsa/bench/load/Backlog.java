package io.balsa.bench.load;

import java.util.Arrays;

/**
 * Measures whether the backlog of an open loop grows. A cluster that keeps up answers as quickly at the end of a load as at its start,
 * however far away it is. Threading: one thread.
 */
final class Backlog {
    private static final int PARTS = 4;

    private final LoadWindow window;
    private final long partNs;
    private final double[] sumsNs = new double[PARTS];
    private final long[] counts = new long[PARTS];
    private long answeredBeforeEnd;

    Backlog(final LoadWindow window) {
        this.window = window;
        partNs = window.measuredNs() / PARTS + 1;
    }

    /** Adds the answer to a command that was due in the measured part. */
    void onAnswer(final long dueNs, final long nowNs) {
        final int part = (int) ((dueNs - window.measureFromNs()) / partNs);
        sumsNs[part] += (double) (nowNs - dueNs);
        counts[part]++;
        answeredBeforeEnd += nowNs < window.endNs() ? 1 : 0;
    }

    /**
     * Returns how many of the intended commands the cluster handled in the length of the measured part. If the latency has grown by a
     * second, the cluster needed one second more than that length for all of them.
     */
    long handled(final long intended) {
        final int last = PARTS - 1;
        if (counts[0] == 0 || counts[last] == 0 || Arrays.stream(counts).sum() < intended) {
            return answeredBeforeEnd;
        }
        final double growthNs = (sumsNs[last] / counts[last] - sumsNs[0] / counts[0]) * PARTS / last;
        final double share = window.measuredNs() / (window.measuredNs() + Math.max(0, growthNs));
        // A late stall raises the latency too, but leaves no backlog if the cluster has caught up before the end.
        return Math.max(answeredBeforeEnd, Math.round(intended * share));
    }
}
