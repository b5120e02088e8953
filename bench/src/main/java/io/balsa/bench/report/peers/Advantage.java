package io.balsa.bench.report.peers;

import io.balsa.compare.history.Parts;
import io.balsa.compare.report.Format;
import java.util.Arrays;

/**
 * Balsa's advantage over another system (a peer) in one metric, such as the throughput. There is one ratio for each round in which this
 * metric was measured for both systems.
 *
 * @param ratios the ratios, ascending; above 1 if Balsa was better
 */
record Advantage(double[] ratios) {
    /** The conclusion from all rounds. */
    enum Side {
        /** Balsa was better in every round. */
        BALSA,
        /** The peer was better in every round. */
        PEER,
        /** Balsa was better in some rounds, and the peer in others. */
        OPEN,
        /** There is no round in which the metric was measured for both systems. */
        UNKNOWN
    }

    static Advantage of(final double... ratios) {
        Arrays.sort(ratios);
        return new Advantage(ratios);
    }

    Side side() {
        if (ratios.length == 0) {
            return Side.UNKNOWN;
        }
        if (ratios[0] > 1) {
            return Side.BALSA;
        }
        return ratios[ratios.length - 1] < 1 ? Side.PEER : Side.OPEN;
    }

    double median() {
        return Parts.median(ratios);
    }

    /** Returns the lowest and the highest ratio, such as {@code 2.5 to 3.6×}. */
    String words() {
        if (ratios.length == 0) {
            return "";
        }
        final String low = times(ratios[0]);
        final String high = times(ratios[ratios.length - 1]);
        return low.equals(high) ? low + "×" : low + " to " + high + "×";
    }

    /** Returns the median and the spread, such as {@code 3.0× (2.5 to 3.6×)}. */
    String wordsWithMedian() {
        return ratios.length < 2 ? words() : times(median()) + "× (" + words() + ")";
    }

    private static String times(final double ratio) {
        return ratio < 10
                ? String.format(java.util.Locale.ROOT, ratio < 1 ? "%.2f" : "%.1f", ratio)
                : Format.count(ratio);
    }
}
