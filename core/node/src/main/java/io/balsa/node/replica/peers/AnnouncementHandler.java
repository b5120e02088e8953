package io.balsa.node.replica.peers;

import io.balsa.network.Announcement;

/**
 * Receives what nodes announce for all their groups: addresses, and limits for leases.
 *
 * <p>Threading: the transport's thread.
 */
public interface AnnouncementHandler {
    /** Ignores all addresses. */
    AnnouncementHandler NONE = new AnnouncementHandler() {
        @Override
        public void onPeerConnected(final int peerId) {
            // This handler has no addresses to send to the peer.
        }

        @Override
        public boolean onAnnouncement(final Announcement announcement) {
            return true;
        }

        @Override
        public boolean onIntroduction(final Announcement announcement) {
            return true;
        }
    };

    /** Called when a connection to a peer is ready. */
    void onPeerConnected(int peerId);

    /** Receives the longest lease that a peer respects. */
    default void onLeaseLimit(final int peerId, final long leaseNs) {}

    /**
     * Called when a peer sends the address of a node, which may be any node of the cluster.
     *
     * @return false if the text is not an address
     */
    boolean onAnnouncement(Announcement announcement);

    /**
     * Called when a node that has no connection to this node reports its own address.
     *
     * @return false if the text is not an address
     */
    boolean onIntroduction(Announcement announcement);
}
