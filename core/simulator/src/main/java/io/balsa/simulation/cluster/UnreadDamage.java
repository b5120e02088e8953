package io.balsa.simulation.cluster;

import io.balsa.simulation.fault.DamagedFile;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Damage that existed when a node started and that the node cannot know. The node reads the newest snapshot completely. Of older ones, it
 * reads only head and end until it needs them.
 *
 * <p>Threading: one thread.
 */
final class UnreadDamage {
    private final Set<String> problems = new HashSet<>();

    /**
     * A node has started.
     *
     * @param damaged known damage of its disk before the start, or null
     */
    void onStarted(final @Nullable DamagedFile damaged, final OfflineDirectory directory) {
        if (damaged != null) {
            directory.problemsInOlderSnapshots().stream()
                    .filter(damaged::isNamedBy)
                    .forEach(problems::add);
        }
    }

    /** Returns the problems in a directory that have no known cause. */
    List<String> problemsBeside(final OfflineDirectory directory) {
        return directory.problems().stream()
                .filter(problem -> !problems.contains(problem))
                .toList();
    }
}
