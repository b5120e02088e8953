package io.balsa.node.replica.peers;

/** Stops a replica that learns of a restored group with its id. The status of the replica shows the name of this class. */
public final class ReplacedByRestore extends IllegalStateException {
    ReplacedByRestore(final int peerId) {
        super("the group was replaced by a backup, as another host reports: peer=" + peerId
                + "; a running restore deletes this replica. If it remains, save its later writes with 'log extract'"
                + " if you need them, and remove it with 'cluster hosts remove GROUP --on HOST'");
    }
}
