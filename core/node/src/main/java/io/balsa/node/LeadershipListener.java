package io.balsa.node;

/**
 * A listener that is notified when this node becomes leader, and when the node may have lost its leadership. Use it for work that only one
 * process of the cluster may do, such as a scheduler or a writer to another system.
 *
 * <p>Guarantees:
 * <ul>
 *   <li>When {@link #onLeading} is called, the state machine of this node has applied everything that was committed in earlier terms.
 *   <li>{@link #onFollowing} returns before {@link #onLeading} is called on another node. The node calls {@code onFollowing} as soon as it
 *       is at risk of losing its leadership. The node decides this from the time of its last contact with a majority. It does not wait
 *       until it hears of a new leader.
 *   <li>Each later call of {@link #onLeading} on another node has a higher term.
 * </ul>
 *
 * <p>Limits:
 * <ul>
 *   <li>The process may be paused, by a garbage collection or because the machine sleeps. Another node then becomes leader. When this
 *       process wakes up, its threads continue the leader's work for a short time. Two nodes can also do the leader's work at the same time
 *       if the state machine, a listener or the disk blocks the node for longer than about an election timeout. The same can happen if the
 *       clock speeds of two machines differ by more than 1 %.
 *   <li>A message that was sent to another system before {@link #onFollowing} may arrive after that call.
 *   <li>The guarantees need the same {@link NodeSetting#TICK_MS} and {@link NodeSetting#ELECTION_TICKS} on all members. Otherwise another leader
 *       may be elected too early.
 * </ul>
 *
 * <p>So if an operation must never be done by two nodes, send the term with that operation. The term is a fencing token: the other system
 * stores the highest term so far and rejects lower ones. The state machine can do the same for commands to this cluster, if the command
 * contains the term. Do not use the term of the log entry for this: the next leader may have written the old leader's command to the log.
 *
 * <p>Threading: called by the duty cycle of the node, which also replicates the log. So return immediately, and do longer work on another
 * thread. That thread can check a volatile field that {@link #onFollowing} clears. {@link RaftNode#submit} may be called and does not block
 * here. With the setting {@code apply.thread}, the state machine may run at the same time.
 * Errors: an exception is logged, and the node continues.
 */
public interface LeadershipListener {
    /**
     * Called when this node becomes leader. May be called again with the same term, if the node regains contact with a majority before
     * another node is elected.
     *
     * @param term term of the leadership, at least 1
     */
    void onLeading(long term);

    /** Called when this node is no longer leader, or cannot be sure that it still is. Never called before the first {@link #onLeading}. */
    void onFollowing();
}
