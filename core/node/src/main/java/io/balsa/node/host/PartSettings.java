package io.balsa.node.host;

import io.balsa.access.Administrators;
import io.balsa.apply.ApplyLimits;
import io.balsa.apply.ApplyMemory;
import io.balsa.apply.ReplyPages;
import io.balsa.apply.SessionTable;
import io.balsa.client.request.WaitTimes;
import io.balsa.codec.EntryFrame;
import io.balsa.consensus.RaftConfig;
import io.balsa.log.SyncPolicy;
import io.balsa.network.ProtocolVersions;
import io.balsa.node.Environment;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.ThreadingMode;
import io.balsa.node.settings.PlacementConfig;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.node.settings.Timing;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.statemachine.DiskStateMachine;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Derives the settings of each part of a node from the node's settings. */
public final class PartSettings {
    /** Maximum initial memory for stored replies in bytes. The table grows if it needs more. */
    private static final long MOST_INITIAL_REPLY_BYTES = 1 << 20;

    private PartSettings() {}

    public static Timing timing(final NodeConfig config) {
        return new Timing(
                config.getInt(NodeSetting.TICK_MS),
                config.getInt(NodeSetting.ELECTION_TICKS),
                config.getInt(NodeSetting.HEARTBEAT_TICKS),
                config.getInt(NodeSetting.SYNC_STALL_MS),
                config.getInt(NodeSetting.APPLY_STALL_MS));
    }

    public static ReplicaConfig replicaConfig(final NodeConfig config) {
        final boolean isInvoked = config.threadingMode() == ThreadingMode.INVOKER;
        return new ReplicaConfig(
                config.clusterId(),
                config.nodeId(),
                IntStream.of(config.firstMembers()).boxed().toList(),
                config.isOn(NodeSetting.CLUSTER_EXISTS),
                config.getInt(NodeSetting.ZONE),
                IntStream.of(config.preferredLeaders()).boxed().toList(),
                config.isOn(NodeSetting.WITNESS),
                timing(config),
                config.syncPolicy() != SyncPolicy.NEVER,
                config.tls().mode(),
                isInvoked,
                machine -> switch (config.getInt(NodeSetting.APPLY_THREAD)) {
                    case 0 -> false;
                    case 1 -> true;
                    default -> machine instanceof DiskStateMachine && !isInvoked;
                },
                versions(config),
                config.getInt(NodeSetting.MAX_COMMAND_VERSION),
                config.getInt(NodeSetting.MAX_COMMAND_BYTES),
                // A follower whose log cannot grow may never have room for a longer message.
                Math.min(config.getInt(NodeSetting.APPEND_MAX_BYTES), leastRoomBytes(config)),
                config.getInt(NodeSetting.READ_QUEUE_BYTES),
                // Other parts expect a healthy follower to be at most a tick behind.
                TimeUnit.MILLISECONDS.toNanos(
                        Math.min(config.get(NodeSetting.APPEND_SPARE_MS), config.get(NodeSetting.TICK_MS))),
                config.get(NodeSetting.STATE_COMPARE_ENTRIES),
                TimeUnit.MILLISECONDS.toNanos(config.get(NodeSetting.STATE_COMPARE_PAUSE_MS)),
                snapshotConfig(config));
    }

    public static PlacementConfig placementConfig(final NodeConfig config) {
        return new PlacementConfig(
                config.nodeId(),
                config.dataDirectory(),
                config.get(NodeSetting.ELECTION_TICKS) * config.get(NodeSetting.TICK_MS),
                config.get(NodeSetting.PLACEMENT_REPLACE_MS),
                config.getInt(NodeSetting.PLACEMENT_MOVES));
    }

    /** Returns who may administer through the client port. */
    public static Administrators administrators(final NodeConfig config) {
        return new Administrators(config.adminUsers(), config.tls().mode());
    }

    /** Returns the initial memory for stored replies in bytes: one short reply per command that can be in progress, up to a limit. */
    public static long initialReplyBytes(final NodeConfig config) {
        final long commands = config.get(NodeSetting.MAX_SESSIONS) * config.get(NodeSetting.SESSION_WINDOW);
        return Math.min(MOST_INITIAL_REPLY_BYTES, commands * SessionTable.SHORT_REPLY_BYTES);
    }

