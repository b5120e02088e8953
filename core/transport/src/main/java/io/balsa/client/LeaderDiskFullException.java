package io.balsa.client;

/**
 * The command was not applied because there is no space. The disk is full on the leader or on a majority of the nodes, or the leader's
 * state machine has reached its memory limit. Repeat the command once there is room. The cluster still answers queries. This exception also
 * occurs if a commit needs voters in two zones, but only one zone stores new entries. This happens, for example, when the other zones are
 * unreachable.
 */
public final class LeaderDiskFullException extends ClientException {
    /** Creates an exception with a message. */
    public LeaderDiskFullException(final String message) {
        super(message);
    }
}
