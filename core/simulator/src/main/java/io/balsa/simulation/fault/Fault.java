package io.balsa.simulation.fault;

import io.balsa.simulation.Moment;
import io.balsa.simulation.SimRandom;
import java.util.Locale;

/**
 * A single fault or event in the cluster.
 *
 * @param moment event that the fault waits for once its time has come
 * @param atNs start, in simulated time since the start of the run
 * @param lagNs delay after the moment
 * @param node affected node, from 1, unless the moment determines it
 * @param other second node, for faults that concern two
 * @param durationNs duration
 * @param parameter see {@link FaultKind}
 */
public record Fault(
        FaultKind kind, Moment moment, long atNs, long lagNs, int node, int other, long durationNs, long parameter) {
    private static final double SHORT_NS = 5_000_000;
    private static final double LONG_NS = 500_000_000;
    private static final double LAG_NS = 3_000_000;
    /** A connection without messages for three seconds is closed. */
    private static final long LONGEST_CLOG_NS = 2_000_000_000L;
    /** Shortest time after which a client gives up a connection. */
    private static final long LEAST_SILENCE_NS = 300_000_000L;

    /** All bits of a parameter. */
    private static final long ALL = (1 << 20) - 1;

    /** Draws the details of a fault: the affected nodes, the duration and the parameter. */
    static Fault draw(
            final FaultKind kind, final Moment moment, final long atNs, final int nodeCount, final SimRandom random) {
        final int node = 1 + random.below(nodeCount);
        final int other = nodeCount == 1 ? node : 1 + (node + random.below(nodeCount - 1)) % nodeCount;
        // A crash at a given moment may end before other nodes notice it, or may come when more is done.
        final boolean aimedCrash = kind == FaultKind.CRASH && moment != Moment.NONE;
        final long lagNs = aimedCrash && random.happens(0.5) ? random.exponential(LAG_NS) : 0;
        final long drawnNs = random.exponential(aimedCrash && random.happens(0.5) ? SHORT_NS : LONG_NS);
        final long durationNs = switch (kind) {
            case CLOG -> Math.min(LONGEST_CLOG_NS, drawnNs);
            case CLIENT_DEAF -> LEAST_SILENCE_NS + drawnNs;
            default -> drawnNs;
        };
        final long parameter = switch (kind) {
            case DROP, REPEAT, REORDER -> random.between(5, 300);
            case DELAY -> random.between(500, 100_000);
            case MOVE, ROLLING_RESTART -> random.between(0, 1_000_000);
            case PARTITION -> random.between(1, (1L << nodeCount) - 2);
            // In half of the cases, all clients stay connected.
            case ISOLATE -> random.between(0, 1 << 20) & (random.happens(0.5) ? -1 : ~0xFF);
            // The rejected client must be one of them.
            case CLIENT_DEAF -> moment == Moment.REFUSED ? ALL : random.between(0, 1 << 20);
            case CRASH_IN_OPERATION -> random.between(1, 12);
            case SLOW_NODE, SLOW_SYNC -> random.between(5, 500);
            case CLOCK_DRIFT -> random.between(30, 300);
            case DISK_FULL -> random.between(0, 20_000);
            default -> random.between(0, 1 << 20);
        };
        return new Fault(kind, moment, atNs, lagNs, node, other, durationNs, parameter);
    }

    /** Returns the same fault for another node. */
    public Fault on(final int nodeId) {
        return new Fault(kind, moment, atNs, lagNs, nodeId, nodeId == other ? node : other, durationNs, parameter);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%9.3f ms  %-18s node=%d other=%d for=%.3f ms parameter=%d%s",
                atNs / 1e6,
                kind,
                node,
                other,
                durationNs / 1e6,
                parameter,
                moment == Moment.NONE
                        ? ""
                        : String.format(Locale.ROOT, " once=%s, and %.3f ms, where that comes", moment, lagNs / 1e6));
    }
}
