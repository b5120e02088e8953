package io.balsa.network;

/**
 * Receives the addresses that nodes announce.
 *
 * <p>Threading: the transport's thread.
 */
public interface AnnouncementHandler {
    /** Ignores all addresses. */
    AnnouncementHandler NONE = new AnnouncementHandler() {
        @Override
        public void onPeerConnected(final int peerId) {
            // This node passes on no addresses.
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

    /** A connection to a peer is ready. */
    void onPeerConnected(int peerId);

    /**
     * A peer passes on the address of any node.
     *
     * @return false if the text is not an address
     */
    boolean onAnnouncement(Announcement announcement);

    /**
     * A node without a connection reports its own address.
     *
     * @return false if the text is not an address
     */
    boolean onIntroduction(Announcement announcement);
}
