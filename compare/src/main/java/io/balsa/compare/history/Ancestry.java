package io.balsa.compare.history;

import io.balsa.compare.platform.Git;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Records which commits are ancestors of other commits. The times of the commits do not show this: branches exist at the same time, and a
 * rebase gives many commits the same timestamp.
 */
public final class Ancestry {
    /** An ancestry without any commits. */
    public static final Ancestry UNKNOWN = new Ancestry();

    private final Map<String, List<String>> parents = new HashMap<>();
    private final Map<String, Integer> depths = new HashMap<>();

    private Ancestry() {}

    /** Reads the ancestors of the measured commits. If the repository does not have a commit, that commit stays unknown. */
    public static Ancestry of(final Git git, final List<HistoryRecord> records) {
        final String[] command = Stream.concat(
                        Stream.of("rev-list", "--topo-order", "--reverse", "--parents", "--ignore-missing"),
                        records.stream()
                                .map(HistoryRecord::commit)
                                .filter(commit -> commit.matches("[0-9a-f]+"))
                                .distinct())
                .toArray(String[]::new);
        final Ancestry ancestry = new Ancestry();
        git.ask(command).orElse("").lines().forEach(line -> ancestry.add(List.of(line.split(" ", -1))));
        return ancestry;
    }

    /** Adds a commit. The list {@code line} contains the commit first, and then its parents. The parents must have been added before. */
    private void add(final List<String> line) {
        final List<String> own = line.subList(1, line.size());
        parents.put(line.get(0), own);
        depths.put(line.get(0), 1 + own.stream().mapToInt(this::depth).max().orElse(0));
    }

    /** Returns the depth of a commit, which is larger than the depth of each of its ancestors; 0 if the commit is unknown. */
    int depth(final String commit) {
        return depths.getOrDefault(commit, 0);
    }

    /** Returns whether {@code later} is a child of {@code earlier}; also true if {@code later} is unknown. */
    boolean mayBeParent(final String earlier, final String later) {
        return parents.getOrDefault(later, List.of(earlier)).contains(earlier);
    }

    /** Returns whether {@code later} equals {@code earlier} or descends from it; also true if {@code later} is unknown. */
    boolean mayPrecede(final String earlier, final String later) {
        final Set<String> seen = new HashSet<>();
        final Deque<String> next = new ArrayDeque<>(List.of(later));
        while (!next.isEmpty()) {
            final String commit = next.remove();
            if (commit.equals(earlier)) {
                return true;
            }
            if (depth(commit) > depth(earlier) && seen.add(commit)) {
                next.addAll(parents.getOrDefault(commit, List.of()));
            }
        }
        return !parents.containsKey(later);
    }
}
