package io.balsa.node.status;

/**
 * Counters for the node as a whole. The parts of the node have their own counters.
 *
 * <p>Threading: only the consensus duty cycle writes them, and any thread may read them.
 */
public final class NodeCounters {
    private final int nodeId;
    private volatile long roleChanges;
    private volatile long termsLed;
    private volatile long differentStates;
    private volatile long comparedIndex;

    public NodeCounters(final int nodeId) {
        this.nodeId = nodeId;
    }

    /** Returns the id of the node. */
    public int nodeId() {
        return nodeId;
    }

    /** Returns the number of changes of role, term or known leader. */
    public long roleChanges() {
        return roleChanges;
    }

    /** Returns how often this node has become leader since it started. */
    public long termsLed() {
        return termsLed;
    }

    /** Returns the number of members whose state differs from that of this node, although both have applied the same entries. */
    public long differentStates() {
        return differentStates;
    }

    /** Returns the log index at which this node last compared its state with another member's state, 0 for none. */
    public long comparedIndex() {
        return comparedIndex;
    }

    public void onStatesCompared(final int different, final long index) {
        differentStates = different;
        comparedIndex = index;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // There is one writer.
    public void onRoleChange(final boolean leading) {
        roleChanges++;
        if (leading) {
            termsLed++;
        }
    }
}