    /**
     * Returns the versions of the peer protocol that the node uses. If {@code peer.version} is set to an older version, the node uses no
     * newer version than that.
     */
    public static ProtocolVersions versions(final NodeConfig config) {
        return ProtocolVersions.upTo(config.getInt(NodeSetting.PEER_VERSION));
    }

    /**
     * Returns the most ticks between two turns of an awake replica on a busy host. A lease must outlast the wait for a heartbeat, the
     * answers, and the wait for the next turn.
     */
    public static int longestGapTicks(final int electionTicks) {
        return Math.max(1, electionTicks / 3);
    }

    /**
     * Returns the minimum free room in a log that cannot grow, in bytes. With less room, the log counts as full, and the node compacts it.
     * This room is enough for the longest command, with its headers and the entry that sets the clock.
     */
    public static int leastRoomBytes(final NodeConfig config) {
        final int headersBytes = EntryFrame.MAX_PAYLOAD_LENGTH - EntryFrame.MAX_COMMAND_LENGTH;
        return Math.max(
                config.getInt(NodeSetting.SEGMENT_BYTES) / 4,
                EntryFrame.alignedLength(config.getInt(NodeSetting.MAX_COMMAND_BYTES) + headersBytes));
    }

    /** Returns whether syncs, segments and snapshots have their own threads. */
    public static boolean hasDiskThreads(final NodeConfig config) {
        return config.threadingMode() == ThreadingMode.SHARED
                || config.threadingMode() == ThreadingMode.SHARED_ADAPTIVE_SYNC;
    }

    /** Returns the settings of snapshot files. */
    public static SnapshotConfig snapshotConfig(final NodeConfig config) {
        return new SnapshotConfig(
                config.getInt(NodeSetting.SNAPSHOT_CHUNK_BYTES),
                config.getInt(NodeSetting.SNAPSHOT_RETAINED),
                config.get(NodeSetting.SNAPSHOT_SEND_BYTES));
    }

    /** Creates the memory for applying entries and answering queries on one loop. */
    public static ApplyMemory applyMemory(
            final NodeConfig config, final boolean hasGroups, final ReplyPages pages, final WaitTimes waits) {
        final int batch = config.getInt(NodeSetting.APPLY_BATCH);
        final int responseBytes = config.getInt(NodeSetting.MAX_RESPONSE_BYTES);
        return new ApplyMemory(
                hasGroups
                        ? ApplyLimits.pooled(batch, responseBytes, config.getInt(NodeSetting.READ_QUEUE_BYTES))
                        : ApplyLimits.reserved(batch, responseBytes),
                pages,
                waits);
    }

    /** Returns the length in bytes of the longest message that the node sends to a peer. */
    public static int maxMessageLength(final NodeConfig config) {
        return ReplicaConfig.maxMessageLength(
                config.getInt(NodeSetting.APPEND_MAX_BYTES), config.getInt(NodeSetting.MAX_COMMAND_BYTES));
    }

    /** Returns the settings of the consensus core, with new random seeds. */
    public static RaftConfig raftConfig(final NodeConfig config, final Environment environment) {
        return RaftConfig.builder(config.nodeId())
                .ticks(config.getInt(NodeSetting.ELECTION_TICKS), config.getInt(NodeSetting.HEARTBEAT_TICKS))
                .maxEntriesPerAppend(config.getInt(NodeSetting.APPEND_MAX_ENTRIES))
                .maxInflightAppends(config.getInt(NodeSetting.INFLIGHT_MAX))
                .maxUncommittedEntries(config.getInt(NodeSetting.UNCOMMITTED_MAX))
                .eagerCommit(config.isOn(NodeSetting.EAGER_COMMIT))
                .leaseDurationNs(timing(config).leaseNs())
                .maxApplyAheadEntries(config.isOn(NodeSetting.APPLY_BEFORE_PERSIST) ? Integer.MAX_VALUE : 0)
                .quietStart(true)
                .stepDownOnRemoval(false)
                .firstReadId(1 + (environment.nextRandom() >>> 1 & 0xFF_FFFF_FFFFL))
                .seed(environment.nextRandom())
                .build();
    }

    /** Returns whether a node announces its address to the other members. */
    public static boolean isAdvertised(final NodeConfig config) {
        return config.toProperties().containsKey("advertise");
    }
}
