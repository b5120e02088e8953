package io.balsa.node.status;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counters for the node as a whole. The parts of the node have their own counters.
 *
 * <p>Threading: only the consensus duty cycle writes them, and any thread may read them.
 */
public final class NodeCounters {
    private final int nodeId;
    private final AtomicLong roleChanges = new AtomicLong();
    private final AtomicLong termsLed = new AtomicLong();
    private final AtomicLong differentStates = new AtomicLong();
    private final AtomicLong comparedIndex = new AtomicLong();

    public NodeCounters(final int nodeId) {
        this.nodeId = nodeId;
    }

    /** Returns the id of the node. */
    public int nodeId() {
        return nodeId;
    }

    /** Returns the number of changes of role, term or known leader. */
    public long roleChanges() {
        return roleChanges.getAcquire();
    }

    /** Returns how often this node has become leader since it started. */
    public long termsLed() {
        return termsLed.getAcquire();
    }

    /** Returns the number of members whose state differs from that of this node, although both have applied the same entries. */
    public long differentStates() {
        return differentStates.getAcquire();
    }

    /** Returns the log index at which this node last compared its state with another member's state, 0 for none. */
    public long comparedIndex() {
        return comparedIndex.getAcquire();
    }

    public void onStatesCompared(final int different, final long index) {
        differentStates.setRelease(different);
        comparedIndex.setRelease(index);
    }

    public void onRoleChange(final boolean leading) {
        increment(roleChanges);
        if (leading) {
            increment(termsLed);
        }
    }

    /** Adds 1 to a counter. With a single writer, no atomic addition is necessary. The release store lets readers see the new value. */
    private static void increment(final AtomicLong counter) {
        counter.setRelease(counter.getPlain() + 1);
    }
}
