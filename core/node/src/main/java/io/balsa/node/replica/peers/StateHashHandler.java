package io.balsa.node.replica.peers;

/**
 * Receives the state hashes of other members.
 *
 * <p>Threading: the transport's thread.
 */
public interface StateHashHandler {
    /** Ignores all hashes. */
    StateHashHandler NONE = new StateHashHandler() {
        @Override
        public void onPeerConnected(final int peerId) {
            // This node sends no hashes.
        }

        @Override
        public void onStateHash(final int from, final int commandVersion, final long index, final long hash) {
            // This node compares no hashes.
        }
    };

    /** Called when a connection to a peer is ready. */
    void onPeerConnected(int peerId);

    /**
     * Receives a hash of a peer's state. Hashes of builds with different command versions cannot be compared.
     *
     * @param commandVersion newest command version that the state machine of the peer can apply
     * @param index index of the last applied entry, at least 1
     * @param hash the hash, not 0
     */
    void onStateHash(int from, int commandVersion, long index, long hash);
}
