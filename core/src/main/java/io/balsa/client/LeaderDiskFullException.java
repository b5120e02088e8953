package io.balsa.client;

/**
 * The command was not applied because the disk of the leader, the memory of its state machine, or the disks of a majority are full. Repeat
 * the command once there is room. The cluster still answers queries. A leader rejects commands in the same way while commits need two zones
 * and only one stores entries.
 */
public final class LeaderDiskFullException extends ClientException {
    /** Creates an exception with a message. */
    public LeaderDiskFullException(final String message) {
        super(message);
    }
}
