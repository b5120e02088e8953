package io.balsa.compare.verdict;

import java.util.Arrays;
import java.util.List;
import org.apache.commons.statistics.descriptive.Quantile;

/**
 * Finds outliers by Tukey's fences. Outliers are labelled and counted, but never removed: a fork that was disturbed by another process
 * really took that long. Rank statistics tolerate outliers. Also, the choice of which outliers to remove could bias the result.
 */
public final class Outliers {
    private static final double INNER = 1.5;
    private static final double OUTER = 3;

    /** The position of a value relative to the others. */
    public enum Label {
        /** Between the quartiles, or at most 1.5 interquartile ranges outside them. */
        INSIDE,
        /** More than 1.5 but at most 3 interquartile ranges outside the quartiles. */
        OUTSIDE,
        /** More than 3 interquartile ranges outside the quartiles. */
        FAR_OUT
    }

    private Outliers() {}

    /** Returns the label of each value. The quartiles are interpolated as in R and numpy (Hyndman and Fan's type 7). */
    public static List<Label> label(final double[] values) {
        final double[] quartiles = Quantile.withDefaults()
                .with(Quantile.EstimationMethod.HF7)
                .evaluate(values.clone(), new double[] {0.25, 0.75});
        final double range = quartiles[1] - quartiles[0];
        return Arrays.stream(values)
                .mapToObj(value -> {
                    final double distance = Math.max(quartiles[0] - value, value - quartiles[1]);
                    if (distance > OUTER * range) {
                        return Label.FAR_OUT;
                    }
                    return distance > INNER * range ? Label.OUTSIDE : Label.INSIDE;
                })
                .toList();
    }

    /** Returns the number of outliers. */
    public static int count(final double[] values) {
        return (int)
                label(values).stream().filter(label -> label != Label.INSIDE).count();
    }
}
