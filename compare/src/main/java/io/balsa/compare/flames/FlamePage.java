package io.balsa.compare.flames;

import io.balsa.compare.report.HtmlTables;
import io.balsa.compare.report.Page;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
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
        final ByteArrayOutputStream drawn = new ByteArrayOutputStream();
        graph.dump(drawn);
        final String forPhones = Page.render(Page.resource(FlamePage.class, "flame.html"), Map.of(), List.of());
        return Files.writeString(
                page,
                drawn.toString(StandardCharsets.UTF_8)
                        .replaceFirst("</head>", Matcher.quoteReplacement(forPhones + "</head>")));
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
