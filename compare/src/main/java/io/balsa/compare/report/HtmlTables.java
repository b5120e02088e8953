package io.balsa.compare.report;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Renders tables as HTML. */
public final class HtmlTables {
    private HtmlTables() {}

    /** The links in the cells of a table. */
    public interface Links {
        /** Returns the address that a cell leads to; empty if there is none. Both indexes start at 0. */
        String at(int row, int column);
    }

    /** Renders the table without its title. */
    public static String render(final Table table) {
        return render(table, (row, column) -> "");
    }

    /** Renders the table without its title, and with links. */
    public static String render(final Table table, final Links links) {
        final StringBuilder html = new StringBuilder("<div class=\"scroll\"><table>\n<thead><tr>");
        for (int column = 0; column < table.columnCount(); column++) {
            html.append(table.isLeftAligned(column) ? "<th class=\"left\">" : "<th>")
                    .append(escape(table.columnName(column)))
                    .append("</th>");
        }
        html.append("</tr></thead>\n<tbody>\n");
        for (int row = 0; row < table.rows().size(); row++) {
            appendRow(html, table, row, links);
        }
        return html.append("</tbody></table></div>\n").toString();
    }

    private static void appendRow(final StringBuilder html, final Table table, final int number, final Links links) {
        final Table.Row row = table.rows().get(number);
        html.append("<tr>");
        for (int column = 0; column < row.cells().size(); column++) {
            final String text = escape(row.cells().get(column));
            final String address = links.at(number, column);
            html.append(table.isLeftAligned(column) ? "<td class=\"left\">" : "<td>")
                    .append(address.isEmpty() ? text : "<a href=\"" + escape(address) + "\">" + text + "</a>")
                    .append("</td>");
        }
        if (!row.remark().isEmpty()) {
            html.append("<td class=\"failed left\" colspan=\"")
                    .append(table.columnCount() - row.cells().size())
                    .append("\">")
                    .append(escape(row.remark()))
                    .append("</td>");
        }
        html.append("</tr>\n");
    }

    /** Returns the address of a file, given its relative path with slashes. */
    public static String address(final String path) {
        return URLEncoder.encode(path, StandardCharsets.UTF_8)
                .replace("%2F", "/")
                .replace("+", "%20");
    }

    /** Escapes text for use between tags and in quoted attributes. */
    public static String escape(final String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
