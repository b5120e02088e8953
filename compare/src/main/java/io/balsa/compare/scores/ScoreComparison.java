package io.balsa.compare.scores;

import io.balsa.compare.report.Table;
import io.balsa.compare.report.TextTables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows two files of scores side by side. There is no verdict, because the files were measured one after the other. The speed of the machine may
 * have changed in between.
 */
public final class ScoreComparison {
    /** Matches the package at the start of a key. */
    private static final Pattern PACKAGE = Pattern.compile("^(?:[^.{ ]+\\.)*(?=[^.{ ]+\\.[^.{ ]+[{ ])");

    private final List<Pair> pairs;
    private final List<String> others;

    private ScoreComparison(final List<Pair> pairs, final List<String> others) {
        this.pairs = pairs;
        this.others = others;
    }

    private record Pair(String key, Score then, Score now) {}

    /**
     * Reads two files that JMH wrote with {@code -rf json}.
     *
     * @throws IOException if a file contains no scores, or if the files have no benchmark in common
     */
    public static ScoreComparison read(final Path then, final Path now) throws IOException {
        final Map<String, Score> earlier = Score.read(then);
        final Map<String, Score> later = Score.read(now);
        final List<Pair> pairs = new ArrayList<>();
        final Set<String> others = new LinkedHashSet<>(earlier.keySet());
        others.addAll(later.keySet());
        later.forEach((key, score) -> {
            final Score before = earlier.get(key);
            if (before != null && before.unit().equals(score.unit())) {
                pairs.add(new Pair(key, before, score));
                others.remove(key);
            }
        });
        if (pairs.isEmpty()) {
            throw new IOException("no benchmark is in both files with the same parameters, mode and unit: first=" + then
                    + ", second=" + now);
        }
        return new ScoreComparison(pairs, List.copyOf(others));
    }

    /** Renders a table, and explains how reliable it is. */
    public String render() {
        final Table table = new Table("JMH scores", "<benchmark", "old", "new", "change", "<JMH's intervals");
        for (final Pair pair : pairs) {
            table.row(
                    nameOf(pair.key()),
                    text(pair.then()),
                    text(pair.now()),
                    change(pair.then(), pair.now()),
                    word(pair.then(), pair.now()));
        }
        final StringBuilder text = new StringBuilder(TextTables.render(table));
        if (!others.isEmpty()) {
            text.append("\nNot compared (missing in one file, or measured in different units): ")
                    .append(others.stream().map(this::nameOf).collect(Collectors.joining(", ")));
        }
        final List<String> jdks = pairs.stream()
                .flatMap(pair -> Stream.of(pair.then().jdk(), pair.now().jdk()))
                .distinct()
                .toList();
        if (jdks.size() > 1) {
            text.append("\nThe JDKs differ: ").append(String.join(", ", jdks));
        }
        if (pairs.stream()
                .anyMatch(pair -> pair.then().forks() < 2 || pair.now().forks() < 2)) {
            text.append("\n"
                    + "Some scores come from a single JVM. The same code can differ by 10% from one JVM to the"
                    + " next.");
        }
        return text.append("\n"
                        + "This is not a verdict. The files were measured one after the other. A change in the"
                        + " machine's speed between the two runs can outweigh a change in the code.")
                .append("\nFor a verdict, compare the builds: java -jar versus.jar OLD.jar NEW.jar\n")
                .toString();
    }

    /** Returns the key without its package, unless another benchmark has the same name in another package. */
    private String nameOf(final String key) {
        final String name = PACKAGE.matcher(key).replaceFirst("");
        return Stream.concat(pairs.stream().map(Pair::key), others.stream())
                                .filter(other ->
                                        PACKAGE.matcher(other).replaceFirst("").equals(name))
                                .count()
                        > 1
                ? key
                : name;
    }

    private static String text(final Score score) {
        return String.format(Locale.ROOT, "%.4g %s", score.value(), score.unit());
    }

    private static String change(final Score then, final Score now) {
        return String.format(Locale.ROOT, "%+.1f%%", 100 * (now.value() / then.value() - 1));
    }

    private static String word(final Score then, final Score now) {
        if (!now.isApartFrom(then)) {
            return then.low() == null || now.low() == null ? "unknown" : "overlap";
        }
        return (now.value() > then.value()) == now.isTime() ? "apart: slower" : "apart: faster";
    }
}
