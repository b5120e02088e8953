package io.balsa.tools;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Formats a table as text with aligned columns.
 *
 * <p>Threading: one owner.
 */
public final class TextTable {
    private static final String GAP = "  ";

    private final List<List<String>> rows = new ArrayList<>();
    private final Set<String> numbers;

    /**
     * Creates a table.
     *
     * @param headings the headings, one per column
     * @param numbers headings of the right-aligned columns
     */
    public TextTable(final List<String> headings, final Set<String> numbers) {
        rows.add(headings);
        this.numbers = numbers;
    }

    /** Adds a row, with one cell per heading. */
    public void add(final List<String> cells) {
        if (cells.size() != rows.get(0).size()) {
            throw new IllegalArgumentException("wrong number of cells: headings=" + rows.get(0) + ", cells=" + cells);
        }
        rows.add(cells);
    }

    /** Returns the lines, headings first. */
    public List<String> lines() {
        return lines(Integer.MAX_VALUE, List.of());
    }

    /**
     * Returns the lines, headings first. Omits columns until the lines fit.
     *
     * @param width maximum length of a line in characters; the lines are longer if the remaining columns are still too wide
     * @param dispensable headings of the columns that may be omitted; the first one listed is omitted first
     */
    public List<String> lines(final int width, final List<String> dispensable) {
        final int[] widths = new int[rows.get(0).size()];
        for (final List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        for (final String heading : dispensable) {
            if (lineWidth(widths) > width) {
                widths[rows.get(0).indexOf(heading)] = 0;
            }
        }
        return rows.stream().map(row -> aligned(row, widths)).toList();
    }

    private static int lineWidth(final int[] widths) {
        return Arrays.stream(widths)
                        .filter(width -> width > 0)
                        .map(width -> width + GAP.length())
                        .sum()
                - GAP.length();
    }

    /** @param widths width of each column, 0 for an omitted column */
    private String aligned(final List<String> cells, final int[] widths) {
        final StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            if (widths[i] == 0) {
                continue;
            }
            final String padding = " ".repeat(widths[i] - cells.get(i).length());
            final boolean toTheRight = numbers.contains(rows.get(0).get(i));
            line.append(i == 0 ? "" : GAP);
            line.append(toTheRight ? padding + cells.get(i) : cells.get(i) + padding);
        }
        return line.toString().stripTrailing();
    }
}
