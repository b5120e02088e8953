package io.balsa.bench.measure;

import io.balsa.bench.load.Outcomes;
import io.balsa.bench.stats.HistogramLog;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.compare.fork.LatencyHistogram;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link LoadSender} reports about a load.
 *
 * @param commandsPerSecond rate of the measured part
 * @param completed answered commands, including those outside the measured part
 * @param cpuNs processor time that the client used for the completed commands
 * @param commandBytes mean size of a command
 * @param histograms encoded latencies of the measured part, by their tags in the histogram log
 * @param failure which commands failed or got no answer; null for none
 * @param shortfall the same, or that the load missed its rate; one stall can cause that in a short load
 */
public record SentLoad(
        double commandsPerSecond,
        long completed,
        Outcomes outcomes,
        long cpuNs,
        int commandBytes,
        Map<String, String> histograms,
        @Nullable String failure,
        @Nullable String shortfall) {
    /** Returns the latencies with a tag. The response times have the name of the load as their tag. */
    public Histogram latencies(final String tag) {
        return LatencyHistogram.decode(Objects.requireNonNull(histograms.get(tag), tag));
    }

    /** Returns this load as one that has failed for a reason outside it. */
    public SentLoad failed(final String reason) {
        return new SentLoad(commandsPerSecond, completed, outcomes, cpuNs, commandBytes, histograms, reason, reason);
    }

    /** Returns the rate, and the shares of the operations that did not succeed. */
    public String rateText() {
        return "%,.0f commands/s%s".formatted(commandsPerSecond, outcomes.suffix());
    }

    /** Returns the rate and the response times of the named load, in one line. */
    public String describe(final String name) {
        final LatencySummary response = LatencySummary.of(latencies(name));
        return "%s, p50 %.3f ms, p99 %.3f ms, p99.9 %.3f ms"
                .formatted(rateText(), response.p50Ns() / 1e6, response.p99Ns() / 1e6, response.p999Ns() / 1e6);
    }

    /** Adds the part of the same load that another generator has sent. */
    SentLoad plus(final SentLoad other) {
        final Map<String, String> sums = new LinkedHashMap<>(histograms);
        sums.replaceAll(
                (tag, own) -> LatencyHistogram.encode(HistogramLog.sum(List.of(latencies(tag), other.latencies(tag)))));
        return new SentLoad(
                commandsPerSecond + other.commandsPerSecond,
                completed + other.completed,
                outcomes.plus(other.outcomes),
                cpuNs + other.cpuNs,
                commandBytes,
                sums,
                failure != null ? failure : other.failure,
                shortfall != null ? shortfall : other.shortfall);
    }
}
