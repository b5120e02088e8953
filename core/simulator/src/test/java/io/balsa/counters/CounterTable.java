package io.balsa.counters;

import io.balsa.simulation.scale.GroupCosts;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The cost of requests, by scenario and counter, as stored in {@code results/counters.txt}. Each value has its own line, so the difference
 * of two commits is easy to read. Values are exact decimal numbers.
 *
 * <p>Threading: one thread.
 */
final class CounterTable {
    private static final String HEAD = """
        # What one request costs the whole cluster: see docs/measure/measuring.md.
        # Written by scripts/counters --accept, compared by every build. TransferCostsTest counts the transfers.
        """;
    private static final int GROUPS = 10_000;
    /** The end of the names of all scenarios on hosts. */
    static final String HOSTS = "/3-hosts/" + GROUPS + "-groups";

    /** The start of the names of the scenarios that the module of the range store counts. */
    static final String RANGES = "transfer/";

    private static final int DECIMALS = 4;
    private static final int SCENARIO_WIDTH = 58;
    private static final int COUNTER_WIDTH = 24;
    private static final int VALUE_WIDTH = 16;
    private static final int CHANGE_WIDTH = VALUE_WIDTH - 1;

    /** A line of the table. */
    private record Key(String scenario, String counter) {}

    private final Map<Key, BigDecimal> values = new LinkedHashMap<>();

    /** Returns the path of the file. */
    static Path file() {
        return Path.of(System.getProperty("balsa.home", "../..")).resolve(Path.of("results", "counters.txt"));
    }

    /** Reads a table. Returns an empty one if the file does not exist. */
    static CounterTable read(final Path file) throws IOException {
        final CounterTable table = new CounterTable();
        if (Files.exists(file)) {
            final List<String> lines = Files.readAllLines(file);
            for (int i = 0; i < lines.size(); i++) {
                if (!lines.get(i).startsWith("#") && !lines.get(i).isBlank()) {
                    table.parse(file, i + 1, lines.get(i).trim().split(" +"));
                }
            }
        }
        return table;
    }

    private void parse(final Path file, final int line, final String[] fields) {
        if (fields.length != 3) {
            throw new IllegalArgumentException("a line of counters does not have three words: file=" + file + ", line="
                    + line + ", found=" + fields.length + "; write the file with scripts/counters --accept");
        }
        values.put(new Key(fields[0], fields[1]), new BigDecimal(fields[2]));
    }

    void write(final Path file) throws IOException {
        Files.writeString(file, HEAD + this);
    }

    /** Adds the total counts of a scenario. */
    void put(final String scenario, final Map<String, Long> counts) {
        put(scenario, counts, Scenario.COUNTED);
    }

    /** Adds the scenarios of hosts with many groups. Those other than {@code write} have their costs per group. */
    void putHosts() {
        GroupCosts.count(GROUPS, (step, counts, count) -> put(step + HOSTS, counts, count));
    }

    private void put(final String scenario, final Map<String, Long> counts, final int count) {
        final BigDecimal requests = BigDecimal.valueOf(count);
        // Throws if the quotient is not an exact decimal number.
        counts.forEach((counter, total) -> values.put(
                new Key(scenario, counter),
                BigDecimal.valueOf(total).divide(requests).setScale(DECIMALS)));
    }

    /** Takes over the scenarios of the range store from an older table. */
    void keepRangesOf(final CounterTable older) {
        older.values.forEach((key, value) -> {
            if (key.scenario.startsWith(RANGES)) {
                values.put(key, value);
            }
        });
    }

    /** Returns the values of one scenario. */
    CounterTable of(final String scenario) {
        final CounterTable part = new CounterTable();
        values.forEach((key, value) -> {
            if (key.scenario.equals(scenario)) {
                part.values.put(key, value);
            }
        });
        return part;
    }

    /** Returns the names of all scenarios in the table. */
    Set<String> scenarios() {
        final Set<String> names = new LinkedHashSet<>();
        values.keySet().forEach(key -> names.add(key.scenario));
        return names;
    }

    /**
     * Compares this table with a newer one. Returns a line for each difference, with the old value, the new value and the change in
     * percent.
     */
    List<String> differences(final CounterTable newer) {
        final Set<Key> keys = new LinkedHashSet<>(values.keySet());
        keys.addAll(newer.values.keySet());
        final List<String> lines = new ArrayList<>();
        for (final Key key : keys) {
            final BigDecimal before = values.get(key);
            final BigDecimal after = newer.values.get(key);
            if (!Objects.equals(before, after)) {
                lines.add(name(key) + number(before) + number(after) + percent(before, after));
            }
        }
        if (!lines.isEmpty()) {
            lines.add(0, name(new Key("scenario", "counter")) + right("old") + right("new") + right("change"));
        }
        return lines;
    }

    private static String name(final Key key) {
        return String.format(
                Locale.ROOT, "%-" + SCENARIO_WIDTH + "s%-" + COUNTER_WIDTH + "s", key.scenario, key.counter);
    }

    private static String number(final @Nullable BigDecimal value) {
        return right(value == null ? "-" : value.toPlainString());
    }

    private static String right(final String text) {
        return String.format(Locale.ROOT, "%" + VALUE_WIDTH + "s", text);
    }

    private static String percent(final @Nullable BigDecimal before, final @Nullable BigDecimal after) {
        if (before == null || after == null || before.signum() == 0) {
            return "";
        }
        final double change = 100 * (after.doubleValue() / before.doubleValue() - 1);
        return String.format(Locale.ROOT, "%+" + CHANGE_WIDTH + ".2f%%", change);
    }

    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder();
        values.forEach(
                (key, value) -> text.append(name(key)).append(number(value)).append('\n'));
        return text.toString();
    }
}
