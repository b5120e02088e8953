package io.balsa.bench.peers.system;

import java.io.IOException;

/** A system with events of its own, such as a snapshot or a catch-up. The load runs for as long as the event. */
public interface EventSystem extends PeerSystem {
    /**
     * Causes an event, and returns when it is over. The events of a scenario run in order, once on each cluster.
     *
     * @param event the name that the scenario has given to the load
     */
    void cause(String event, Nodes nodes, EventNotes notes) throws IOException, InterruptedException;
}
