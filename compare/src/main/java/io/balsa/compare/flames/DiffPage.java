package io.balsa.compare.flames;

import io.balsa.compare.report.HtmlTables;
import io.balsa.compare.report.Page;
import io.balsa.compare.report.Table;
import io.balsa.compare.result.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Draws the difference of two profiles as one flame graph. A frame is red if it has a larger share of the samples in profile B than in
 * profile A. It is blue if it has a smaller share in B.
 *
 * <p>The width of a frame is the mean of both shares, so a frame is visible even if it occurs in only one profile.
 */
public final class DiffPage {
    private static final int MOST_CHANGES = 15;
    private static final double PERCENT = 100;

    private DiffPage() {}

    /**
     * One of the two profiles.
     *
     * @param word stands beside each of its figures
     * @param name says once what the word means
     */
    public record Side(String word, String name, Stacks stacks) {}

    /**
     * Writes the page about two builds.
     *
     * @param nameA display name of the old build
     * @param nameB display name of the new build
     * @return the page
     * @throws NoSamplesException if there are no samples
     * @throws IOException if the file cannot be written
     */
    public static Path write(
            final Path page,
            final PageHead head,
            final ProfileEvent event,
            final String nameA,
            final Stacks stacksA,
            final String nameB,
            final Stacks stacksB)
            throws IOException {
        return write(page, head, event, new Side("old", nameA, stacksA), new Side("new", nameB, stacksB));
    }

    /**
     * Writes the page about any two profiles.
     *
     * @return the page
     * @throws NoSamplesException if there are no samples
     * @throws IOException if the file cannot be written
     */
    public static Path write(final Path page, final PageHead head, final ProfileEvent event, final Side a, final Side b)
            throws IOException {
        for (final Side side : List.of(a, b)) {
            FlamePage.checkSamples(side.stacks(), head.title() + ", " + side.word() + ", " + side.name(), event);
        }
        final StackDiff diff = StackDiff.of(a.stacks(), b.stacks());
        final Map<String, String> parts = Map.of(
                "title", HtmlTables.escape(head.title()),
                "facts", HtmlTables.escape(head.line()),
                "wordA", HtmlTables.escape(a.word()),
                "wordB", HtmlTables.escape(b.word()),
                "a", HtmlTables.escape(a.name() + ", " + FlamePage.amount(a.stacks(), event)),
                "b", HtmlTables.escape(b.name() + ", " + FlamePage.amount(b.stacks(), event)),
                "changes", changes(diff.changes(MOST_CHANGES), a.word(), b.word()),
                "stacks", Json.embed(diff.visible()),
                "diff.css", Page.resource(DiffPage.class, "diff.css"),
                "diff.js", Page.resource(DiffPage.class, "diff.js"));
        return Files.writeString(page, Page.render(Page.resource(DiffPage.class, "diff.html"), parts, List.of()));
    }

    private static String changes(final List<StackDiff.Change> changes, final String a, final String b) {
        if (changes.isEmpty()) {
            return "<p class=\"empty\">Every method has about the same share of the samples in both profiles,"
                    + " not counting its callees.</p>";
        }
        final Table table = new Table("", "<method itself", a, b, b + " - " + a);
        for (final StackDiff.Change change : changes) {
            table.row(
                    change.name(),
                    percent("%.2f%%", change.selfA()),
                    percent("%.2f%%", change.selfB()),
                    percent("%+.2f", change.more()));
        }
        return HtmlTables.render(table);
    }

    private static String percent(final String format, final double share) {
        return String.format(Locale.ROOT, format, PERCENT * share);
    }
}
