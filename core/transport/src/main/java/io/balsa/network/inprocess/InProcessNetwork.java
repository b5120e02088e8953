package io.balsa.network.inprocess;

import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import java.util.Arrays;
import org.agrona.BitUtil;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.ringbuffer.RecordDescriptor;
import org.jspecify.annotations.Nullable;

/**
 * Connects the nodes of one process, with two ring buffers between each pair.
 *
 * <p>Threading: any thread may call. Ownership: the constructor allocates all memory. Each ring has space for at least eight messages of
 * the maximum length.
 */
public final class InProcessNetwork {
    private static final int MESSAGES_PER_RING = 8;
    private static final int MIN_RING_BYTES = 64 * 1024;

    private final int[] nodeIds;
    private final int maxMessageLength;
    /** One wire for each pair of nodes. Each wire is stored twice: under (a, b) and under (b, a). */
    private final Int2ObjectHashMap<Int2ObjectHashMap<Wire>> wires = new Int2ObjectHashMap<>();

    /**
     * Creates a wire (a pair of ring buffers) for each pair of nodes. A wire is connected when both of its nodes have joined.
     *
     * @param maxMessageLength length of the longest message in bytes
     * @param nodeIds ids of all nodes, without duplicates
     */
    public InProcessNetwork(final int maxMessageLength, final int... nodeIds) {
        this.nodeIds = nodeIds.clone();
        this.maxMessageLength = maxMessageLength;
        final int ringBytes = Math.multiplyExact(MESSAGES_PER_RING, maxMessageLength + RecordDescriptor.HEADER_LENGTH);
        final int ringCapacity = BitUtil.findNextPositivePowerOfTwo(Math.max(ringBytes, MIN_RING_BYTES));
        for (final int nodeId : nodeIds) {
            wires.put(nodeId, new Int2ObjectHashMap<>());
        }
        for (final int low : nodeIds) {
            for (final int high : nodeIds) {
                if (low < high) {
                    final Wire wire = new Wire(low, ringCapacity);
                    wires.get(low).put(high, wire);
                    wires.get(high).put(low, wire);
                }
            }
        }
    }

    /**
     * Connects a node. It must not have joined yet, or its earlier transport must be closed.
     *
     * @param wakeup called by other threads when {@link InProcessTransport#doWork} has work; must not block
     * @throws IllegalArgumentException if the network has no such node
     */
    public InProcessTransport join(
            final int nodeId, final FrameHandler handler, final NetworkCounters counters, final Runnable wakeup) {
        final Int2ObjectHashMap<Wire> own = wires.get(nodeId);
        if (own == null) {
            throw new IllegalArgumentException(
                    "no such node: nodeId=" + nodeId + ", nodeIds=" + Arrays.toString(nodeIds));
        }
        final InProcessLink[] links = Arrays.stream(nodeIds)
                .filter(peerId -> peerId != nodeId)
                .mapToObj(peerId -> new InProcessLink(nodeId, peerId, wireBetween(nodeId, peerId), handler, counters))
                .toArray(InProcessLink[]::new);
        own.values().forEach(wire -> wire.attach(nodeId, wakeup));
        return new InProcessTransport(links, maxMessageLength);
    }

    /** Interrupts the connection between two nodes in both directions. Messages in transit are lost. */
    public void cut(final int nodeId, final int peerId) {
        wireBetween(nodeId, peerId).setCut(true);
    }

    /** Repairs the connection after {@link #cut}. */
    public void mend(final int nodeId, final int peerId) {
        wireBetween(nodeId, peerId).setCut(false);
    }

    private Wire wireBetween(final int nodeId, final int peerId) {
        final Int2ObjectHashMap<Wire> own = wires.get(nodeId);
        final @Nullable Wire wire = own == null ? null : own.get(peerId);
        if (wire == null) {
            throw new IllegalArgumentException("no such pair of nodes: nodeId=" + nodeId + ", peerId=" + peerId
                    + ", nodeIds=" + Arrays.toString(nodeIds));
        }
        return wire;
    }
}
