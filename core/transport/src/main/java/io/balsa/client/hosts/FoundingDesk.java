package io.balsa.client.hosts;

/** Tells clients what a node or host without data waits for, and takes the order to found a cluster. Threading: any thread. */
public interface FoundingDesk {
    /** The desk of a port that has no node. */
    FoundingDesk NONE = new FoundingDesk() {
        @Override
        public Status status() {
            return Status.FOUNDED;
        }

        @Override
        public void order() {}
    };

    /** How far the founding has come. The names are part of the client protocol. */
    enum Stage {
        /** The node has data, or follows a leader. The host knows of a group. */
        FOUNDED,
        /** The cluster is new. The node elects a leader, and the host creates groups. */
        PROVEN,
        /** The node waits for other nodes. */
        WAITING,
        /** The node waits for {@link #order}. */
        AWAITS_ORDER,
        /** The node has no data, but knows that its cluster exists. */
        REFUSED
    }

    /** @param reason what the node waits for, and what to do; may be empty */
    record Status(Stage stage, String reason) {
        public static final Status FOUNDED = new Status(Stage.FOUNDED, "");

        /** Returns the body of the answer to {@link CallFrame.Operation#INIT}. */
        public String encode() {
            return stage + " " + reason;
        }

        public static Status decode(final String body) {
            final String[] parts = body.split(" ", 2);
            return new Status(Stage.valueOf(parts[0]), parts[1]);
        }
    }

    Status status();

    /** Says that the cluster is new. Has no effect on a node that needs no order, or that knows better. */
    void order();
}
