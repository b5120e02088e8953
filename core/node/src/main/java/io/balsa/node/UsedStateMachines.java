package io.balsa.node;

import io.balsa.statemachine.StateMachine;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Remembers the state machines that nodes of this process use or have used. A node applies its whole log to its state machine. If a second
 * node or a restarted node reused the state machine, commands would be applied twice.
 *
 * <p>Threading: any thread.
 */
final class UsedStateMachines {
    /** Refers to a state machine by its identity, without keeping it in memory. */
    private static final class Used extends WeakReference<StateMachine> {
        private final int hash;

        Used(final StateMachine machine) {
            super(machine, COLLECTED);
            hash = System.identityHashCode(machine);
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(final Object other) {
            return other == this || (other instanceof Used used && get() != null && get() == used.get());
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    private static final ReferenceQueue<StateMachine> COLLECTED = new ReferenceQueue<>();
    private static final Set<Used> USED = new HashSet<>();

    private UsedStateMachines() {}

    /**
     * Starts a node with a state machine.
     *
     * @param launch starts the node; if that fails, the state machine does not count as used
     * @throws IllegalArgumentException if a node has or had this state machine
     */
    static <T> T add(final StateMachine machine, final Supplier<T> launch) {
        add(machine);
        boolean done = false;
        try {
            final T node = launch.get();
            done = true;
            return node;
        } finally {
            if (!done) {
                remove(machine);
            }
        }
    }

    /** Returns the state machine, which now counts as used. */
    static synchronized StateMachine add(final StateMachine machine) {
        for (Object gone = COLLECTED.poll(); gone != null; gone = COLLECTED.poll()) {
            USED.remove(gone);
        }
        if (!USED.add(new Used(machine))) {
            throw new IllegalArgumentException("this state machine already belongs to a node: class="
                    + machine.getClass().getName() + "; create a new one for each node, and after each restart");
        }
        return machine;
    }

    private static synchronized void remove(final StateMachine machine) {
        USED.remove(new Used(machine));
    }
}
