package io.balsa.network;

import io.balsa.codec.sbe.peer.AnnouncementEncoder;
import java.nio.charset.StandardCharsets;

/**
 * The address that a node has announced to the members of its cluster.
 *
 * @param nodeId id of the node with this address, at least 1
 * @param generation starts at 1 and increases with each new address of the node; or {@link #FROM_SETTINGS}
 * @param address the address as {@code host:peerPort:clientPort}, at most {@link #MAX_ADDRESS_BYTES}
 */
public record Announcement(int nodeId, long generation, String address) {
    /** Generation for a node that has announced nothing. Its address then comes from the settings of another member. */
    public static final long FROM_SETTINGS = 0;

    /** Length of the longest address in UTF-8. It is enough for every host name that a name server accepts. */
    public static final int MAX_ADDRESS_BYTES = AnnouncementEncoder.addressLength();

    /** Returns whether the numbers are in their ranges and the address is not too long. The receiver checks the format of the address. */
    public boolean isInRange() {
        return nodeId > 0
                && generation >= FROM_SETTINGS
                && !PeerMessage.isOutOfRange(generation, 0, 0)
                && address.getBytes(StandardCharsets.UTF_8).length <= MAX_ADDRESS_BYTES;
    }

    /**
     * Returns whether this announcement replaces another announcement about the same node. All members decide in the
     * same way, even if the generations are equal.
     */
    public boolean replaces(final Announcement other) {
        return generation == other.generation ? address.compareTo(other.address) > 0 : generation > other.generation;
    }
}
