package io.balsa.compare.report;

import java.util.List;
import java.util.stream.IntStream;

/** Renders tables as aligned text. */
public final class TextTables {
    private static final int WIDTH = 118;
    private static final String GAP = "  ";

    private TextTables() {}

    /** Renders a table for the terminal. The system property {@code versus.columns} sets the maximum width; by default, there is no limit. */
    public static String render(final Table table) {
        return render(table, terminalWidth());
    }

    /**
     * Renders the title, the column names and the rows. Columns that do not fit go into a second table below, which repeats the names of
     * the rows.
     *
     * @param width maximum number of characters in a line; a line with a very long cell can be longer
     */
    public static String render(final Table table, final int width) {
        final int[] widths = widths(table);
        final int nameCount = nameCount(table);
        final StringBuilder text =
                new StringBuilder(wrapped("", List.of(table.title().split(" ", -1)), width));
        int from = nameCount;
        do {
            int until = Math.min(from + 1, widths.length);
            while (until < widths.length && length(widths, 0, nameCount) + length(widths, from, until + 1) <= width) {
                until++;
            }
            text.append(from == nameCount ? "" : "\n");
            appendPart(text, table, widths, from, until);
            from = until;
        } while (from < widths.length);
        return text.toString();
    }

    private static int terminalWidth() {
        return Integer.getInteger("versus.columns", Integer.MAX_VALUE);
    }

    /** Returns the number of columns that identify a row: the first column, and the text columns that directly follow it. */
    private static int nameCount(final Table table) {
        int count = Math.min(1, table.columnCount());
        while (count < table.columnCount() && table.isLeftAligned(count)) {
            count++;
        }
        return count;
    }

    private static int length(final int[] widths, final int from, final int until) {
        return IntStream.range(from, until)
                .map(column -> GAP.length() + widths[column])
                .sum();
    }

    /** Appends one part of a wide table: the names of the rows, and a range of the other columns. */
    private static void appendPart(
            final StringBuilder text, final Table table, final int[] widths, final int from, final int until) {
        final int nameCount = nameCount(table);
        final int[] columns = IntStream.concat(IntStream.range(0, nameCount), IntStream.range(from, until))
                .toArray();
        for (final int column : columns) {
            appendCell(text, table, column, table.columnName(column), widths[column]);
        }
        endLine(text);
        for (final Table.Row row : table.rows()) {
            final List<String> cells = row.cells();
            if (from > nameCount && cells.size() < from) {
                // Skip a row that has only a remark in place of these cells. An earlier part of the table shows the
                // remark.
                continue;
            }
            for (final int column : columns) {
                if (column < cells.size()) {
                    appendCell(text, table, column, cells.get(column), widths[column]);
                }
            }
            if (cells.size() < until || until == widths.length) {
                text.append(GAP).append(row.remark());
            }
            endLine(text);
        }
    }

    private static int[] widths(final Table table) {
        final int[] widths = new int[table.columnCount()];
        for (int column = 0; column < widths.length; column++) {
            widths[column] = table.columnName(column).length();
            for (final Table.Row row : table.rows()) {
                if (column < row.cells().size()) {
                    widths[column] =
                            Math.max(widths[column], row.cells().get(column).length());
                }
            }
        }
        return widths;
    }

    private static void appendCell(
            final StringBuilder text, final Table table, final int column, final String cell, final int width) {
        final String padding = " ".repeat(width - cell.length());
        text.append(GAP);
        if (table.isLeftAligned(column)) {
            text.append(cell).append(padding);
        } else {
            text.append(padding).append(cell);
        }
    }

    private static void endLine(final StringBuilder text) {
        while (text.charAt(text.length() - 1) == ' ') {
            text.setLength(text.length() - 1);
        }
        text.append('\n');
    }

    /** Writes a heading, followed by words. If the words do not fit into one line, they continue in the next line, below the first word. */
    public static String wrapped(final String head, final List<String> words) {
        return wrapped(head, words, Math.min(WIDTH, terminalWidth()));
    }

    /** Writes a heading and words into lines of the given width. */
    public static String wrapped(final String head, final List<String> words, final int width) {
        final StringBuilder text = new StringBuilder(head);
        int column = head.length();
        for (final String word : words) {
            if (column > head.length() && column + 1 + word.length() > width) {
                text.append('\n').append(" ".repeat(head.length()));
                column = head.length();
            }
            if (column > head.length()) {
                text.append(' ');
                column++;
            }
            text.append(word);
            column += word.length();
        }
        return text.append('\n').toString();
    }
}
