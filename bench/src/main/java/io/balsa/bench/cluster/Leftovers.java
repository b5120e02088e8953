package io.balsa.bench.cluster;

import java.util.Set;
import java.util.TreeSet;

/**
 * What stopped nodes have left in their JVMs.
 *
 * @param statics the static fields of the service that nodes have changed
 * @param threads the names of threads that pile up, without their numbers
 */
public record Leftovers(Set<String> statics, Set<String> threads) {
    /** Nothing is left. */
    public static final Leftovers NONE = new Leftovers(Set.of(), Set.of());

    /** Returns all that is left here or there. */
    public Leftovers plus(final Leftovers other) {
        final Leftovers sum = new Leftovers(new TreeSet<>(statics), new TreeSet<>(threads));
        sum.statics.addAll(other.statics);
        sum.threads.addAll(other.threads);
        return sum;
    }
}
