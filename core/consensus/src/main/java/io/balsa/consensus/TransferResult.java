package io.balsa.consensus;

/** How a leadership transfer has ended (dissertation, 3.10). Later releases may add constants at the end. */
public enum TransferResult {
    /** The target is the next leader. */
    SUCCEEDED("the target is the leader"),
    /** The target did not acknowledge the whole log in time, so it was not asked to start an election. */
    NOT_CAUGHT_UP("the target did not acknowledge the leader's log in time"),
    /** The target was asked to start an election, and has not answered. It may still start one. */
    NO_ANSWER("the target did not answer the request to take over"),
    /** The target answers heartbeats, but has started no election. */
    DECLINED("the target answers, but cannot lead now"),
    /** The connection to the target broke. */
    UNREACHABLE("the connection to the target broke"),
    /** The target is no longer a voter. */
    REMOVED("the target is no longer a voter"),
    /** A newer request has replaced the transfer. */
    REPLACED("a newer transfer has replaced this one"),
    /** This node has lost its leadership, and the target is not known to be the next leader. */
    NOT_ELECTED("the target did not win the election");

    private final String text;

    TransferResult(final String text) {
        this.text = text;
    }

    /** Returns a short description for operators. */
    public String text() {
        return text;
    }
}
