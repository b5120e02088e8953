package io.balsa.testkit;

import io.balsa.statemachine.CommandRejectedException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a command which throws leaves no change. Only the outcome counts, so a state machine may undo its changes.
 *
 * <p>Hashing the state before each command would be slow. So the first replica only notes that a command throws, and the next one examines it.
 */
final class ThrownCommands {
    private static final String CHANGED_SNAPSHOT = "changed the state (seen in a snapshot, because stateHash is 0)";

    private final Replicas<?, ?, ?> replicas;
    private final Set<Long> unexamined = new HashSet<>();
    /**
     * The commands after which one replica's snapshot has changed. That is no proof, because a snapshot may contain the time of day. But that
     * time cannot change from one value to the same other value on two replicas.
     */
    private final TreeMap<Long, Suspicion> suspicions = new TreeMap<>();

    /**
     * What can be seen of a state.
     *
     * @param hash 0 if the state machine has no hash
     * @param snapshotHash hash of a snapshot, which takes the place of a missing hash; 0 if none was taken
     */
    record Sight(long hash, long snapshotHash) {}

    private record Suspicion(Sight before, Sight after, Exception failure) {}

    ThrownCommands(final Replicas<?, ?, ?> replicas) {
        this.replicas = replicas;
    }

    /** Returns whether a replica must look at its state before this command. */
    boolean needsSight(final long index) {
        return unexamined.contains(index);
    }

    /**
     * Called when a command has thrown on a replica.
     *
     * @param isFirst whether no other replica has applied the command
     * @param before null if the replica has not looked
     */
    void onThrown(
            final long index,
            final Exception failure,
            final boolean isFirst,
            final @Nullable Sight before,
            final Supplier<Sight> state) {
        if (isFirst) {
            unexamined.add(index);
        }
        if (before == null || !unexamined.contains(index)) {
            return;
        }
        final Sight after = state.get();
        if (after.equals(new Sight(0, 0)) && after.equals(before)) {
            return;
        }
        final Suspicion earlier = suspicions.remove(index);
        // A hash that changes by itself is another mistake.
        if (after.equals(before) || !after.equals(state.get())) {
            unexamined.remove(index);
        } else if (after.hash != before.hash
                || (earlier != null && earlier.before.equals(before) && earlier.after.equals(after))) {
            throw fail(index, failure, after.hash != before.hash ? "changed the state" : CHANGED_SNAPSHOT);
        } else if (earlier == null && before.snapshotHash != 0 && after.snapshotHash != 0) {
            suspicions.put(index, new Suspicion(before, after, failure));
        }
    }

    /** Called before a result is blamed. The change that one replica has seen is the likelier cause. */
    void blameSuspect() {
        final Map.Entry<Long, Suspicion> first = suspicions.firstEntry();
        if (first != null) {
            throw fail(first.getKey(), first.getValue().failure, CHANGED_SNAPSHOT);
        }
    }

    /** @param deed such as "sent an event" */
    AssertionError fail(final long index, final Exception failure, final String deed) {
        final String what = failure instanceof CommandRejectedException
                ? "a rejected command has " + deed
                : "a command throws " + failure + " after it has " + deed;
        return replicas.fail(
                what + ": " + replicas.textAt(index)
                        + "\nan exception undoes nothing; check all that can fail before the first change",
                failure);
    }
}
