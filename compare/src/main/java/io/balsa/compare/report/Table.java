package io.balsa.compare.report;

import java.util.ArrayList;
import java.util.List;

/**
 * The content of a table. {@link TextTables}, {@link HtmlTables} and {@link MarkdownTables} render it.
 *
 * <p>If the name of a column starts with {@code <}, the column is aligned left. All other columns are aligned right.
 */
public final class Table {
    /**
     * A row.
     *
     * @param cells one cell per column; fewer if there is a remark
     * @param remark text that replaces the remaining cells, or an empty string
     */
    public record Row(List<String> cells, String remark) {}

    private final String title;
    private final List<String> columns;
    private final List<Row> rows = new ArrayList<>();

    /**
     * Creates a table without rows.
     *
     * @param columns names of the columns; {@code <} at the start aligns a column left
     */
    public Table(final String title, final String... columns) {
        this.title = title;
        this.columns = List.of(columns);
    }

    /** Adds a row with a cell for each column. */
    public Table row(final String... cells) {
        if (cells.length != columns.size()) {
            throw new IllegalArgumentException(
                    "cells do not fit the columns: cells=" + cells.length + ", columns=" + columns.size());
        }
        rows.add(new Row(List.of(cells), ""));
        return this;
    }

    /** Adds a row in which a remark replaces the last cells. */
    public Table remarkRow(final String remark, final String... cells) {
        rows.add(new Row(List.of(cells), remark));
        return this;
    }

    /** Returns the title. */
    public String title() {
        return title;
    }

    /** Returns the number of columns. */
    public int columnCount() {
        return columns.size();
    }

    /**
     * Returns the name of a column.
     *
     * @param column zero-based index of the column
     */
    public String columnName(final int column) {
        final String name = columns.get(column);
        return name.startsWith("<") ? name.substring(1) : name;
    }

    /** Returns whether a column is aligned left, as columns of text are. */
    public boolean isLeftAligned(final int column) {
        return columns.get(column).startsWith("<");
    }

    /** Returns the rows. */
    public List<Row> rows() {
        return rows;
    }
}
