package io.balsa.compare.history;

import io.balsa.compare.history.ChainedRow.Step;
import io.balsa.compare.history.Figure.Better;
import io.balsa.compare.verdict.ChangePoints;
import io.balsa.compare.verdict.Holm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The history of one metric, on one machine and JVM. Such a history is also called a row.
 *
 * @param key identifies the row
 * @param points at least one point, sorted by commit and then by the time of the measurement
 * @param changes the places where the metric clearly rises or falls, in the order of the points
 */
public record MetricHistory(Key key, List<Point> points, List<Change> changes) {
    /** The accepted probability of a false alarm. In a false alarm, the history blames a commit although the speed of the code did not change. */
    private static final double ALPHA = 0.05;

    /** The machine alone can cause a difference of up to 10% between runs on different days. */
    private static final double BETWEEN_RUNS = Math.log(1.10);

    /**
     * Identifies a history: figures with an equal key belong to the same history.
     *
     * @param fingerprint name of the hardware
     * @param java version of the JVM, without its build number
     * @param profile profile of the runs; {@code null} for forks
     * @param better whether a lower or a higher value is better
     */
    public record Key(
            String fingerprint, String java, @Nullable String profile, String metric, String unit, Better better) {
        private static Key of(final HistoryRecord record, final Figure figure) {
            return new Key(
                    record.fingerprint(),
                    record.jvm().split("\\+", 2)[0],
                    record.profile(),
                    figure.metric(),
                    figure.unit(),
                    figure.better());
        }
    }

    /**
     * The start of a new level. A level is a value at which the metric stays for some time.
     *
     * @param at index of the first point of the new level
     * @param before the previous level
     * @param after the new level
     * @param isOfCommit whether both levels were measured together. If so, the code caused the change. If not, the machine may have caused
     *     it
     * @param rangeStart the last measured commit of the previous level. It is set only if unmeasured commits follow that commit, so that
     *     one of them may be the cause; otherwise it is {@code null}
     */
    public record Change(
            int at,
            double before,
            double after,
            boolean isOfCommit,
            @Nullable String rangeStart) {
        /** Creates a change that does not span unmeasured commits. */
        public Change(final int at, final double before, final double after, final boolean isOfCommit) {
            this(at, before, after, isOfCommit, null);
        }

        /** Returns the natural logarithm of {@code after / before}; infinite or not a number if one of them is 0. */
        public double logRatio() {
            return Math.log(after / before);
        }

        /** Returns whether the new level is worse than the previous one. */
        public boolean isWorse(final Better better) {
            return better == Better.LESS ? after > before : after < before;
        }
    }

    /**
     * Creates the histories (rows) from measurements.
     *
     * @param records measurements, in any order
     * @param wanted selects metrics by name
     * @param known what the repository knows about the order of the commits; a commit is compared only with its ancestors
     * @return the rows, sorted by machine and then by the order in which the metrics first appear
     */
    public static List<MetricHistory> of(
            final List<HistoryRecord> records, final Predicate<String> wanted, final Ancestry known) {
        final Ancestry ancestry = known.with(records);
        final Map<Key, List<Point>> rows = new LinkedHashMap<>();
        for (final HistoryRecord record :
                records.stream().sorted(ancestry.order()).toList()) {
            for (final Figure figure : record.figures()) {
                if (wanted.test(figure.metric())) {
                    rows.computeIfAbsent(Key.of(record, figure), none -> new ArrayList<>())
                            .add(new Point(record, figure, true));
                }
            }
        }
        final Map<Key, ChainedRow> chained = new LinkedHashMap<>();
        rows.forEach((key, points) -> ForkFigures.quantityOf(key.metric(), key.unit())
                .ifPresent(quantity -> chained.put(key, ChainedRow.of(quantity, points, ancestry))));
        final Set<Step> certain = certain(chained.values());
        return rows.entrySet().stream()
                .sorted(Comparator.comparing(row -> row.getKey().fingerprint()))
                .map(row -> {
                    final ChainedRow chain = chained.get(row.getKey());
                    return chain == null
                            ? new MetricHistory(row.getKey(), List.copyOf(row.getValue()), ofRuns(row.getValue()))
                            : new MetricHistory(row.getKey(), chain.points(), ofCommits(chain, certain, ancestry));
                })
                .toList();
    }

    /** Returns the significant changes between commits. Holm's adjustment is applied to the changes of all rows together. */
    private static Set<Step> certain(final Collection<ChainedRow> rows) {
        final List<Step> steps =
                rows.stream().flatMap(row -> row.steps().stream()).toList();
        final double[] adjusted =
                Holm.adjust(steps.stream().mapToDouble(Step::p).toArray());
        final Set<Step> certain = Collections.newSetFromMap(new IdentityHashMap<>());
        IntStream.range(0, adjusted.length)
                .filter(i -> adjusted[i] <= ALPHA && steps.get(i).matters())
                .mapToObj(steps::get)
                .forEach(certain::add);
        return certain;
    }

    private static List<Change> ofCommits(final ChainedRow row, final Set<Step> certain, final Ancestry ancestry) {
        return row.steps().stream()
                .filter(certain::contains)
                .map(step -> {
                    final Point from = row.points().get(step.from());
                    final Point to = row.points().get(step.to());
                    final boolean isNext = ancestry.isParent(
                            from.record().commit(), to.record().commit());
                    return new Change(
                            step.to(),
                            from.figure().value(),
                            to.figure().value(),
                            true,
                            isNext ? null : from.record().commit7());
                })
                .toList();
    }

    /**
     * Returns the changes between complete benchmark runs. Two runs never take place at the same time, so a difference between them may
     * come from the machine instead of the code. Therefore only large and lasting changes are reported, and they are not attributed to a
     * commit.
     */
    private static List<Change> ofRuns(final List<Point> points) {
        final double[] logs =
                points.stream().mapToDouble(point -> point.figure().log()).toArray();
        if (!Arrays.stream(logs).allMatch(Double::isFinite)) {
            return List.of();
        }
        final List<Integer> cuts = ChangePoints.of(logs);
        final List<Change> changes = new ArrayList<>();
        for (int i = 0; i < cuts.size(); i++) {
            final int at = cuts.get(i);
            final double before = Parts.median(Arrays.copyOfRange(logs, i == 0 ? 0 : cuts.get(i - 1), at));
            final double after =
                    Parts.median(Arrays.copyOfRange(logs, at, i == cuts.size() - 1 ? logs.length : cuts.get(i + 1)));
            if (Math.abs(after - before) > BETWEEN_RUNS) {
                final Figure figure = points.get(at).figure();
                changes.add(new Change(
                        at, figure.atLog(before).value(), figure.atLog(after).value(), false));
            }
        }
        return List.copyOf(changes);
    }

    /** Returns the change whose new level starts at a point; {@code null} if there is none. */
    public @Nullable Change changeAt(final int index) {
        return changes.stream()
                .filter(change -> change.at() == index)
                .findFirst()
                .orElse(null);
    }
}
