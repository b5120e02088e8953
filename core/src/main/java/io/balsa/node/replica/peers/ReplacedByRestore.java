package io.balsa.node.replica.peers;

/** Stops a replica whose group was replaced while its host was silent. The status of the replica shows the name of this class. */
final class ReplacedByRestore extends IllegalStateException {
    ReplacedByRestore(final int peerId) {
        super("the group was replaced by a backup, which another host runs: peer=" + peerId
                + "; this replica may have writes that the backup lacks. Save them with 'log extract' if you need"
                + " them, and then remove the replica with 'cluster hosts remove GROUP --on HOST'");
    }
}
