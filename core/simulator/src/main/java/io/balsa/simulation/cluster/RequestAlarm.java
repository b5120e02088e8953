package io.balsa.simulation.cluster;

import io.balsa.node.SteppedAgents;
import io.balsa.simulation.SimScheduler;
import java.util.function.LongUnaryOperator;

/** Wakes a simulated node when the requests that it holds for a shared round are due. A real node limits its wait for inputs instead. */
public final class RequestAlarm {
    private RequestAlarm() {}

    /**
     * Must follow the cycles of a node that then waits for an input or a tick.
     *
     * @param simulatedNs converts a duration from the node's clock to the scheduler's
     */
    public static void set(
            final SimScheduler scheduler,
            final SteppedAgents node,
            final LongUnaryOperator simulatedNs,
            final Runnable wakeUp) {
        final long dueInNs = node.untilRequestsDueNs();
        if (dueInNs != Long.MAX_VALUE) {
            scheduler.after(simulatedNs.applyAsLong(dueInNs), () -> {
                if (node.untilRequestsDueNs() == 0) {
                    wakeUp.run();
                }
            });
        }
    }
}
