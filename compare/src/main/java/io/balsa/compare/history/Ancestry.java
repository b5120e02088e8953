package io.balsa.compare.history;

import io.balsa.compare.history.HistoryRecord.Against;
import io.balsa.compare.history.HistoryRecord.Lineage;
import io.balsa.compare.platform.Git;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Knows which commits are ancestors of other commits, from the repository and from the lines of the history. The times of the commits do not
 * show this: branches exist at the same time, a rebase gives many commits the same timestamp, and clocks can be wrong.
 */
public final class Ancestry {
    /** The ancestry of a repository that has none of the commits. */
    public static final Ancestry UNKNOWN = new Ancestry();

    private static final Place NOWHERE = new Place("", 0);

    private final Map<String, List<String>> parents = new HashMap<>();

    /** Further ancestors that the lines name. */
    private final Map<String, List<String>> others = new HashMap<>();

    private final Map<String, Place> places = new HashMap<>();

    /**
     * Where a commit is sorted.
     *
     * @param time the latest time of this commit and its measured ancestors
     * @param depth larger than that of each ancestor
     */
    private record Place(String time, int depth) {
        Place after(final Place ancestor) {
            return new Place(
                    time.compareTo(ancestor.time) < 0 ? ancestor.time : time, Math.max(depth, ancestor.depth + 1));
        }
    }

    private Ancestry() {}

    /** Reads what a repository knows about the ancestors of the measured commits. */
    public static Ancestry of(final Git git, final List<HistoryRecord> records) {
        final String[] command = Stream.concat(
                        Stream.of("rev-list", "--parents", "--ignore-missing"),
                        records.stream()
                                .map(HistoryRecord::commit)
                                .filter(commit -> commit.matches("[0-9a-f]+"))
                                .distinct())
                .toArray(String[]::new);
        final Ancestry ancestry = new Ancestry();
        git.ask(command)
                .orElse("")
                .lines()
                .map(line -> List.of(line.split(" ", -1)))
                .forEach(line -> ancestry.parents.put(line.get(0), line.subList(1, line.size())));
        return ancestry;
    }

    /** Returns this ancestry together with what the lines say. */
    Ancestry with(final List<HistoryRecord> records) {
        final Map<String, String> times = new HashMap<>();
        records.forEach(
                record -> times.merge(record.commit(), record.orderedBy(), BinaryOperator.minBy(String::compareTo)));
        final Ancestry whole = new Ancestry();
        whole.parents.putAll(parents);
        for (final HistoryRecord record : records) {
            final List<String> named = whole.others.computeIfAbsent(record.commit(), none -> new ArrayList<>());
            final Lineage lineage = record.lineage();
            final Against against = record.against();
            if (lineage != null) {
                whole.parents.put(record.commit(), lineage.parents());
                named.addAll(lineage.ancestors());
            } else if (against != null
                    && !parents.keySet().containsAll(List.of(against.commit(), record.commit()))
                    && times.getOrDefault(against.commit(), "").compareTo(record.orderedBy()) <= 0) {
                // An old line only shows which build the user has called the old one.
                named.add(against.commit());
            }
        }
        whole.place(records.stream().map(HistoryRecord::commit).toList(), times);
        return whole;
    }

    /** Places each commit after its ancestors. A recursion would be too deep for a large repository. */
    private void place(final List<String> commits, final Map<String, String> times) {
        final Deque<String> path = new ArrayDeque<>(commits);
        final Set<String> entered = new HashSet<>();
        while (!path.isEmpty()) {
            final String commit = path.element();
            if (entered.add(commit)) {
                before(commit).filter(other -> !entered.contains(other)).forEach(path::push);
            } else {
                places.putIfAbsent(
                        path.pop(),
                        before(commit)
                                .map(this::placeOf)
                                .reduce(new Place(times.getOrDefault(commit, ""), 1), Place::after));
            }
        }
    }

    private Stream<String> before(final String commit) {
        return Stream.of(parents, others).flatMap(known -> known.getOrDefault(commit, List.of()).stream());
    }

    private Place placeOf(final String commit) {
        return places.getOrDefault(commit, NOWHERE);
    }

    /** Returns an order in which each commit follows its ancestors. Times decide the rest. */
    Comparator<HistoryRecord> order() {
        return Comparator.comparing(
                        (HistoryRecord record) -> placeOf(record.commit()),
                        Comparator.comparing(Place::time).thenComparingInt(Place::depth))
                .thenComparing(HistoryRecord::measuredAt);
    }

    /** Returns whether {@code later} is known to be a child of {@code earlier}. */
    boolean isParent(final String earlier, final String later) {
        return parents.getOrDefault(later, List.of()).contains(earlier);
    }

    /** Returns whether {@code later} equals {@code earlier}, or is known to descend from it. */
    boolean precedes(final String earlier, final String later) {
        final Set<String> seen = new HashSet<>();
        final Deque<String> next = new ArrayDeque<>(List.of(later));
        while (!next.isEmpty()) {
            final String commit = next.remove();
            if (commit.equals(earlier)) {
                return true;
            }
            if (placeOf(commit).depth() > placeOf(earlier).depth() && seen.add(commit)) {
                before(commit).forEach(next::add);
            }
        }
        return false;
    }
}
