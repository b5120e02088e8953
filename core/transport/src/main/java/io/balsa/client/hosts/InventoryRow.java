package io.balsa.client.hosts;

/**
 * One fact about a host in the {@link Inventory}.
 *
 * <pre>
 *   | counter 4 | key 4 |      little-endian; the key is the group id, -1 for a drain, or -2 minus the group id for a move
 * </pre>
 *
 * @param groupId 0 for a drain
 * @param counter rises with each change, and is odd while the fact holds. Each generation of a group id has its own range of counters
 */
record InventoryRow(Kind kind, int groupId, int counter) {
    private static final int GENERATION_COUNTERS = 1 << 16;
    private static final int LAST_GENERATION = Integer.MAX_VALUE / GENERATION_COUNTERS;

    enum Kind {
        /** The host holds a replica. */
        REPLICA,
        /** A move has chosen the host's replica, which is no voter yet. The highest group id has no such row. */
        MOVE,
        /** The host is drained. */
        DRAIN
    }

    static InventoryRow decode(final long bits) {
        final int key = keyOf(bits);
        final Kind kind = key >= 0 ? Kind.REPLICA : key == -1 ? Kind.DRAIN : Kind.MOVE;
        return new InventoryRow(kind, Math.max(0, kind == Kind.MOVE ? -2 - key : key), (int) bits);
    }

    /** Encoded rows sort by their fact, and then by their counter. */
    long encode() {
        final int key = switch (kind) {
            case REPLICA -> groupId;
            case MOVE -> -2 - groupId;
            case DRAIN -> -1;
        };
        return (long) key << Integer.SIZE | Integer.toUnsignedLong(counter);
    }

    static boolean isSameFact(final long one, final long other) {
        return keyOf(one) == keyOf(other);
    }

    private static int keyOf(final long bits) {
        return (int) (bits >> Integer.SIZE);
    }

    /** Returns the row from which a fact starts after a number of generations have ended. */
    static InventoryRow unset(final Kind kind, final int groupId, final int endedGenerations) {
        return new InventoryRow(kind, groupId, endedGenerations * GENERATION_COUNTERS);
    }

    boolean isSet() {
        return counter % 2 == 1;
    }

    boolean hasGroup() {
        return kind != Kind.DRAIN;
    }

    InventoryRow toggled() {
        return new InventoryRow(kind, groupId, counter + 1);
    }

    /** Generations count from 1. */
    int generation() {
        return Math.min(LAST_GENERATION, (counter - 1) / GENERATION_COUNTERS + 1);
    }

    boolean isEndedBy(final int endedGenerations) {
        return counter <= endedGenerations * GENERATION_COUNTERS;
    }
}
