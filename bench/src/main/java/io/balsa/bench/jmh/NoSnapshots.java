package io.balsa.bench.jmh;

import io.balsa.node.replica.peers.IndexReportHandler;
import io.balsa.node.replica.peers.SnapshotMessageHandler;
import io.balsa.snapshot.SnapshotId;
import org.agrona.DirectBuffer;

/** The handler of snapshot messages for a node that never receives snapshots. */
final class NoSnapshots implements SnapshotMessageHandler, IndexReportHandler {
    @Override
    public void onPeerConnected(final int peerId) {
        // Notifications are ignored.
    }

    @Override
    public void onIndexReport(
            final int from, final long heldIndex, final long rememberedIndex, final int commandVersion) {
        throw unexpected();
    }

    @Override
    public void onSnapshotOffer(final int from, final long term, final SnapshotId id, final long leastIndex) {
        throw unexpected();
    }

    @Override
    public void onSnapshotPull(final int from, final SnapshotId id, final int fromPart, final int partCount) {
        throw unexpected();
    }

    @Override
    public void onSnapshotPart(
            final int from,
            final SnapshotId id,
            final int number,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        throw unexpected();
    }

    @Override
    public void onSnapshotGone(final int from, final SnapshotId newest) {
        throw unexpected();
    }

    @Override
    public void onSnapshotEnded(final int from, final long term, final long index, final boolean succeeded) {
        throw unexpected();
    }

    @Override
    public void onPeerDisconnected(final int peerId) {
        throw unexpected();
    }

    private static IllegalStateException unexpected() {
        return new IllegalStateException("this message is not supported here");
    }
}
