package io.balsa.node.replica.peers;

/** Receives how far a split has got on the other members. Threading: the loop. */
public interface SplitHandler {
    /** The position of a constant is its code in a message.  */
    enum Stage {
        /** The host does not have the child's state. */
        OPEN,
        /** The host could not write that state, and cannot try again before a restart. */
        FAILED,
        /** The child's state is durable on the host. */
        STORED,
        /** A majority has stored the child's state. */
        COMPLETE,
        /** The split is complete, but the host has no replica of the child. The child may have been removed. */
        GONE,
        /** The split waits for its verdict, and the host keeps the child's id free for it. */
        CLAIMED,
        /** The split waits for its verdict, and the host cannot store the child, because it has removed a replica with that id. */
        BARRED,
        /** The split waits for its verdict, and another group or another split has the child's id. */
        TAKEN;

        /** Returns whether this stage precedes the verdict. Only protocol version 10 knows these. */
        public boolean isClaim() {
            return compareTo(CLAIMED) >= 0;
        }
    }

    /** @param isQuestion whether the sender waits for the stage of this replica */
    void onSplitStatus(int from, int childId, long index, Stage stage, boolean isQuestion);
}
