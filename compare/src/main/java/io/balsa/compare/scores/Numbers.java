package io.balsa.compare.scores;

import io.balsa.compare.report.Format;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes the numbers and units of result files. */
final class Numbers {
    private static final Map<String, Double> NS =
            Map.of("ns", 1.0, "us", 1e3, "µs", 1e3, "ms", 1e6, "s", 1e9, "min", 6e10, "hr", 3.6e12, "day", 8.64e13);

    private Numbers() {}

    /** Reads a number with a decimal point or comma. JMH writes no thousands separators. An empty text is NaN. */
    static double parse(final String text) {
        return text.isBlank() ? Double.NaN : Double.parseDouble(text.replace(',', '.'));
    }

    /** Returns half a unit of a printed score's last digit. JMH prints at least three decimals; a spreadsheet may have dropped their zeros. */
    static double rounding(final String text) {
        return Double.isFinite(parse(text))
                ? Math.pow(10, -Math.max(3, new BigDecimal(text.strip().replace(',', '.')).scale())) / 2
                : 0;
    }

    /** Formats a number with at least four significant digits, and without an exponent. */
    static String text(final double value) {
        if (!Double.isFinite(value)) {
            return "n/a";
        }
        return Math.abs(value) >= 1000
                ? Format.count(value)
                : BigDecimal.valueOf(value)
                        .round(new MathContext(4))
                        .stripTrailingZeros()
                        .toPlainString();
    }

    /** Returns the unit with nanoseconds in place of each time. Units with the same result can be converted. */
    static String base(final String unit) {
        return Stream.of(unit.split("/", -1))
                .map(part -> NS.containsKey(part) ? "ns" : part)
                .collect(Collectors.joining("/"));
    }

    /** Returns the factor that converts a value from this unit to its {@link #base}. */
    static double factor(final String unit) {
        final String[] parts = unit.split("/", 2);
        return NS.getOrDefault(parts[0], 1.0) / (parts.length == 1 ? 1 : NS.getOrDefault(parts[1], 1.0));
    }
}
