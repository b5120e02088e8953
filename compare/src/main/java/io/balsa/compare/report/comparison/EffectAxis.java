package io.balsa.compare.report.comparison;

import java.util.ArrayList;
import java.util.List;

/**
 * An axis for effects (measured changes) in percent, with 0 in the middle. The scale is linear for small effects, and compressed for
 * large effects. So one axis can show both a percentile that doubled and a mean that changed by 1%.
 *
 * @param reach the largest effect on the axis, above 0
 */
record EffectAxis(double reach) {
    /** The scale is linear up to an effect of about this many percent. Most changes of interest are smaller. */
    private static final double EVEN = 5;

    /** Smallest distance between two labels, as a share of the axis. */
    private static final double LABEL_ROOM = 0.11;

    private static final int[] LEADS = {1, 2, 5};

    /** Returns the position of an effect, from 0 to 1. An effect outside the axis is placed at its end. */
    double at(final double percent) {
        return 0.5 + 0.5 * Math.max(-1, Math.min(1, stretched(percent) / stretched(reach)));
    }

    /** Returns whether an effect is within the axis. */
    boolean holds(final double percent) {
        return Math.abs(percent) <= reach;
    }

    /** Returns round values for the labels, ascending. */
    List<Double> ticks() {
        final List<Double> ticks = new ArrayList<>(List.of(0.0));
        double last = 0;
        for (double decade = 1; decade <= reach; decade *= 10) {
            for (final int lead : LEADS) {
                final double tick = lead * decade;
                if (holds(tick) && at(tick) - at(last) >= LABEL_ROOM) {
                    ticks.add(0, -tick);
                    ticks.add(tick);
                    last = tick;
                }
            }
        }
        return List.copyOf(ticks);
    }

    /** Returns the inverse hyperbolic sine, which is linear near 0 and logarithmic far from it. */
    private static double stretched(final double percent) {
        final double size = Math.abs(percent) / EVEN;
        return Math.signum(percent) * Math.log(size + Math.sqrt(size * size + 1));
    }
}
