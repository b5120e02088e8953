package io.balsa.counters;

import java.util.List;

/**
 * A fixed load on a healthy cluster.
 *
 * @param nodeCount number of nodes
 * @param outstanding number of requests that are always without a response; at a fixed rate, their limit
 * @param ratePerSecond requests per second, whenever the responses arrive; 0 to send one after each response
 * @param requestBytes length of a command or query in bytes
 * @param reads whether the client sends queries instead of commands
 * @param beginsSegments whether the segments of the log are so short that new ones start during the counting
 */
record Scenario(
        int nodeCount, int outstanding, int ratePerSecond, int requestBytes, boolean reads, boolean beginsSegments) {
    /** Least number of responses before the counting starts. Elections have finished by then. */
    private static final int WARMUP = 1_000;

    /** Number of counted responses. A count divided by this number has at most four decimals, so the file contains exact values. */
    static final int COUNTED = 2_000;

    /**
     * Length of a segment in bytes. All requests fill less than half of it. So the node is preparing the next segment during the whole
     * counting.
     */
    private static final int SEGMENT_BYTES = 4 << 20;

    private static final int LARGE_SEGMENT_BYTES = 26 << 20;
    /** Length of a short segment in bytes. It has space for about 250 large requests. */
    private static final int SHORT_SEGMENT_BYTES = 1 << 20;

    private static final int SMALL = 32;
    private static final int LARGE = 4 << 10;

    private static final List<Scenario> ALL = List.of(
            writes(1, 1, SMALL),
            writes(3, 1, SMALL),
            writes(3, 16, SMALL),
            writes(3, 256, SMALL),
            writes(3, 1, LARGE),
            writes(3, 16, LARGE),
            writes(3, 256, LARGE),
            new Scenario(3, 16, 0, LARGE, false, true),
            writesAt(1_000),
            writesAt(10_000),
            writesAt(50_000),
            writes(5, 1, SMALL),
            writes(5, 16, SMALL),
            writes(5, 256, SMALL),
            reads(1, 1),
            reads(3, 1),
            reads(3, 16),
            reads(3, 256),
            reads(5, 16));

    private static Scenario writes(final int nodeCount, final int outstanding, final int requestBytes) {
        return new Scenario(nodeCount, outstanding, 0, requestBytes, false, false);
    }

    private static Scenario writesAt(final int ratePerSecond) {
        return new Scenario(3, 256, ratePerSecond, SMALL, false, false);
    }

    private static Scenario reads(final int nodeCount, final int outstanding) {
        return new Scenario(nodeCount, outstanding, 0, SMALL, true, false);
    }

    static List<Scenario> all() {
        return ALL;
    }

    /** Returns a scenario by name. */
    static Scenario of(final String name) {
        return ALL.stream()
                .filter(scenario -> scenario.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown scenario: name=" + name));
    }

    /** Returns the name of the scenario in the file. */
    String name() {
        return (reads ? "read" : "write") + "/" + nodeCount + "-nodes/" + requestBytes + "-bytes/"
                + (ratePerSecond > 0 ? ratePerSecond + "-a-second" : outstanding + "-outstanding")
                + (beginsSegments ? "/short-segments" : "");
    }

    /** Returns the number of responses before the counting. Small requests need 20 round trips, until spare followers have got a batch. */
    int warmup() {
        return reads || requestBytes == LARGE ? WARMUP : Math.max(WARMUP, 20 * outstanding);
    }

    /** Returns the length of a log segment in bytes. */
    int segmentBytes() {
        if (beginsSegments) {
            return SHORT_SEGMENT_BYTES;
        }
        return requestBytes == LARGE ? LARGE_SEGMENT_BYTES : SEGMENT_BYTES;
    }
}
