package io.balsa.apply.share;

/**
 * Divides the time at the end of a batch into a fixed part, such as a sync, and a part for each command. Only the second is work that fewer
 * commands would shorten. Two batches of different sizes tell the parts apart.
 *
 * <p>Threading: the owner of the state.
 */
final class FlushCost {
    private static final int FADING_BATCHES = 8;

    private long otherCount;
    private long otherNs;
    private long fixedNs;
    private long perCommandNs;

    long fixedNs() {
        return fixedNs;
    }

    long perCommandNs() {
        return perCommandNs;
    }

    void onFlush(final long count, final long lengthNs) {
        final boolean differs = 2 * Math.max(count, otherCount) >= 3 * Math.min(count, otherCount);
        if (differs) {
            final long slopeNs = (lengthNs - otherNs) / (count - otherCount);
            fixedNs = Math.max(0, lengthNs - slopeNs * count);
        } else {
            // A cost that is too high keeps all batches equally small. So it fades, until a larger batch measures it
            // again.
            fixedNs += (lengthNs - fixedNs) / FADING_BATCHES;
        }
        if (differs || count == otherCount || lengthNs > 2 * otherNs) {
            otherCount = count;
            otherNs = lengthNs;
        }
        fixedNs = Math.min(fixedNs, lengthNs);
        perCommandNs = (lengthNs - fixedNs) / count;
    }
}
