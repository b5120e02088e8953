package io.balsa.node;

import io.balsa.codec.ClientFrame;
import io.balsa.node.settings.ReplicaConfig;
import java.util.Map;
import org.agrona.BitUtil;

/**
 * Computes and checks the sizes of the buffers that must hold the largest command or response. A size that is not set is derived from the
 * maximum lengths of commands and responses.
 */
final class BufferSizes {
    /**
     * A ring buffer is at least this many times as long as its largest command or response. A record may use only an eighth of a ring; the
     * factor is 16 and not 8 because the record also has a header.
     */
    private static final int RECORDS_IN_A_RING = 16;
    /**
     * Minimum number of maximum-size commands that a log buffer must hold. So a command does not have to wait until the previous one is
     * written.
     */
    private static final int LEAST_COMMANDS_IN_THE_LOG = 2;
    /**
     * Default number of maximum-size commands that a log buffer holds. The default is higher than the minimum, to leave room for commands
     * that arrive during a sync.
     */
    private static final int COMMANDS_IN_THE_LOG = 4;
    /** Default number of maximum-size messages in the queue for a peer. So the next message has room while one is being sent. */
    private static final int MESSAGES_IN_A_PEER_QUEUE = 2;

    /** Default number of maximum-size replies that may be stored. The leader lets about this many commands wait for their commit. */
    private static final int STORED_REPLIES = 1024;

    private final Map<NodeSetting, Long> numbers;

    private BufferSizes(final Map<NodeSetting, Long> numbers) {
        this.numbers = numbers;
    }

    /**
     * Computes the sizes that are not set, and adds them to the settings.
     *
     * @param numbers the numeric settings that are set
     * @throws IllegalArgumentException if a size that is set is too small
     */
    static void complete(final Map<NodeSetting, Long> numbers) {
        new BufferSizes(numbers).complete();
    }

    private void complete() {
        ring(NodeSetting.INGRESS_RING_BYTES, NodeSetting.MAX_COMMAND_BYTES);
        ring(NodeSetting.EGRESS_RING_BYTES, NodeSetting.MAX_RESPONSE_BYTES);
        ring(NodeSetting.READ_QUEUE_BYTES, NodeSetting.MAX_COMMAND_BYTES);
        log(NodeSetting.SEGMENT_BYTES);
        log(NodeSetting.APPEND_BUFFER_BYTES);
        addIfAbsent(NodeSetting.SESSION_REPLY_BYTES, STORED_REPLIES * get(NodeSetting.MAX_RESPONSE_BYTES));
        connections();
        peers();
    }

    private long get(final NodeSetting setting) {
        return numbers.getOrDefault(setting, setting.defaultValue());
    }

    private void addIfAbsent(final NodeSetting size, final long leastBytes) {
        numbers.putIfAbsent(size, Math.max(size.defaultValue(), leastBytes));
    }

    private void ring(final NodeSetting ring, final NodeSetting record) {
        final long leastBytes = RECORDS_IN_A_RING * get(record);
        addIfAbsent(ring, BitUtil.findNextPositivePowerOfTwo(leastBytes));
        final long bytes = get(ring);
        if (Long.bitCount(bytes) != 1 || bytes < leastBytes) {
            throw new IllegalArgumentException(ring.key() + " must be a power of two and at least " + RECORDS_IN_A_RING
                    + " times " + record.key() + ": " + ring.key() + "=" + bytes + ", " + record.key() + "="
                    + get(record) + "; if you omit " + ring.key() + ", the node chooses a suitable size");
        }
    }

    /** Sets or checks the size of a log buffer or segment, which must have space for an entry with its headers. */
    private void log(final NodeSetting part) {
        final long commandBytes = get(NodeSetting.MAX_COMMAND_BYTES);
        addIfAbsent(part, COMMANDS_IN_THE_LOG * commandBytes);
        if (get(part) < LEAST_COMMANDS_IN_THE_LOG * commandBytes) {
            throw new IllegalArgumentException(part.key() + " must be at least twice max.command.bytes: " + part.key()
                    + "=" + get(part) + ", max.command.bytes=" + commandBytes);
        }
    }

    /**
     * Sets the buffer size of connections. A buffer of a connection always has space for the largest message from or to a client. If the
     * configured size is too small for that, the node increases it instead of failing, because a new release may make these messages
     * longer.
     */
    private void connections() {
        final int messageBytes = ClientFrame.largestLength(
                Math.toIntExact(get(NodeSetting.MAX_COMMAND_BYTES)),
                Math.toIntExact(get(NodeSetting.MAX_RESPONSE_BYTES)));
        numbers.merge(
                NodeSetting.CONNECTION_BUFFER_BYTES,
                Math.max(NodeSetting.CONNECTION_BUFFER_BYTES.defaultValue(), messageBytes),
                (size, unused) -> Math.max(size, messageBytes));
    }

    /**
     * Sets the sizes of the buffers for peers, so that they need not grow while the node runs. A configured size is never rejected as too
     * small, because both buffers grow when a message does not fit. For example, a member with higher limits can send a longer message.
     */
    private void peers() {
        final long messageBytes = ReplicaConfig.maxMessageLength(
                Math.toIntExact(get(NodeSetting.APPEND_MAX_BYTES)),
                Math.toIntExact(get(NodeSetting.MAX_COMMAND_BYTES)));
        addIfAbsent(NodeSetting.PEER_QUEUE_BYTES, MESSAGES_IN_A_PEER_QUEUE * messageBytes);
        addIfAbsent(NodeSetting.PEER_RECEIVE_BYTES, messageBytes);
    }
}
