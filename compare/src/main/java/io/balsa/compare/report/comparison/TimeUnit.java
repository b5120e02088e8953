package io.balsa.compare.report.comparison;

import io.balsa.compare.report.Format;

/**
 * The unit in which the times of a benchmark are shown.
 *
 * @param name name of the unit, such as {@code µs/op}
 * @param divisor a recorded time is divided by this number to get a time in this unit
 */
record TimeUnit(String name, double divisor) {
    private static final double MANY = 1e4;
    private static final double PER_STEP = 1e3;

    /** Returns the unit in which the times were recorded, or a larger unit if a typical time would have many digits. */
    static TimeUnit of(final String recorded, final double typical) {
        if (!recorded.startsWith("ns") || !(typical >= MANY)) {
            return new TimeUnit(recorded, 1);
        }
        final String per = recorded.substring(2);
        return typical >= MANY * PER_STEP
                ? new TimeUnit("ms" + per, PER_STEP * PER_STEP)
                : new TimeUnit("µs" + per, PER_STEP);
    }

    /** Converts a recorded time to this unit. */
    double of(final double recorded) {
        return recorded / divisor;
    }

    /** Formats a recorded time as text, followed by the name of this unit. */
    String text(final double recorded) {
        return Format.digits(of(recorded)) + " " + name;
    }
}
