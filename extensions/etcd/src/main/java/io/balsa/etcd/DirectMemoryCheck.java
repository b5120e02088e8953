package io.balsa.etcd;

import io.balsa.kv.KvStateMachine;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import io.balsa.statemachine.StateMemory;
import java.nio.ByteBuffer;
import org.agrona.BufferUtil;

/**
 * Checks at the start that the node has direct memory left for clients. The buffers of connections are allocated later. Without this check,
 * a node with too little memory would open its port, but answer no request.
 *
 * <p>For this check, the memory of the store counts as free. The reason is that a node with a full store must still start, so that
 * clients can delete keys.
 *
 * <p>Threading: stateless.
 */
final class DirectMemoryCheck {
    /** Direct memory for Netty's buffers, for a snapshot, and for the first keys that clients store. */
    private static final int FIXED_BYTES = 16 << 20;
    /**
     * Number of buffers that must each hold a command of maximum length. In a cluster of five nodes, five gateways connect to the leader,
     * and each connection needs two buffers.
     */
    private static final int COMMAND_BUFFERS = 10;

    private static final int MIB = 1 << 20;

    private DirectMemoryCheck() {}

    /**
     * Opens the access to the store, and checks that enough memory is left afterwards.
     *
     * @throws IllegalArgumentException if there is too little; the message says what to set
     */
    static NodeStoreAccess openStore(final RaftNode node, final KvStateMachine store) {
        final long neededBytes =
                FIXED_BYTES + (long) COMMAND_BUFFERS * node.config().getInt(NodeSetting.MAX_COMMAND_BYTES);
        final NodeStoreAccess access;
        try {
            access = new NodeStoreAccess(node);
        } catch (final OutOfMemoryError e) {
            // Java also throws this error if it cannot create a thread. So check whether memory is really the cause.
            throw StateMemory.freeBytes() < neededBytes
                    ? tooLittle(neededBytes, e)
                    : new IllegalStateException(e.getMessage(), e);
        }
        try {
            // The node may be loading a snapshot. The store then grows, and the free memory shrinks. Read the free
            // memory first and the store's size second, so that memory which the store takes in between is not missed.
            final long freeBytes = StateMemory.freeBytes();
            final long missingBytes = neededBytes - store.reservedBytes();
            if (missingBytes > Math.max(0, freeBytes)) {
                // Buffers that are no longer used may still occupy memory. Try to allocate the missing bytes: this
                // makes the JVM free those buffers.
                BufferUtil.free(ByteBuffer.allocateDirect((int) Math.min(Integer.MAX_VALUE, missingBytes)));
            }
            return access;
        } catch (final OutOfMemoryError e) {
            access.close();
            throw tooLittle(neededBytes, e);
        }
    }

    private static RuntimeException tooLittle(final long neededBytes, final OutOfMemoryError cause) {
        final long limitBytes = StateMemory.limitBytes();
        // Recommend twice the minimum in the message, because the stored data and the gateway's internal client also
        // need direct memory.
        final long advisedMiB = 2 * (limitBytes + neededBytes) / MIB;
        return new IllegalArgumentException(
                "too little direct memory for clients of etcd: limitBytes=" + limitBytes + ", neededFreeBytes="
                        + neededBytes + "; start Java with -XX:MaxDirectMemorySize=" + advisedMiB
                        + "m or more, or lower etcd.max.request.bytes",
                cause);
    }
}
