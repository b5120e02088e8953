package io.balsa.node.replica.peers;

/**
 * Receives what other members remember about this node's log. A node cannot detect by itself that its disk was emptied or replaced by an
 * old copy.
 *
 * <p>Threading: the transport's thread.
 */
public interface IndexReportHandler {

    /**
     * Called when a connection to a peer is ready. Messages that are sent during this call precede all others on the connection, except the
     * message with the log's origin (its random id).
     */
    void onPeerConnected(int peerId);

    /**
     * Receives the report of a peer. The report describes the peer's own log. It also contains the highest index that this node has ever
     * reported to the peer.
     *
     * @param heldIndex up to this index, the peer has the log on disk and knows that it is committed
     * @param rememberedIndex the highest {@code heldIndex} that the peer has ever received from this node, 0 for none
     * @param commandVersion the newest command version that the peer accepts, or {@link #WITNESS}
     */
    void onIndexReport(int from, long heldIndex, long rememberedIndex, int commandVersion);

    /**
     * Receives the zone of a peer, directly before the peer's index report. Not called for a peer without a zone.
     *
     * @param zone number of the zone, starting at 1
     */
    default void onZone(final int from, final int zone) {}

    /** Receives the two halves of a peer's {@link io.balsa.statemachine.StateGuard#ownKey}, directly before each index report. */
    default void onKey(final int from, final long high, final long low) {}

    /** Receives the notice that the membership of a peer has this node as a witness. */
    default void onWitnessNotice(final int from) {}

    /** Receives the report that a peer cannot serve. The peer repeats it as long as that lasts. */
    default void onLagging(final int from) {}

    /** Receives the applied index of a follower that is behind, and at last {@link PeerReports#CAUGHT_UP}. */
    default void onProgress(final int from, final long appliedIndex) {}

    /** Receives the question how far this node has applied its log, or the answer of a peer. */
    default void onApplied(final int from, final boolean isQuestion, final CatchUp answer) {}
}
