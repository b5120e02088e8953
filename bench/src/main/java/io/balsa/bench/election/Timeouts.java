package io.balsa.bench.election;

import java.util.List;

/**
 * The range of the random election timeouts for one curve (line) in figure 16 of the Raft paper.
 *
 * @param leastMs shortest timeout; the heartbeat interval is half of this time
 * @param mostMs longest timeout; if it equals {@code leastMs}, timeouts are not random
 */
public record Timeouts(int leastMs, int mostMs) {
    /** The timeouts for the upper graph of figure 16 in the Raft paper, ordered from the least to the most random. */
    public static final List<Timeouts> RANDOMNESS = List.of(
            new Timeouts(150, 150),
            new Timeouts(150, 151),
            new Timeouts(150, 155),
            new Timeouts(150, 175),
            new Timeouts(150, 200),
            new Timeouts(150, 300));

    /**
     * The timeouts for the lower graph of figure 16 in the Raft paper, from short to long. The last range in this list is also the last
     * range of the upper graph.
     */
    public static final List<Timeouts> SCALE = List.of(
            new Timeouts(12, 24),
            new Timeouts(25, 50),
            new Timeouts(50, 100),
            new Timeouts(100, 200),
            new Timeouts(150, 300));

    /** Returns the name of this range in the graph, such as {@code 150-155}. */
    public String name() {
        return leastMs + "-" + mostMs;
    }

    int leastTicks() {
        return Math.toIntExact(VirtualTime.ticks(leastMs));
    }

    /** Returns the exclusive upper bound of the timeouts. Without randomness, it is one tick above the shortest timeout. */
    int mostTicks() {
        return Math.max(leastTicks() + 1, Math.toIntExact(VirtualTime.ticks(mostMs)));
    }

    int heartbeatTicks() {
        return leastTicks() / 2;
    }
}
