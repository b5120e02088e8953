package io.balsa.bench.profiling;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.flames.DiffPage;
import io.balsa.compare.flames.FlamePage;
import io.balsa.compare.flames.NoSamplesException;
import io.balsa.compare.flames.PageHead;
import io.balsa.compare.flames.Stacks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws flame graphs of nodes under load. A graph covers either the whole load, or only the times of the slowest commits. */
public final class LoadFlames {
    private static final double NS_PER_MS = 1e6;
    private static final double NS_PER_SECOND = 1e9;

    private final Environment environment;
    private final Path directory;
    private final String load;
    private final String service;
    private final @Nullable Double percentile;

    /**
     * Prepares the drawing of flame graphs for one load.
     *
     * @param directory existing directory for the pages
     * @param load description of the load
     * @param service class of the state machine; empty for the store
     * @param percentile percentile of the latency that a commit must exceed to count as slow, above 0 and below 100; {@code null} to use
     *     all samples
     */
    public LoadFlames(
            final Environment environment,
            final Path directory,
            final String load,
            final String service,
            final @Nullable Double percentile) {
        this.environment = environment;
        this.directory = directory;
        this.load = load;
        this.service = service;
        this.percentile = percentile;
    }

    /**
     * Draws the samples of a node. For the slowest commits, there are two pages. One page is their flame graph. The other page shows how
     * that graph differs from the graph of the whole load. The console gets a summary.
     *
     * @throws NoSamplesException if there are no samples
     * @throws IOException if a file cannot be read or written
     */
    public List<Path> draw(final NodeSamples node) throws IOException {
        final Stacks all = node.all();
        final String name = node.role() + "-" + node.event().word();
        final String what = node.role() + " under load";
        final String title = node.role() + ", " + node.event().word();
        final List<String> cold =
                FlameSummary.coldness(node.compilerShare(), "raise " + BenchSetting.WARMUP_LIMIT_SECONDS.key());
        if (percentile == null) {
            System.out.print(FlameSummary.of(title, all, node.event(), service, cold));
            return List.of(FlamePage.write(
                    directory.resolve(name + ".html"), all, head(what, node, cold, List.of(load)), node.event()));
        }
        final CommitTimes.Tail tail = Objects.requireNonNull(node.commits()).tail(percentile);
        final Stacks during = node.during(tail);
        final String slowest = String.format(Locale.ROOT, "commits slower than p%s", number(percentile));
        final PageHead head =
                head(what + ", " + slowest, node, cold, List.of(load, describe(tail), share(during, all)));
        System.out.print(FlameSummary.of(title + ", " + slowest, during, node.event(), service, cold));
        final String tailName = name + "-tail" + number(percentile);
        return List.of(
                FlamePage.write(directory.resolve(tailName + ".html"), during, head, node.event()),
                DiffPage.write(
                        directory.resolve(tailName + "-diff.html"),
                        head,
                        node.event(),
                        new DiffPage.Side("all", "the whole load", all),
                        new DiffPage.Side("tail", slowest, during)));
    }

    private PageHead head(
            final String title, final NodeSamples node, final List<String> warnings, final List<String> further) {
        return PageHead.of(
                title + " (node " + node.nodeId() + ")",
                environment,
                PageHead.commit(environment),
                node.event(),
                Stream.concat(warnings.stream(), further.stream()).toList());
    }

    private static String describe(final CommitTimes.Tail tail) {
        return String.format(
                Locale.ROOT,
                "p%s is %.3f ms; %,d of %,d commits are slower; they ran in %,d intervals that total %.2f s",
                number(tail.percentile()),
                tail.thresholdNs() / NS_PER_MS,
                tail.slow(),
                tail.commits(),
                tail.intervals().count(),
                tail.intervals().lengthNs() / NS_PER_SECOND);
    }

    private static String share(final Stacks during, final Stacks all) {
        return String.format(Locale.ROOT, "%.1f%% of all samples", 100.0 * during.total() / Math.max(1, all.total()));
    }

    /** Formats a percentile without unnecessary decimals, such as 99 or 99.9. */
    private static String number(final double value) {
        return value == Math.rint(value) ? String.format(Locale.ROOT, "%.0f", value) : String.valueOf(value);
    }
}
