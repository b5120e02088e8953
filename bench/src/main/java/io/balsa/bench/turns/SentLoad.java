package io.balsa.bench.turns;

import io.balsa.compare.fork.LatencyHistogram;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link LoadProcess} reports about a load.
 *
 * @param commandsPerSecond rate of the measured part
 * @param completed answered commands, including those outside the measured part
 * @param cpuNs processor time that the client used for the completed commands
 * @param histogram response times of the measured part, see {@link LatencyHistogram#decode}
 * @param failure which commands failed or got no answer; null for none
 * @param shortfall the same, or that the load missed its rate; one stall can cause that in a short load
 */
public record SentLoad(
        double commandsPerSecond, long completed, long cpuNs, String histogram, @Nullable String failure, @Nullable String shortfall) {}
