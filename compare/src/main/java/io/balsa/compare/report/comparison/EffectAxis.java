package io.balsa.compare.report.comparison;

import java.util.ArrayList;
import java.util.List;

/**
 * An axis for effects (measured changes), with 0 in the middle. All values are logarithms of ratios, so half and twice the time are equally far
 * from 0. Large effects are compressed further. So one axis can show both a percentile that doubled and a mean that changed by 1%.
 *
 * @param reach the largest effect on the axis, above 0
 */
public record EffectAxis(double reach) {
    /** The scale is linear up to an effect of about 5%. Most changes of interest are smaller. */
    private static final double EVEN = 0.05;

    /** Smallest distance between two labels, as a share of the axis. */
    private static final double LABEL_ROOM = 0.11;

    /** The ratios that may get a label. */
    private static final double[] ROUND = {1.01, 1.02, 1.05, 1.1, 1.2, 2, 5, 10, 100, 1e3, 1e6};

    /** Returns the position of an effect, from 0 to 1. An effect outside the axis is placed at its end. */
    public double at(final double effect) {
        return 0.5 + 0.5 * Math.max(-1, Math.min(1, stretched(effect) / stretched(reach)));
    }

    /** Returns whether an effect is within the axis. */
    boolean holds(final double effect) {
        return Math.abs(effect) <= reach;
    }

    /** Returns round values for the labels, ascending. The outermost ones are chosen first, because they tell the size of the effects. */
    public List<Double> ticks() {
        final List<Double> ticks = new ArrayList<>(List.of(0.0));
        double last = Double.POSITIVE_INFINITY;
        for (int i = ROUND.length - 1; i >= 0; i--) {
            final double up = Math.log(ROUND[i]);
            final double down = ROUND[i] < 2 ? Math.log(2 - ROUND[i]) : -up;
            if (holds(down) && Math.min(last - at(up), at(up) - at(0)) >= LABEL_ROOM) {
                ticks.addAll(List.of(down, up));
                last = at(up);
            }
        }
        return ticks.stream().sorted().toList();
    }

    /** Returns the inverse hyperbolic sine, which is linear near 0 and logarithmic far from it. */
    private static double stretched(final double effect) {
        final double size = Math.abs(effect) / EVEN;
        return Math.signum(effect) * Math.log(size + Math.sqrt(size * size + 1));
    }
}
