package io.balsa.simulation.safety;

import io.balsa.codec.sbe.peer.SnapshotGoneDecoder;
import io.balsa.codec.sbe.peer.SnapshotOfferDecoder;
import io.balsa.codec.sbe.peer.SnapshotPullDecoder;
import io.balsa.network.PeerMessage;
import io.balsa.simulation.Moment;
import io.balsa.simulation.Moments;
import io.balsa.simulation.fault.Effect;
import io.balsa.simulation.fault.Effects;
import io.balsa.simulation.network.SimMessage;

/**
 * Follows the transfers of snapshots between nodes through their messages.
 *
 * <p>Threading: one thread.
 */
public final class SnapshotWatch {
    private static final int NOBODY = 0;

    private final Moments moments;
    private final Effects effects;
    private final SnapshotPullDecoder pull = new SnapshotPullDecoder();
    /** The nodes that each node has asked for parts since the offer of a snapshot. */
    private final int[] asked;

    public SnapshotWatch(final int nodeCount, final Moments moments, final Effects effects) {
        this.moments = moments;
        this.effects = effects;
        asked = new int[nodeCount + 1];
    }

    /** A node has sent a message of any kind. */
    void onSend(final int templateId, final SimMessage message) {
        switch (templateId) {
            case SnapshotOfferDecoder.TEMPLATE_ID -> {
                asked[message.to()] = NOBODY;
                moments.on(Moment.SNAPSHOT_OFFERED, message.to());
            }
            case SnapshotPullDecoder.TEMPLATE_ID -> onPull(message);
            case SnapshotGoneDecoder.TEMPLATE_ID -> effects.on(Effect.SNAPSHOT_GONE);
            default -> {
                // The message is not about snapshots.
            }
        }
    }

    private void onPull(final SimMessage message) {
        pull.wrap(
                message.buffer(),
                PeerMessage.BLOCK_OFFSET,
                SnapshotPullDecoder.BLOCK_LENGTH,
                SnapshotPullDecoder.SCHEMA_VERSION);
        final int before = asked[message.from()];
        asked[message.from()] = message.to();
        if (pull.fromPart() > 0) {
            moments.on(Moment.SNAPSHOT_IN_PART, message.from());
            moments.on(Moment.SNAPSHOT_SERVED, message.to());
            effects.on(
                    before == NOBODY
                            ? Effect.SNAPSHOT_RESUMED
                            : before == message.to() ? Effect.SNAPSHOT_IN_PARTS : Effect.SNAPSHOT_FROM_ANOTHER);
        }
    }
}
