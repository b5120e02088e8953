package io.balsa.compare.scores;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads what JMH writes with {@code -rf csv} or {@code scsv}. Quotes are optional, because a spreadsheet drops them. */
final class JmhCsv {
    private static final Pattern HEAD = Pattern.compile("\"?Benchmark\"?([,;])\"?Mode\"?\\1");
    private static final String PARAMETER = "param: ";

    private final List<Score> scores;
    private List<String> head = List.of();
    private char separator;

    JmhCsv(final List<Score> scores) {
        this.scores = scores;
    }

    /**
     * Reads a line, and returns whether it belongs to this format.
     *
     * @throws IllegalArgumentException if the line is a damaged row
     */
    boolean accept(final String line) {
        final Matcher start = HEAD.matcher(line);
        if (start.lookingAt()) {
            separator = start.group(1).charAt(0);
            head = cells(line);
            return true;
        }
        final List<String> cells = head.isEmpty() ? List.of() : cells(line);
        if (cells.stream().filter(cell -> !cell.isEmpty()).count() < 2) {
            return false;
        }
        if (line.chars().filter(each -> each == '"').count() % 2 != 0) {
            throw new IllegalArgumentException("a quote is not closed");
        }
        final Map<String, String> row = new HashMap<>();
        final Map<String, String> parameters = new TreeMap<>();
        for (int i = 0; i < Math.min(head.size(), cells.size()); i++) {
            final String column = head.get(i).toLowerCase(Locale.ROOT);
            if (column.startsWith(PARAMETER) && !cells.get(i).isEmpty()) {
                parameters.put(head.get(i).substring(PARAMETER.length()), cells.get(i));
            }
            row.put(column.contains(" error (") ? "error" : column, cells.get(i));
        }
        final String[] name = required(row, "benchmark").split(":", 2);
        final String unit = required(row, "unit");
        if (unit.matches("\\d+|NaN")) {
            throw new IllegalArgumentException("a number with a comma needs quotes");
        }
        final String mode = required(row, "mode").toLowerCase(Locale.ROOT);
        if (!mode.matches("thrpt|avgt|sample|ss")) {
            throw new IllegalArgumentException("the mode is not thrpt, avgt, sample or ss");
        }
        if (separator == ',' && required(row, "score").matches("[1-9]\\d{0,2},\\d{3}")) {
            throw new IllegalArgumentException("the comma of the score may separate thousands or decimals");
        }
        final Score.Run run =
                new Score.Run(name[0], parameters, mode, (int) Numbers.parse(required(row, "threads")), 0, 0, "");
        scores.add(Score.of(
                run,
                name.length > 1 ? name[1] : "",
                Numbers.parse(required(row, "score")),
                Numbers.parse(row.getOrDefault("error", "")),
                unit,
                Numbers.rounding(required(row, "score"))));
        return true;
    }

    private static String required(final Map<String, String> row, final String column) {
        final String cell = row.get(column);
        if (cell == null) {
            throw new IllegalArgumentException("the column " + column + " is missing");
        }
        return cell;
    }

    private List<String> cells(final String line) {
        final List<String> cells = new ArrayList<>();
        boolean isQuoted = false;
        int from = 0;
        for (int i = 0; i <= line.length(); i++) {
            if (i == line.length() || (line.charAt(i) == separator && !isQuoted)) {
                cells.add(line.substring(from, i)
                        .strip()
                        .replaceFirst("^\"(.*)\"$", "$1")
                        .replace("\"\"", "\"")
                        .strip());
                from = i + 1;
            } else if (line.charAt(i) == '"') {
                isQuoted = !isQuoted;
            }
        }
        return cells;
    }
}
