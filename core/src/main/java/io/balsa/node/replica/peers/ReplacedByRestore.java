package io.balsa.node.replica.peers;

/** Stops a replica that meets the restored group with its id. The status of the replica shows the name of this class. */
public final class ReplacedByRestore extends IllegalStateException {
    ReplacedByRestore(final int peerId) {
        super("the group was replaced by a backup, which another host runs: peer=" + peerId
                + "; a running restore deletes this replica. If it remains, save its later writes with 'log extract'"
                + " if you need them, and remove it with 'cluster hosts remove GROUP --on HOST'");
    }
}
