package io.balsa.compare.report.comparison;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.Role;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.JmhScore;
import io.balsa.compare.verdict.LoadFigure;
import io.balsa.compare.verdict.Percent;
import io.balsa.compare.verdict.Percentile;
import io.balsa.compare.verdict.Quantity;
import io.balsa.compare.verdict.Starts;
import io.balsa.compare.verdict.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A verdict as all reports show it. Its old value, its new value and its effect belong to the statistic that has decided it.
 *
 * @param isRate whether the values are rates, whose change has the opposite sign of the time's
 */
record Row(Verdict verdict, String name, Values values, boolean isRate) {
    /** A statistic of both builds, as texts with a unit. */
    record Values(String before, String after) {
        static final Values UNKNOWN = new Values(Words.NONE, Words.NONE);

        /**
         * Returns the geometric mean of the old forks, and that mean changed by the effect. The effect comes from pairs, so a
         * disturbance that a mean of the new forks would contain may be missing in it. Without an estimate, each build gets its own mean.
         *
         * @param text formats a time in ns
         */
        static Values of(
                final Quantity quantity,
                final List<ForkRecord> armA,
                final List<ForkRecord> armB,
                final @Nullable Estimate estimate,
                final DoubleFunction<String> text) {
            final double before = meanLog(quantity, armA);
            final double after = estimate == null ? meanLog(quantity, armB) : before + estimate.effect();
            return new Values(text(before, text), text(after, text));
        }

        private static double meanLog(final Quantity quantity, final List<ForkRecord> forks) {
            return Arrays.stream(quantity.logsOf(forks)).average().orElse(Double.NaN);
        }

        private static String text(final double log, final DoubleFunction<String> text) {
            return Double.isFinite(log) ? text.apply(Math.exp(log)) : Words.NONE;
        }
    }

    static Row of(final Benchmark benchmark, final Verdict verdict) {
        return Starts.areIn(benchmark.forks()) ? ofLoad(benchmark, verdict) : ofForks(benchmark, verdict);
    }

    private static Row ofLoad(final Benchmark load, final Verdict verdict) {
        for (final LoadFigure figure : LoadFigure.values()) {
            if (figure.keyIn(load.key()).equals(verdict.key())) {
                final boolean isRate = figure == LoadFigure.RATE;
                final TimeUnit unit = TimeUnit.of("ns", Math.exp(figure.level(load.armA())));
                final DoubleFunction<String> text = isRate ? ns -> JmhScore.digits(1e9 / ns) + "/s" : unit::text;
                return new Row(
                        verdict,
                        isRate ? load.key() + " rate" : verdict.key(),
                        Values.of(figure, load.armA(), load.armB(), verdict.estimate(), text),
                        isRate);
            }
        }
        return new Row(verdict, verdict.key(), Values.UNKNOWN, false);
    }

    private static Row ofForks(final Benchmark benchmark, final Verdict verdict) {
        final List<String> parts = new ArrayList<>(List.of(""));
        parts.addAll(ForkPairs.methods(benchmark.armA(), benchmark.armB()));
        for (final String method : parts) {
            final Quantity quantity = quantity(verdict, (benchmark.key() + " " + method).strip());
            if (quantity != null) {
                final UnaryOperator<List<ForkRecord>> own =
                        forks -> method.isEmpty() ? forks : ForkPairs.method(forks, method);
                final Values values = Values.of(
                        quantity,
                        own.apply(benchmark.armA()),
                        own.apply(benchmark.armB()),
                        verdict.estimate(),
                        benchmark::asScore);
                return new Row(verdict, verdict.key(), values, benchmark.isRate());
            }
        }
        return new Row(verdict, verdict.key(), Values.UNKNOWN, benchmark.isRate());
    }

    /** Returns what a verdict has judged; {@code null} unless it is about the benchmark or the method with this key. */
    private static @Nullable Quantity quantity(final Verdict verdict, final String key) {
        for (final Percentile percentile : Percentile.values()) {
            if (verdict.key().equals(key + " " + percentile)) {
                return percentile;
            }
        }
        return verdict.key().equals(key) ? verdict.metric() : null;
    }

    String effect() {
        return Words.effect(verdict.estimate(), isRate);
    }

    String interval() {
        return Words.interval(verdict.estimate(), isRate);
    }

    String margin() {
        return Percent.unsigned(verdict.band().change());
    }

    /** Returns the name, with the effect and its interval if they are known. */
    String change() {
        return verdict.estimate() == null ? name : name + ": " + Words.full(verdict.estimate(), isRate);
    }

    /** Returns the figures as one line, for a report without tables. */
    String figures() {
        return Role.OLD + " " + values.before() + ", " + Role.NEW + " " + values.after()
                + (verdict.estimate() == null ? "" : ": " + Words.full(verdict.estimate(), isRate))
                + "; judged by " + verdict.metric();
    }
}
