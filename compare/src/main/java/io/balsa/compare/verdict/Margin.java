package io.balsa.compare.verdict;

/**
 * The margin (the accepted slowdown) of a verdict, in its saved form. The values are natural logarithms of ratios.
 *
 * @param change a significant effect is reported as a change if its estimate is larger than this value
 * @param equality if the whole interval of an effect is below this value, the benchmark counts as not slower; equal to {@code change},
 *     except in old records
 * @param comparisons always 0 in new records. Old records calculated {@code change} and {@code equality} from this many comparisons of
 *     identical code
 */
public record Margin(double change, double equality, int comparisons) {
    /** Returns the margin (the accepted slowdown) that the given {@code Question} contains. */
    public static Margin of(final Question question) {
        return new Margin(question.margin(), question.margin(), 0);
    }

    @Override
    public String toString() {
        return "margin: " + Percent.unsigned(change);
    }
}
