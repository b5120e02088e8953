package io.balsa.node.settings;

import io.balsa.codec.EntryFrame;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.statemachine.StateMachine;
import io.balsa.tls.TlsMode;
import java.util.List;
import java.util.function.Predicate;

/**
 * What a replica needs of the settings of its node. All replicas of a host share one instance.
 *
 * @param firstMembers sorted ids of the voters with which the cluster began
 * @param preferredLeaders the best one first
 * @param syncsLog whether the log is synced before its entries are acknowledged
 * @param isInvoked whether the node has no threads of its own
 * @param applyThread which state machines run beside the duty cycle
 * @param maxAppendBytes limit for append messages
 * @param spareHoldNs how long entries may wait for a spare follower
 * @param compareEntries entries between two comparisons of the state
 * @param comparePauseNs limit for the time that one comparison may take
 */
public record ReplicaConfig(
        long clusterId,
        int nodeId,
        List<Integer> firstMembers,
        boolean clusterExists,
        int zone,
        List<Integer> preferredLeaders,
        boolean isWitness,
        Timing timing,
        boolean syncsLog,
        TlsMode tls,
        boolean isInvoked,
        Predicate<StateMachine> applyThread,
        ProtocolVersions peerVersions,
        int maxCommandVersion,
        int maxCommandBytes,
        int maxAppendBytes,
        int readQueueBytes,
        long spareHoldNs,
        long compareEntries,
        long comparePauseNs,
        SnapshotConfig snapshots) {
    /** The command version that a witness reports. A witness applies no commands, so this is higher than all real versions. */
    public static final int WITNESS_VERSION = 65_535;

    // The defaults of two settings. A replay outside a node uses them, too.
    public static final int DEFAULT_RESPONSE_BYTES = 64 << 10;
    public static final int DEFAULT_EGRESS_RING_BYTES = 4 << 20;

    public int[] firstMemberIds() {
        return firstMembers.stream().mapToInt(Integer::intValue).toArray();
    }

    public int[] preferredLeaderIds() {
        return preferredLeaders.stream().mapToInt(Integer::intValue).toArray();
    }

    /** Returns the newest command version that the node supports. */
    public int newestCommandVersion(final StateMachine stateMachine) {
        return isWitness ? WITNESS_VERSION : Math.min(stateMachine.commandVersion(), maxCommandVersion);
    }

    /** Returns whether the state machine runs beside the duty cycle. */
    public boolean hasApplyThread(final StateMachine stateMachine) {
        return !isWitness && applyThread.test(stateMachine);
    }

    /** Returns the length in bytes of the longest message that a node with these limits sends to a peer. */
    public static int maxMessageLength(final int appendBytes, final int commandBytes) {
        final int maxPayloadLength = commandBytes + EntryFrame.MAX_PAYLOAD_LENGTH - EntryFrame.MAX_COMMAND_LENGTH;
        return Math.max(
                PeerMessage.maxAppendLength(appendBytes, maxPayloadLength),
                PeerMessage.maxPartLength(SnapshotConfig.MAX_CHUNK_LENGTH));
    }
}
