package io.balsa.node;

import io.balsa.statemachine.StateMachine;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Remembers the state machines that nodes of this process use or have used. A node applies its whole log to its state machine. If a second
 * node or a restarted node reused the state machine, commands would be applied twice.
 *
 * <p>Threading: any thread.
 */
final class UsedStateMachines {
    private static final List<WeakReference<StateMachine>> USED = new ArrayList<>();

    private UsedStateMachines() {}

    /**
     * Starts a node with a state machine.
     *
     * @param launch starts the node; if that fails, the state machine does not count as used
     * @throws IllegalArgumentException if a node has or had this state machine
     */
    static RaftNode add(final StateMachine machine, final Supplier<RaftNode> launch) {
        add(machine);
        boolean done = false;
        try {
            final RaftNode node = launch.get();
            done = true;
            return node;
        } finally {
            if (!done) {
                remove(machine);
            }
        }
    }

    private static synchronized void add(final StateMachine machine) {
        USED.removeIf(used -> used.get() == null);
        if (USED.stream().anyMatch(used -> used.get() == machine)) {
            throw new IllegalArgumentException("this state machine already belongs to a node: class="
                    + machine.getClass().getName() + "; create a new one for each node, and after each restart");
        }
        USED.add(new WeakReference<>(machine));
    }

    private static synchronized void remove(final StateMachine machine) {
        USED.removeIf(used -> used.get() == machine);
    }
}
