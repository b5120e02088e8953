package io.balsa.compare.flames;

import io.balsa.compare.report.HtmlTables;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import one.convert.Arguments;
import one.convert.FlameGraph;

/** Draws stacks as a flame graph with the profiler's own library. The page works without a network. */
public final class FlamePage {
    private static final String PAGE = ".html";
    /**
     * An empty line at the end of the title. The profiler's library draws its buttons over the title's last line, and would otherwise hide
     * text.
     */
    private static final String ROOM_FOR_BUTTONS = "<br>&nbsp;";

    private FlamePage() {}

    /**
     * Writes the page, and its stacks as a {@code .collapsed} file in the same directory.
     *
     * @param page file whose name ends with {@code .html}
     * @return the page
     * @throws NoSamplesException if there are no samples
     * @throws IOException if a file cannot be written
     */
    public static Path write(final Path page, final Stacks stacks, final PageHead head, final ProfileEvent event)
            throws IOException {
        checkSamples(stacks, head.title(), event);
        stacks.write(collapsed(page));
        final Arguments arguments = new Arguments();
        arguments.title = "<b>" + HtmlTables.escape(head.title()) + "</b><br><small>"
                + HtmlTables.escape(head.line() + " · " + amount(stacks, event)) + "</small>" + ROOM_FOR_BUTTONS;
        final FlameGraph graph = new FlameGraph(arguments);
        graph.parseCollapsed(stacks.reader());
        try (OutputStream out = Files.newOutputStream(page)) {
            graph.dump(out);
        }
        return page;
    }

    /**
     * Checks that a profile has samples.
     *
     * @throws NoSamplesException if the profile has no samples; the message names the profiled program
     */
    static void checkSamples(final Stacks stacks, final String what, final ProfileEvent event)
            throws NoSamplesException {
        if (stacks.weights().isEmpty()) {
            throw new NoSamplesException(what, event);
        }
    }

    /** Returns the total weight of the samples, with its unit, as text. */
    static String amount(final Stacks stacks, final ProfileEvent event) {
        return String.format(Locale.ROOT, "%,d %s", stacks.total(), event.unit());
    }

    private static Path collapsed(final Path page) {
        final String name = page.getFileName().toString();
        return page.resolveSibling(name.substring(0, name.length() - PAGE.length()) + ".collapsed");
    }
}
