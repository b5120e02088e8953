package io.balsa.simulation.settings;

import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.simulation.SimRandom;

/**
 * The size limits of a node between two starts. They differ between nodes and change at a restart. So a node may find entries in its log,
 * in its snapshots or in messages that exceed its own limits.
 *
 * @param commandBytes longest command and query
 * @param responseBytes longest response
 * @param segmentBytes size of a log segment
 * @param appendBufferBytes most bytes of entries that are not written yet
 * @param appendMaxBytes most bytes of entries in a message
 * @param chunkBytes size of a part of a snapshot
 * @param replyBytes most bytes of replies kept for clients
 */
record SizeLimits(
        int commandBytes,
        int responseBytes,
        int segmentBytes,
        int appendBufferBytes,
        int appendMaxBytes,
        int chunkBytes,
        int replyBytes) {
    /** Smallest segment, buffer and ring. */
    private static final int LEAST_BYTES = 64 << 10;

    private static final int LEAST_MESSAGE_BYTES = 4 << 10;
    private static final int LEAST_CHUNK_BYTES = 4 << 10;
    /** The longest message between a client and a node, without the command or response. */
    private static final int CONTROL_BYTES = 5 << 10;

    private static final int RECORDS_IN_A_RING = 16;
    private static final double LARGER = 0.2;

    /** Draws the limits for a start. */
    static SizeLimits draw(final SimLoad load, final SimRandom random) {
        final int responses = random.below(SimLoad.LIMITS);
        final int commandBytes = load.limit(random.below(SimLoad.LIMITS));
        final int holdingTwo = Math.max(LEAST_BYTES, 2 * commandBytes);
        return new SizeLimits(
                commandBytes,
                load.limit(responses),
                holdingTwo << (random.happens(LARGER) ? 1 : 0),
                holdingTwo << (random.happens(LARGER) ? 1 : 0),
                (int) random.between(LEAST_MESSAGE_BYTES, Math.max(4 * LEAST_MESSAGE_BYTES, 2 * load.limit(0))),
                LEAST_CHUNK_BYTES << (random.happens(LARGER) ? 1 : 0),
                load.mostReplyBytes() >> random.below(2));
    }

    /** Applies these limits, and the settings that depend on them. */
    NodeConfig.Builder set(final NodeConfig.Builder config) {
        return config.set(NodeSetting.MAX_COMMAND_BYTES, commandBytes)
                .set(NodeSetting.MAX_RESPONSE_BYTES, responseBytes)
                .set(NodeSetting.SEGMENT_BYTES, segmentBytes)
                .set(NodeSetting.APPEND_BUFFER_BYTES, appendBufferBytes)
                .set(NodeSetting.APPEND_MAX_BYTES, appendMaxBytes)
                .set(NodeSetting.SNAPSHOT_CHUNK_BYTES, chunkBytes)
                .set(NodeSetting.SESSION_REPLY_BYTES, replyBytes)
                .set(NodeSetting.INGRESS_RING_BYTES, ringOf(commandBytes))
                .set(NodeSetting.READ_QUEUE_BYTES, ringOf(commandBytes))
                .set(NodeSetting.EGRESS_RING_BYTES, ringOf(responseBytes))
                .set(NodeSetting.CONNECTION_BUFFER_BYTES, CONTROL_BYTES + Math.max(commandBytes, responseBytes));
    }

    private static int ringOf(final int recordBytes) {
        return Math.max(LEAST_BYTES, Integer.highestOneBit(2 * RECORDS_IN_A_RING * recordBytes - 1));
    }
}
