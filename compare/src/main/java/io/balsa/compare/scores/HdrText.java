package io.balsa.compare.scores;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.DataFormatException;
import org.HdrHistogram.DoubleHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.PackedHistogram;
import org.jspecify.annotations.Nullable;

/** Reads HdrHistogram's interval logs and percentile tables. The intervals of a tag are added up at once, so a log can have any length. */
final class HdrText {
    private static final String SECONDS = "(-?\\d+(?:[.,]\\d+)?)";
    private static final Pattern INTERVAL =
            Pattern.compile("\\s*(?:Tag=([^,]*),)?" + SECONDS + "," + SECONDS + ",[-\\d.,]+,((?:HIST|DHIS)\\S*)\\s*");
    private static final Pattern BASE_TIME = Pattern.compile("#\\[(?:Start|Base)Time: " + SECONDS);
    private static final Pattern HEAD = Pattern.compile("Value[\",\\s]+Percentile[\",\\s]+TotalCount");
    private static final Pattern NUMERIC = Pattern.compile("\\s*(Tag=|\\d+[.,])");
    private static final int MOST_TAGS = 1000;
    private static final double NS_PER_MS = 1e6;
    private static final double SECONDS_PER_YEAR = 365 * 24 * 3600.0;

    private final String logUnit;
    private final String tableUnit;
    private final Map<String, Histogram> sums = new LinkedHashMap<>();
    private final Map<String, Timeline> timelines = new HashMap<>();
    private final List<Distribution> tables = new ArrayList<>();
    private @Nullable NavigableMap<Double, Double> table;
    private double baseSeconds;

    /** Creates a reader for values in the given unit, or in the usual unit of each format. */
    HdrText(final @Nullable String unit) {
        logUnit = unit == null ? "ns" : unit;
        tableUnit = unit == null ? "ms" : unit;
    }

    /**
     * Reads a line, and returns whether it belongs to these formats.
     *
     * @throws IllegalArgumentException if the line is damaged
     */
    boolean accept(final String line) {
        final Matcher interval = INTERVAL.matcher(line);
        final Matcher base = BASE_TIME.matcher(line);
        if (interval.matches()) {
            addInterval(
                    Objects.toString(interval.group(1), ""),
                    Numbers.parse(interval.group(2)),
                    Numbers.parse(interval.group(3)),
                    interval.group(4));
        } else if (base.lookingAt()) {
            baseSeconds = Numbers.parse(base.group(1));
        } else if (HEAD.matcher(line).find()) {
            table = new TreeMap<>();
        } else if (table != null && NUMERIC.matcher(line).lookingAt()) {
            addRow(table, line.strip());
        } else if (!sums.isEmpty() && NUMERIC.matcher(line).lookingAt()) {
            throw new IllegalArgumentException("the interval has no histogram");
        } else {
            table = line.isBlank() ? table : null;
            return false;
        }
        return true;
    }

    private void addInterval(final String tag, final double start, final double length, final String encoded) {
        if (sums.size() == MOST_TAGS && !sums.containsKey(tag)) {
            throw new IllegalArgumentException("the log has more than " + MOST_TAGS + " tags");
        }
        final Histogram sum = sums.computeIfAbsent(tag, none -> new PackedHistogram(3));
        final double ns = Numbers.factor(logUnit);
        final DoubleUnaryOperator valueAt;
        try {
            final ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(encoded));
            if (encoded.startsWith("HIST")) {
                final Histogram values = Histogram.decodeFromCompressedByteBuffer(bytes, 0);
                values.recordedValues()
                        .forEach(each -> sum.recordValueWithCount(
                                Math.round(each.getValueIteratedTo() * ns), each.getCountAtValueIteratedTo()));
                valueAt = values::getValueAtPercentile;
            } else {
                final DoubleHistogram values = DoubleHistogram.decodeFromCompressedByteBuffer(bytes, 0);
                values.recordedValues()
                        .forEach(each -> sum.recordValueWithCount(
                                Math.round(each.getValueIteratedTo() * ns), each.getCountAtValueIteratedTo()));
                valueAt = values::getValueAtPercentile;
            }
        } catch (final DataFormatException | RuntimeException e) {
            throw new IllegalArgumentException("the histogram is damaged or incomplete", e);
        }
        // The format's rule: a time stamp that lies more than a year before the header's time counts from that time.
        timelines
                .computeIfAbsent(tag, none -> new Timeline())
                .add(
                        start < baseSeconds - SECONDS_PER_YEAR ? baseSeconds + start : start,
                        length,
                        Timeline.PERCENTS.stream()
                                .map(percent -> valueAt.applyAsDouble(percent) * ns / NS_PER_MS)
                                .toList());
    }

    private void addRow(final NavigableMap<Double, Double> rows, final String line) {
        final String[] cells = line.split(line.contains(".") ? "[,\\s]+" : "\\s+", -1);
        if (cells.length < 3) {
            throw new IllegalArgumentException("the row needs a value, a percentile and a count");
        }
        final long count = Long.parseLong(cells[2]);
        final boolean isFirst = rows.isEmpty();
        rows.put(100 * Numbers.parse(cells[1]), Numbers.parse(cells[0]) * Numbers.factor(tableUnit) / NS_PER_MS);
        if (!isFirst) {
            tables.remove(tables.size() - 1);
        }
        // A table lists only some percentiles. The next higher one never understates the latency.
        tables.add(new Distribution(
                tables.isEmpty() ? "" : "#" + (tables.size() + 1),
                count,
                percent -> rows.tailMap(percent - 1e-9).values().stream()
                        .findFirst()
                        .orElse(Double.NaN),
                new Timeline()));
    }

    /** Returns one distribution for each table and each tag. */
    List<Distribution> distributions() {
        final List<Distribution> all = new ArrayList<>(tables);
        sums.forEach((tag, sum) -> all.add(new Distribution(
                tag,
                sum.getTotalCount(),
                percent -> sum.getTotalCount() == 0 ? Double.NaN : sum.getValueAtPercentile(percent) / NS_PER_MS,
                timelines.getOrDefault(tag, new Timeline()))));
        return all;
    }
}
