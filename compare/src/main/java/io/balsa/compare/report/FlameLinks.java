package io.balsa.compare.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the flame graphs of a run or a comparison. They are pages in the folder {@code flames}. */
public final class FlameLinks {
    /** Name of the folder. */
    public static final String FOLDER = "flames";

    private FlameLinks() {}

    /**
     * Returns the sorted paths of the pages. Each path is relative to the directory, and has slashes as separators.
     *
     * @param directory directory of a run or a comparison
     * @throws IOException if the folder cannot be read
     */
    public static List<String> in(final Path directory) throws IOException {
        final Path flames = directory.resolve(FOLDER);
        if (!Files.isDirectory(flames)) {
            return List.of();
        }
        final Set<String> names = new TreeSet<>();
        try (Stream<Path> files = Files.walk(flames)) {
            files.filter(file ->
                            file.toString().endsWith(".html") || file.toString().endsWith(".svg"))
                    .forEach(file ->
                            names.add(directory.relativize(file).toString().replace('\\', '/')));
        }
        return List.copyOf(names);
    }

    /** Returns a link to a page. The link works from a folder beside {@code flames}, such as {@code report}. */
    public static String link(final String file) {
        final String name = file.replaceFirst("-A\\.html$", ", old").replaceFirst("-B\\.html$", ", new");
        return String.format(
                Locale.ROOT, "<a href=\"../%s\">%s</a>", HtmlTables.address(file), HtmlTables.escape(name));
    }

    /** Returns a list of links as HTML, or an empty string if there are no pages. */
    public static String list(final List<String> files) {
        if (files.isEmpty()) {
            return "";
        }
        final StringBuilder html = new StringBuilder("<ul class=\"flames\">");
        files.forEach(file -> html.append("<li>").append(link(file)).append("</li>"));
        return html.append("</ul>\n").toString();
    }
}
