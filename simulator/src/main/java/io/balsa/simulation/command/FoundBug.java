package io.balsa.simulation.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The run that finds a planted bug. The table with all of them is next to the patches.
 *
 * @param seed first seed of the plan that found the bug in the last search, which shows how many seeds were needed; 0 for the explorer
 * @param property property that the run violates
 */
record FoundBug(String plan, long seed, int nodes, String property) {
    /** Used instead of a plan if no run finds the bug but the explorer does. */
    static final String EXPLORER = "explorer";

    private static final int COLUMNS = 5;
    private static final String HEAD = """
        # Which run finds each bug that is planted in a node: scripts/simulate --mutations runs it again, searches where it finds
        # nothing any more, and writes this table. seeds: how many of that plan it took, from 1 on, when the bug was last searched;
        # the last of them finds it today. With --afresh all are searched: it may take fewer by now.
        # The plan "explorer" is io.balsa.consensus.explorer, which needs no seed: it tries every order, in .ci/full. It finds those that
        # are out of a run's reach.
        # To look at one: scripts/simulate --mutation BUG.
        """;

    /** Returns a row of the table. */
    String row(final String bug) {
        return String.format(Locale.ROOT, "%-42s | %-10s | %5d | %5d | %s", bug, plan, seed, nodes, property);
    }

    /** Returns the header of the table. */
    static String title() {
        return String.format(
                Locale.ROOT, "%-42s | %-10s | %5s | %5s | %s", "bug", "plan", "seeds", "nodes", "found by");
    }

    private static FoundBug parse(final Path file, final String[] columns) {
        if (columns.length != COLUMNS) {
            throw new IllegalArgumentException("not a row of planted bugs: file=" + file + ", expected columns="
                    + COLUMNS + ", found=" + String.join("|", columns));
        }
        return new FoundBug(columns[1], Long.parseLong(columns[2]), Integer.parseInt(columns[3]), columns[4]);
    }

    /** Reads a table. */
    static SortedMap<String, FoundBug> read(final Path file) throws IOException {
        final SortedMap<String, FoundBug> table = new TreeMap<>();
        if (Files.exists(file)) {
            for (final String line : Files.readAllLines(file)) {
                if (!line.startsWith("#") && !line.equals(title())) {
                    final String[] columns = line.trim().split(" *\\| *");
                    table.put(columns[0], parse(file, columns));
                }
            }
        }
        return table;
    }

    /** Writes a table. */
    static void write(final Path file, final SortedMap<String, FoundBug> table) throws IOException {
        final List<String> rows = new ArrayList<>(HEAD.lines().toList());
        rows.add(title());
        table.forEach((bug, found) -> rows.add(found.row(bug)));
        Files.write(file, rows);
    }
}
