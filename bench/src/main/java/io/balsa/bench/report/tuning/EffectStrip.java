package io.balsa.bench.report.tuning;

import io.balsa.compare.report.comparison.EffectAxis;
import io.balsa.compare.report.comparison.Svg;
import io.balsa.compare.report.comparison.Words;

/**
 * Draws the effects of settings on a common axis. An effect is a change of the cost, which is the value that the search minimises. So a
 * mark further to the left is better. Behind each effect, a shaded band shows the range of the noise.
 */
final class EffectStrip {
    private static final int ROW = 22;
    private static final int AXIS = 18;
    private static final double LEAST_REACH = 0.05;

    private final EffectAxis scale;

    /** @param costs values that the axis must include, as logarithms of ratios */
    EffectStrip(final double... costs) {
        double reach = LEAST_REACH;
        for (final double cost : costs) {
            reach = Math.max(reach, Math.abs(cost));
        }
        scale = new EffectAxis(1.08 * reach);
    }

    /** Draws the axis. */
    Svg axis() {
        final Svg svg = new Svg(AXIS, "change of the cost");
        for (final double tick : scale.ticks()) {
            svg.words("tick", "middle", scale.at(tick), AXIS - 5, Words.tick(tick));
        }
        return svg;
    }

    /**
     * Draws a row. All values are logarithms of ratios.
     *
     * @param band half the width of the shaded range around 0
     * @param look CSS class of the mark
     * @param words description for screen readers
     */
    Svg row(
            final double effect,
            final double low,
            final double high,
            final double band,
            final String look,
            final String words) {
        final double middle = ROW / 2.0;
        final Svg svg = new Svg(ROW, words);
        svg.area("band", scale.at(-band), scale.at(band), 0, ROW);
        for (final double tick : scale.ticks()) {
            svg.line(tick == 0 ? "zero" : "grid", scale.at(tick), 0, scale.at(tick), ROW);
        }
        svg.line("interval " + look, scale.at(low), middle, scale.at(high), middle);
        return svg.mark("s-pair", look, scale.at(effect), middle, words);
    }
}
