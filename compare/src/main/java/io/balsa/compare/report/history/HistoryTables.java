package io.balsa.compare.report.history;

import io.balsa.compare.history.Figure.Better;
import io.balsa.compare.history.HistoryRecord;
import io.balsa.compare.history.MetricHistory;
import io.balsa.compare.history.MetricHistory.Change;
import io.balsa.compare.history.Point;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.Table;
import io.balsa.compare.report.TextTables;
import io.balsa.compare.verdict.JmhScore;
import io.balsa.compare.verdict.Percent;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Formats histories as tables and text. */
public final class HistoryTables {
    /** The text to show if there are no changes. */
    static final String NO_CHANGE = "None: no commit clearly changed a figure.";

    private static final String NONE = "-";

    /** A change by more than this factor is shown as an absolute difference, not in percent. */
    private static final double MOST = Math.log(100);

    private HistoryTables() {}

    /**
     * Returns a table with one row per measurement. It shows the change from the previous measurement, and marks each clear rise or
     * fall of the value.
     */
    public static Table points(final MetricHistory history) {
        final Table table = new Table(
                title(history), "<commit", "<committed", "value", "spread", "n", "change", "<level", "<subject");
        for (int i = 0; i < history.points().size(); i++) {
            final Point point = history.points().get(i);
            final Double spread = point.figure().spread();
            final Change change = history.changeAt(i);
            // The bytes of JMH itself grow with the time of an operation. Only a comparison can tell them from a
            // change.
            final boolean isBytes =
                    history.key().unit().equals("B/op") && history.key().profile() == null;
            table.row(
                    commit(point.record()),
                    day(point.record().committedAt()),
                    digits(point.figure().value()),
                    spread == null ? NONE : "±" + digits(spread),
                    Integer.toString(point.figure().n()),
                    i == 0 || !point.isJoined() || (isBytes && change == null)
                            ? NONE
                            : change(history.points().get(i - 1), point),
                    change == null ? "" : level(history, change),
                    point.record().subject());
        }
        return table;
    }

    /** Returns one table with the changes of all metrics. A change is a clear rise or fall of a metric's value. */
    public static Table changes(final List<MetricHistory> histories) {
        final Table table =
                new Table("Clear changes", "<metric", "<change", "<since", "<day", "before", "after", "<subject");
        for (final MetricHistory history : histories) {
            for (final Change change : history.changes()) {
                final HistoryRecord since = history.points().get(change.at()).record();
                table.row(
                        title(history),
                        level(history, change),
                        since(since, change),
                        day(change.isOfCommit() ? since.committedAt() : since.measuredAt()),
                        digits(change.before()),
                        digits(change.after()),
                        change.isOfCommit() && change.rangeStart() == null ? since.subject() : "");
            }
        }
        return table;
    }

    /** Returns a table of the latest value of each metric. */
    static Table latest(final String title, final List<MetricHistory> histories) {
        final Table table = new Table(title, "<metric", "value", "<commit");
        for (final MetricHistory history : histories) {
            final Point point = history.points().get(history.points().size() - 1);
            table.row(title(history), digits(point.figure().value()), commit(point.record()));
        }
        return table;
    }

    /** Returns the changes of all metrics as text, or a note that there are none. */
    public static String changesInWords(final List<MetricHistory> histories) {
        final Table changes = changes(histories);
        return changes.rows().isEmpty() ? changes.title() + "\n  " + NO_CHANGE + "\n" : TextTables.render(changes);
    }

    /**
     * Returns the message to show if there is no history. If the requested machine is unknown, the message names the known machines.
     *
     * @param machine the requested machine, or part of its name
     * @param metric the requested metric; empty for all
     */
    public static String nothing(final String machine, final String metric, final List<HistoryRecord> records) {
        final Set<String> machines =
                records.stream().map(HistoryRecord::fingerprint).collect(Collectors.toCollection(TreeSet::new));
        final boolean isKnown = machines.stream().anyMatch(known -> known.contains(machine));
        return "nothing was measured: machine=" + machine + (metric.isEmpty() ? "" : ", metric=" + metric)
                + (isKnown || machines.isEmpty()
                        ? ""
                        : "; to see another machine, use --fingerprint; available: " + String.join(", ", machines));
    }

    /** Returns metric, unit, direction and JVM: {@code load.closed-16.p50, ms, less is better, Java 17.0.15}. */
    static String title(final MetricHistory history) {
        final MetricHistory.Key key = history.key();
        final String profile = key.profile();
        return key.metric() + (profile == null ? "" : " (" + profile + ")") + ", " + key.unit() + ", "
                + (key.better() == Better.LESS ? "less" : "more") + " is better, Java " + key.java();
    }

    /** Returns the short hash of a commit, with a star if there were uncommitted changes. */
    static String commit(final HistoryRecord record) {
        return record.commit7() + (record.dirty() ? "*" : "");
    }

    /**
     * Returns the cause of a change as text. If the values before and after the change were measured together, the text names a commit or
     * a range of commits. Otherwise the text is "a run".
     */
    static String since(final HistoryRecord record, final Change change) {
        if (!change.isOfCommit()) {
            return "a run";
        }
        return (change.rangeStart() == null ? "" : change.rangeStart() + "..") + commit(record);
    }

    /** Returns the size of a change, and whether it is good or bad: {@code +12.3%, worse}. */
    static String level(final MetricHistory history, final Change change) {
        return effect(history, change) + ", "
                + (change.isWorse(history.key().better()) ? "worse" : "better")
                + (change.rangeStart() == null ? "" : ", caused by one of several commits; bisect them to find it")
                + (change.isOfCommit() ? "" : ", caused by the code or the machine; compare the commits to see which");
    }

    /** Returns the size of a change. If one value is 0 or far smaller than the other, returns their difference instead. */
    static String effect(final MetricHistory history, final Change change) {
        final double ratio = change.logRatio();
        return Math.abs(ratio) < MOST
                ? Percent.signed(ratio, "more", "less")
                : (change.after() > change.before() ? "+" : "-")
                        + Format.digits(Math.abs(change.after() - change.before()));
    }

    private static String change(final Point before, final Point point) {
        final double ratio = Math.log(point.figure().value() / before.figure().value());
        return Double.isFinite(ratio) ? Percent.signed(ratio, "more", "less") : NONE;
    }

    private static String digits(final double value) {
        return value > 0 && value < 1 ? JmhScore.digits(value) : Format.digits(value);
    }

    private static String day(final String time) {
        return time.length() < 10 ? NONE : time.substring(0, 10);
    }
}
