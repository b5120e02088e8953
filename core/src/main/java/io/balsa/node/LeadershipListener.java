package io.balsa.node;

/**
 * A listener that is notified when this node becomes leader or may no longer be leader. Use it for work that only one process of the
 * cluster may do, such as a scheduler or a writer to another system.
 *
 * <p>Guarantees:
 * <ul>
 * <li>When {@link #onLeading} is called, the state machine of this node has applied everything that was committed in earlier terms.
 * <li>{@link #onFollowing} returns before {@link #onLeading} is called on another node. The node calls {@code onFollowing} as soon as it
 * may lose its leadership. It decides this from the time of its last contact with a majority, and does not wait to hear of the next leader.
 * <li>Each later call of {@link #onLeading} on another node has a higher term.
 * </ul>
 *
 * <p>Limits:
 * <ul>
 * <li>The process may be paused, by a garbage collection or because the machine sleeps. Another node then becomes leader, and threads of
 * this process continue for a short time when it wakes up. The same happens if a method of the state machine or of a listener takes longer
 * than about an election timeout. It also happens if the node waits that long for its disk, or if the speeds of two clocks differ by more than 1 %.
 * <li>Messages to other systems that were sent before {@link #onFollowing} may arrive later.
 * <li>The guarantees need the same {@link NodeSetting#TICK_MS} and {@link NodeSetting#ELECTION_TICKS} on all members. Otherwise another leader
 * may be elected too early.
 * <li>While a connected member runs the first release, or has {@link NodeSetting#PEER_VERSION} below 3, no node is notified that it is leader.
 * </ul>
 *
 * <p>So if only one node may do an operation, send the term with that operation. The term is a fencing token: the other system stores the
 * highest term so far and rejects lower ones. The state machine can do the same for commands to this cluster, if the command contains the
 * term. The term of the log entry is not suitable, because the next leader may have written the command to the log.
 *
 * <p>Threading: called by the duty cycle of the node, which also replicates. So return immediately, and do longer work on another thread.
 * That thread can check a volatile field that {@link #onFollowing} clears. {@link RaftNode#submit} may be called and does not block here.
 * Errors: an exception is logged, and the node continues.
 */
public interface LeadershipListener {
    /**
     * Called when this node is leader. Called again with the same term if the node had lost contact with a majority but no other node was
     * elected.
     *
     * @param term term of the leadership, at least 1
     */
    void onLeading(long term);

    /** Called when this node is no longer leader, or cannot be sure. Never called before the first {@link #onLeading}. */
    void onFollowing();
}
