package io.balsa.node.host;

import io.balsa.apply.ApplyAgent;
import io.balsa.client.Impairment;
import io.balsa.client.request.WaitReason;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.sbe.client.NodeRole;
import io.balsa.codec.sbe.client.StatusReplyEncoder;
import io.balsa.codec.sbe.client.SyncMode;
import io.balsa.consensus.Raft;
import io.balsa.gateway.port.GatewayCounters;
import io.balsa.gateway.port.StatusSource;
import io.balsa.log.LogUsage;
import io.balsa.log.SyncPolicy;
import io.balsa.log.segment.LogSyncAgent;
import io.balsa.monitoring.TimeDistribution;
import io.balsa.network.NetworkCounter;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.NodeStatus;
import io.balsa.node.replica.HostServices;
import io.balsa.node.replica.Replica;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/** Answers a client's request for the status, with the current values of host and replica. Threading: the consensus duty cycle. */
public final class StatusReplies implements StatusSource {
    private final NodeConfig config;
    private final Replica replica;
    private final HostServices host;
    private final NodeStatus status;
    private final LogSyncAgent sync;
    private final Supplier<GatewayCounters> clients;
    private final byte[] dataDirectory;

    public StatusReplies(
            final NodeConfig config,
            final Replica replica,
            final HostServices host,
            final NodeStatus status,
            final LogSyncAgent sync,
            final Supplier<GatewayCounters> clients) {
        this.config = config;
        this.replica = replica;
        this.host = host;
        this.status = status;
        this.sync = sync;
        this.clients = clients;
        dataDirectory = config.dataDirectory().toAbsolutePath().toString().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public long logOrigin() {
        return replica.local().origin().get().number();
    }

    @Override
    public void fill(final StatusReplyEncoder reply) {
        final Raft raft = replica.raft();
        final ApplyAgent apply = replica.applier();
        final LogUsage usage = status.logUsage();
        final Impairment impairment = replica.status().reportedImpairment();
        for (int bucket = 0; bucket < TimeDistribution.BUCKETS; bucket++) {
            reply.syncTimes(bucket, sync.syncTimes().count(bucket));
        }
        reply.role(NodeRole.get((short) raft.role().ordinal()))
                .leaderId(raft.leaderId())
                .term(raft.term())
                .needsTwoZones(raft.membership().needsTwoZones() ? 1 : 0)
                .voterCount(Long.bitCount(raft.membership().incomingMask()))
                .witnessCount(Long.bitCount(
                        raft.membership().incomingMask() & raft.membership().witnessMask()))
                .rejoining(raft.status().mayVote() ? 0 : 1)
                .impairment(impairment == null ? 0 : impairment.cause().ordinal() + 1)
                .logOrigin(logOrigin())
                .firstIndex(replica.log().firstIndex())
                .lastIndex(raft.lastIndex())
                .commitIndex(raft.commitIndex())
                .appliedIndex(apply.appliedIndex())
                .snapshotIndex(replica.snapshots().newestIndex())
                .failedSnapshotIndex(replica.snapshots().failedIndex())
                .commandVersion(status.commandVersion())
                .stateAgeNs(status.stateAgeNs())
                .commands(apply.commandCount())
                .queries(apply.queryCount())
                .syncs(sync.syncCount())
                .slowSyncs(sync.slowSyncCount())
                .slowSyncNs(sync.slowSyncNs())
                .mappedBytes(usage.mappedBytes())
                .offHeapBytes(usage.offHeapBytes() + apply.reservedReplyBytes())
                .processId(ProcessHandle.current().pid())
                .uptimeMs(status.uptimeMs())
                .cpuNs(status.cpuNs())
                .allocatedBytes(status.allocatedBytes())
                .gcCount(status.gcCount());
        for (int i = 0; i < StatusReplyEncoder.waitsNsLength(); i++) {
            reply.waitsNs(i, apply.memory().waits().totalNs(WaitReason.OF_NODE.get(i)));
        }
        replica.states().fill(reply);
        for (int bucket = 0; bucket < TimeDistribution.BUCKETS; bucket++) {
            reply.commitTimes(bucket, host.stageTimes().times().commitTimes().count(bucket));
        }
        reply.elections(replica.counters().termsLed())
                .badPeerFrames(host.networkCounters().get(NetworkCounter.BAD_MESSAGES)
                        + host.networkCounters().get(NetworkCounter.BAD_HANDSHAKES))
                .badClientFrames(clients.get().badFrames())
                .connections((int) clients.get().connections())
                .newestCommandVersion(replica.features().ownCommandVersion())
                .zone(config.getInt(NodeSetting.ZONE))
                .witness(config.isOn(NodeSetting.WITNESS) ? 1 : 0)
                .syncMode(config.syncPolicy() == SyncPolicy.NEVER ? SyncMode.NEVER : SyncMode.EVERY_BATCH)
                .putDataDirectory(dataDirectory, 0, Math.min(dataDirectory.length, ClientFrame.MAX_STATUS_TEXT_LENGTH));
    }
}
