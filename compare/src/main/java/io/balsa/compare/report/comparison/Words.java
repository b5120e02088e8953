package io.balsa.compare.report.comparison;

import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.comparison.ComparisonRecord.ArmRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.HtmlTables;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Percent;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats the figures of a comparison for display. */
public final class Words {
    /** Text for an unknown value. */
    static final String NONE = "-";

    private Words() {}

    /** Returns the change of an amount that is no time: {@code +4.7%}, {@code 28× more}. */
    static String amount(final double logRatio) {
        return Percent.signed(logRatio, "more", "less");
    }

    /** Returns the change of a score: {@code +4.7%}. */
    static String effect(final @Nullable Estimate estimate, final boolean isRate) {
        return estimate == null ? NONE : Percent.ofScore(estimate.effect(), isRate);
    }

    /** Returns the interval: {@code +4.1% to +5.2%}. */
    static String interval(final @Nullable Estimate estimate, final boolean isRate) {
        return estimate == null ? NONE : Percent.interval(estimate, isRate);
    }

    /** Returns the confidence of an interval: {@code 95% interval}. */
    static String confidence(final double confidence) {
        return String.format(Locale.ROOT, "%.3f", 100 * confidence).replaceFirst("\\.?0+$", "") + "% interval";
    }

    /** Returns the effect and its interval. */
    static String full(final Estimate estimate, final boolean isRate) {
        return effect(estimate, isRate) + ", interval " + interval(estimate, isRate);
    }

    /** Formats a change for an axis label: {@code +5%}, {@code ×10}, {@code ÷10}. */
    public static String tick(final double logRatio) {
        if (Percent.isLarge(logRatio)) {
            return (logRatio > 0 ? "×" : "÷") + Percent.unsigned(logRatio).replaceFirst("(\\.0)?×", "");
        }
        return logRatio == 0 ? "0" : String.format(Locale.ROOT, "%+.0f%%", Estimate.percent(logRatio));
    }

    /** Returns a time for an axis label, without trailing zeros. */
    public static String tickTime(final double time) {
        return Format.digits(time).replaceAll("\\.0+$", "").replaceAll("(\\.\\d*?)0+$", "$1");
    }

    /** Formats a probability. Small values use exponents, so they are not rounded to 0. */
    static String p(final double p) {
        return p < 0.001 ? String.format(Locale.ROOT, "%.0e", p) : String.format(Locale.ROOT, "%.3f", p);
    }

    /** Formats a number of bytes per operation. */
    static String bytes(final double bytes) {
        return Format.digits(bytes) + " B/op";
    }

    /** Returns the allocated bytes per operation before and after a change. */
    static String bytes(final AllocationChange change) {
        return bytes(change.bytesA()) + " to " + bytes(change.bytesB());
    }

    /** Returns the name of a build with its commit, such as {@code main (119d588)}. A jar has no commit. */
    static String build(final ArmRecord arm) {
        final Environment environment = arm.environment();
        final boolean saysAll = environment.commit().equals(Environment.UNKNOWN)
                || (!environment.dirty() && arm.label().equals(environment.commit7()));
        return saysAll
                ? arm.label()
                : arm.label() + " (" + environment.commit7() + (environment.dirty() ? " with local changes)" : ")");
    }

    /** Returns the text of a problem without its details. */
    static String gist(final String problem) {
        return problem.split(",", 2)[0];
    }

    /** Returns the symbol of an outcome, for output without colours. */
    static String sign(final Outcome outcome) {
        return switch (outcome) {
            case REGRESSED -> "▲";
            case IMPROVED -> "▼";
            case EQUIVALENT -> "■";
            case INCONCLUSIVE -> "◆";
            case UNSTABLE -> "✕";
        };
    }

    /** Returns an outcome as a coloured label. */
    public static String label(final Outcome outcome) {
        return "<span class=\"outcome " + outcome + "\">" + sign(outcome) + " " + outcome + "</span>";
    }

    /** Returns a coloured label for a change in the allocated bytes; empty if there is none. */
    static String label(final @Nullable AllocationChange change) {
        if (change == null || !change.outcome().isChange()) {
            return "";
        }
        return " <span class=\"outcome " + change.outcome() + "\">" + sign(change.outcome())
                + (change.outcome() == Outcome.REGRESSED ? " ALLOCATES MORE" : " ALLOCATES LESS") + "</span>";
    }

    /** Escapes text for HTML. */
    static String html(final String text) {
        return HtmlTables.escape(text);
    }
}
