package io.balsa.client;

import io.balsa.link.Settings;
import java.time.Duration;

/**
 * Defines how fresh the answer to a query must be, and how a node ensures that. The caller chooses this for each query.
 *
 * <table>
 *   <caption>Ways to read</caption>
 *   <tr><th>mode</th><th>the answer contains</th><th>cost</th><th>depends on</th></tr>
 *   <tr><td>{@link #LINEARIZABLE}</td><td>every command answered before the query was sent</td>
 *       <td>a round of messages between the members, shared by all waiting queries</td><td>a majority of the members</td></tr>
 *   <tr><td>{@link #LEASE}</td><td>same as for LINEARIZABLE</td><td>none on the leader while its lease is valid</td>
 *       <td>a majority of the members, and their clocks</td></tr>
 *   <tr><td>{@link #localWithin}</td><td>every command that was answered more than a given time ago</td>
 *       <td>a round of messages from time to time</td><td>contact with a majority within the given time</td></tr>
 *   <tr><td>{@link #LOCAL}</td><td>what the node has applied</td><td>none</td><td>the node, once it has caught up after its start</td></tr>
 * </table>
 *
 * <p>Threading: immutable.
 */
public final class ReadMode {
    /** In the protocol, this value of the maximum age means "no limit". */
    public static final long ANY_AGE = Long.MAX_VALUE;

    /** Linearizable, and independent of all clocks. This is the default. */
    public static final ReadMode LINEARIZABLE = new ReadMode(-2);

    /**
     * Linearizable as long as the clocks of the members run at the right speed. The leader answers without asking the
     * other members. This is safe because a member grants no vote for some time after each message from the leader.
     * This time is the lease. If the node is not the leader or has no valid lease, the query is answered like a
     * {@link #LINEARIZABLE} one.
     *
     * <p>The speeds of the monotonic clocks must differ by less than 1 %. The clocks must keep running while a process is paused. If a
     * virtual machine is suspended or moved, its clock may stop. The answer may then be stale. {@code tick.ms} and {@code election.ticks}
     * must be equal on all nodes.
     */
    public static final ReadMode LEASE = new ReadMode(-1);

    /**
     * The node answers at once with what it has applied, even if there is no leader. There is no limit for the age of the answer. But a node
     * never returns an older state than before: after its start, it must first catch up with a leader. If there is no leader until then,
     * the result is {@link ResponseStatus#TOO_OLD}.
     */
    public static final ReadMode LOCAL = new ReadMode(ANY_AGE);

    private final long maxAgeNs;

    private ReadMode(final long maxAgeNs) {
        this.maxAgeNs = maxAgeNs;
    }

    /**
     * Like {@link #LOCAL}, but with a limit for the age of the state. The state is at most {@code maxAge} old when the
     * node executes the query. That is, the state contains every command that was answered more than {@code maxAge}
     * earlier. If the node cannot guarantee this limit, it asks the leader first. If the node cannot reach the leader,
     * the client sends the query directly to the leader. If there is no leader, the result is
     * {@link ResponseStatus#TOO_OLD}.
     *
     * @param maxAge maximum age, from 1 ms to 1 day, rounded down to milliseconds; create the mode once and reuse it
     * @throws IllegalArgumentException if {@code maxAge} is out of range
     */
    public static ReadMode localWithin(final Duration maxAge) {
        return new ReadMode(Settings.nanosOfMillis("maxAgeMs", maxAge.toMillis()));
    }

    /** Returns whether the node that gets the query may answer from its own state, so that no leader is needed. */
    public boolean isLocal() {
        return maxAgeNs >= 0;
    }

    /** Returns the maximum age of the state in nanoseconds, as in the protocol. Negative if the mode is not local. */
    long maxAgeNs() {
        return maxAgeNs;
    }

    @Override
    public String toString() {
        if (this == LINEARIZABLE) {
            return "linearizable";
        }
        if (this == LEASE) {
            return "lease";
        }
        return this == LOCAL
                ? "local"
                : "local within " + Duration.ofNanos(maxAgeNs).toMillis() + " ms";
    }
}
