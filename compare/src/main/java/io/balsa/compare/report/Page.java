package io.balsa.compare.report;

import io.balsa.compare.result.Json;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Creates HTML pages that contain their styles, scripts and data. Their content security policy forbids network access. */
public final class Page {
    private static final String CHART_LIBRARY = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

    private Page() {}

    /**
     * Fills a template. In addition to {@code parts}, the template may use {@code library.css}, {@code page.css}, {@code page.js},
     * {@code library.js}, {@code charts.js} and {@code data}.
     *
     * @param parts HTML fragments by name
     * @param charts charts; each is drawn into the element whose {@code data-group} is its group
     * @throws IOException if a resource is missing
     */
    public static String render(final String template, final Map<String, String> parts, final List<Chart> charts)
            throws IOException {
        final Map<String, String> all = new HashMap<>(parts);
        all.put("library.css", resource(Page.class, CHART_LIBRARY + "uPlot.min.css"));
        all.put("page.css", resource(Page.class, "page.css"));
        all.put("page.js", resource(Page.class, "page.js"));
        all.put("data", Json.embed(charts));
        all.put("library.js", resource(Page.class, CHART_LIBRARY + "uPlot.iife.min.js"));
        all.put("charts.js", resource(Page.class, "charts.js"));
        return fill(template, all);
    }

    /**
     * Returns one line about the quality of a run, which opens to show its reasons. The figures then stay on the first screen.
     *
     * @param look {@code valid}, {@code busy} or {@code invalid}
     */
    public static String notice(final String look, final String line, final List<String> reasons) {
        return reasons.stream()
                .map(reason -> "<li>" + HtmlTables.escape(reason) + "</li>")
                .collect(Collectors.joining(
                        "",
                        "<details class=\"notice " + look + "\"><summary>" + HtmlTables.escape(line)
                                + "</summary>\n<ul>",
                        "</ul></details>\n"));
    }

    /**
     * Reads a text resource from the class path.
     *
     * @param owner class in the same package as the resource
     * @throws IOException if the resource is missing
     */
    public static String resource(final Class<?> owner, final String name) throws IOException {
        try (InputStream stream = owner.getResourceAsStream(name)) {
            if (stream == null) {
                throw new FileNotFoundException("missing from the class path: resource=" + name);
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Replaces each {@code {{name}}} in the template. Such names within the inserted text are not replaced. */
    static String fill(final String template, final Map<String, String> parts) {
        final StringBuilder page = new StringBuilder();
        int from = 0;
        while (true) {
            final int open = template.indexOf("{{", from);
            if (open < 0) {
                return page.append(template, from, template.length()).toString();
            }
            final int close = template.indexOf("}}", open);
            final String name = template.substring(open + 2, close);
            final String part = parts.get(name);
            if (part == null) {
                throw new IllegalStateException("the page template uses an unknown part: name=" + name);
            }
            page.append(template, from, open).append(part);
            from = close + 2;
        }
    }
}
