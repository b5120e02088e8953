package io.balsa.bench.report.peers;

import io.balsa.bench.peers.trial.CollectionCourse;
import io.balsa.bench.peers.trial.GroupCase;
import io.balsa.bench.peers.trial.LoadFigures;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.compare.report.Format;
import java.util.List;

/** The figures by which systems are compared. */
enum PeerMeasure {
    RATE("commands/s"),
    GREEDY_RATE(PeerLoad.GREEDY_RATE),
    MEDIAN("median latency"),
    P99("99% latency"),
    LONGEST("longest latency"),
    DURATION("duration"),
    PROCESSOR("processor time per command"),
    FAILOVER("time from leader kill to next answer"),
    OUTAGE("longest latency when a node is killed"),
    RECOVERY("time from restart of all nodes to first answer"),
    EVERY_GROUP("time until every group answers"),
    CATCH_UP("time to catch up"),
    COLLECTION("rate to the rate before"),
    IDLE_SHARE("share of a core per node"),
    MEMORY("memory of a node");

    private static final double NS_PER_US = 1e3;
    private static final double BYTES_PER_MIB = 1 << 20;

    private final String words;

    PeerMeasure(final String words) {
        this.words = words;
    }

    String words() {
        return words;
    }

    /**
     * Returns the figures that are meaningful for a load. Throughput is left out for an open loop, which has a fixed rate. Throughput is
     * also left out for a load with one outstanding command, because it is then just the inverse of the latency.
     */
    static List<PeerMeasure> of(final PeerLoad load) {
        if (!load.sends()) {
            return List.of(DURATION);
        }
        if (load.groupCase() == GroupCase.COLLECTION) {
            return List.of(COLLECTION);
        }
        if (load.groupCase() == GroupCase.RETURN) {
            return List.of(P99, LONGEST, CATCH_UP);
        }
        if (load.groupCase() != null) {
            return load.kills() ? List.of(EVERY_GROUP) : load.hasRate() ? List.of(P99) : List.of(IDLE_SHARE, MEMORY);
        }
        if (load.store() != null && load.killsLeader()) {
            return List.of(OUTAGE);
        }
        if (load.store() != null) {
            return load.kills() ? List.of(RECOVERY, MEMORY) : List.of(RATE, P99, PROCESSOR);
        }
        if (load.kills()) {
            return List.of(load.killsLeader() ? FAILOVER : RECOVERY);
        }
        if (load.isCold()) {
            return List.of(RATE, P99);
        }
        if (load.hasRate()) {
            return List.of(MEDIAN, P99, load.hasGreedyClient() ? GREEDY_RATE : PROCESSOR);
        }
        return load.outstanding() == 1 ? List.of(MEDIAN, P99) : List.of(RATE, P99, PROCESSOR);
    }

    /** Returns whether this is one of the most important figures of a load. */
    boolean isHeadline(final PeerLoad load) {
        return switch (this) {
            case RATE,
                    GREEDY_RATE,
                    LONGEST,
                    DURATION,
                    FAILOVER,
                    OUTAGE,
                    RECOVERY,
                    EVERY_GROUP,
                    CATCH_UP,
                    COLLECTION,
                    IDLE_SHARE,
                    MEMORY -> true;
            case MEDIAN -> load.outstanding() == 1 || load.hasGreedyClient();
            case P99 -> load.ownOutstanding() != 1 || load.store() != null || load.isCold();
            case PROCESSOR -> !load.hasRate();
        };
    }

    /** Returns whether the results contain this figure. Only the memory usage can be missing. */
    boolean isKnown(final LoadFigures figures) {
        return this != MEMORY || figures.nodeBytes() > 0;
    }

    /** Returns the value of this figure from the results of a load. */
    double value(final LoadFigures figures, final LatencySummary latency) {
        return switch (this) {
            case RATE -> figures.commandsPerSecond();
            case GREEDY_RATE -> figures.facts().getOrDefault(PeerLoad.GREEDY_RATE, Double.NaN);
            case MEDIAN, FAILOVER, RECOVERY, EVERY_GROUP -> latency.p50Ns();
            case P99 -> latency.p99Ns();
            case OUTAGE, LONGEST, DURATION -> latency.maxNs();
            case PROCESSOR -> figures.nodeMicrosPerCommand() * NS_PER_US;
            case CATCH_UP -> figures.facts().getOrDefault(GroupCase.CATCH_UP_SECONDS, Double.NaN) * 1e9;
            case COLLECTION -> {
                final CollectionCourse course = figures.collection();
                yield course == null ? Double.NaN : course.rateDuring() / course.rateBefore();
            }
            case IDLE_SHARE -> figures.nodeMicrosPerCommand() / 1e6;
            case MEMORY -> figures.nodeBytes();
        };
    }

    String text(final double value) {
        return switch (this) {
            case RATE, GREEDY_RATE -> Format.count(value);
            case COLLECTION -> Double.isFinite(value) ? "%.2f".formatted(value) : "-";
            case IDLE_SHARE -> "%.1f%%".formatted(100 * value);
            case MEMORY -> Format.count(value / BYTES_PER_MIB) + " MiB";
            default -> Format.time(Math.round(value));
        };
    }

    /** Returns the factor by which one value is better than another. */
    double advantage(final double value, final double other) {
        return this == RATE || this == GREEDY_RATE || this == COLLECTION ? value / other : other / value;
    }
}
