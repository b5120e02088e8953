package io.balsa.compare.report;

import java.util.Locale;

/** Formats numbers for display. */
public final class Format {
    private static final double NS_PER_US = 1e3;
    private static final double NS_PER_MS = 1e6;
    private static final double NS_PER_S = 1e9;

    private Format() {}

    /** Formats a duration in ns as milliseconds without a unit, for a column. */
    public static String ms(final long ns) {
        return digits(ns / NS_PER_MS);
    }

    /** Formats a duration in ns with a suitable unit. */
    public static String time(final long ns) {
        if (ns < NS_PER_MS) {
            return digits(ns / NS_PER_US, 1) + " µs";
        }
        return ns < NS_PER_S ? digits(ns / NS_PER_MS, 2) + " ms" : digits(ns / NS_PER_S, 2) + " s";
    }

    /** Formats a whole number with thousands separators. */
    public static String count(final long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /** Rounds to a whole number and formats it with thousands separators. */
    public static String count(final double value) {
        return String.format(Locale.ROOT, "%,.0f", value);
    }

    /** Formats a number with up to three decimals. Larger numbers have fewer decimals. */
    public static String digits(final double value) {
        return digits(value, 3);
    }

    /** Formats a number with two decimals. */
    public static String seconds(final double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }

    /** Formats a factor, such as {@code 1.9x}. */
    public static String multiple(final double value) {
        return String.format(Locale.ROOT, "%.1fx", value);
    }

    /** Formats a share as a percentage. */
    public static String share(final double value) {
        return String.format(Locale.ROOT, "%.0f%%", 100 * value);
    }

    private static String digits(final double value, final int atMost) {
        final double size = Math.abs(value);
        final int decimals = size < 10 ? 3 : size < 100 ? 2 : size < 1000 ? 1 : 0;
        return String.format(Locale.ROOT, "%,." + Math.min(atMost, decimals) + "f", value);
    }
}
