package io.balsa.node.host;

import io.balsa.client.ClientPort;
import io.balsa.client.GatewayCounters;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Disk;
import io.balsa.log.directory.LogOrigin;
import io.balsa.log.directory.NodeStorage;
import io.balsa.monitoring.Metric;
import io.balsa.network.Feature;
import io.balsa.network.Transport;
import io.balsa.node.Environment;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.NodeStatus;
import io.balsa.node.StageFile;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.GroupSeat;
import io.balsa.node.replica.HostServices;
import io.balsa.node.replica.NodeRecovery;
import io.balsa.node.replica.Replica;
import io.balsa.node.replica.ReplicaParts;
import io.balsa.node.settings.PartSettings;
import io.balsa.node.status.PublishedStatus;
import io.balsa.node.status.StageRecorder;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateMachine;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * Fills a {@link Host} with the one replica of a {@code RaftNode}. That replica has its own files, and the connections to itself.
 *
 * <p>Threading: any thread may call the accessors.
 */
public final class SoleGroup {
    private final Resources resources = new Resources();
    private final Host host;
    private final NodeStatus status;
    private final Replica replica;
    private final List<Metric> metrics;

    /**
     * Recovers the replica and opens the ports. The host closes the environment and the service, even if this fails.
     *
     * @param view creates the status that applications see
     */
    public SoleGroup(
            final Environment environment,
            final NodeConfig config,
            final StateMachine service,
            final Function<PublishedStatus, NodeStatus> view) {
        resources.add(service);
        resources.add(environment);
        try {
            final PublishedStatus published = new PublishedStatus(config, environment.clock());
            status = view.apply(published);
            final Doorbell bell = new Doorbell(environment.arrivals());
            final NodeStorage storage = resources.add(HostFiles.openNode(environment, config, bell::onSynced));
            final NodeRecovery recovery = recover(environment.disk(), config, storage, service);
            final RaftConfig raftConfig = PartSettings.raftConfig(config, environment);
            final LogOrigin origin = recovery.openOrigin(
                    PartSettings.uses(config, Feature.LOG_ORIGINS) ? environment::nextRandom : () -> 0);
            final boolean hasApplyThread = PartSettings.hasApplyThread(config, service);
            host = new Host(environment, config, resources, storage.identity(), hasApplyThread ? 1 : 0, null);
            final Loop loop = host.addLoop(bell, storage);

            final HostServices services = loop.services();
            final Slot slot = loop.replicas().newSlot();
            final GroupSeat seat = new GroupSeat(Replica.GROUP_ID, Membership.ofVoters(config.firstMembers()), slot);
            final ReplicaParts parts =
                    new ReplicaParts(config, seat, raftConfig, recovery, origin, service, published, services);
            resources.<AutoCloseable>add(parts.apply().state()::closeTimers);
            final NodeArchive archive = resources.add(new NodeArchive(
                    environment, config, recovery, storage.files(), origin, published, parts.stateMachine()));
            addDiskWork(parts, archive, services.stageTimes());

            final Transport sockets = host.openTransport(parts.newDispatcher(host.addresses(), host.networkCounters()));
            final Transport peers = parts.peerOrigins().guard(sockets, Replica.GROUP_ID, parts.codecs());
            final ClientPort port = host.openClientPort(
                    new StatusReplies(parts, services, status, storage.sync(), this::clientCounters));
            replica = new Replica(parts, services, peers);
            resources.<AutoCloseable>add(replica::closeTurns);
            loop.replicas().add(slot, replica);
            host.addresses().connect(peers, port);
            port.guardSessions(replica.sessionOwners());
            parts.apply().state().users().useConnections(port::userOf);

            final BlockedCalls blocked =
                    host.watch(parts.apply().state().runningCall(), hasApplyThread ? null : port::tellBusy);
            final AddressExchange addresses = host.addresses();
            host.connect(loop, peers, loop.newTraffic(port, null), nowNs -> addresses.tick());
            metrics = NodeMetrics.ofNode(host, status, parts, archive);
            final NodePages pages = new NodePages(
                    config, published, blocked, parts.apply()::unansweredTicks, loop.dutyCycle()::stopReason, metrics);
            resources.add(environment.openMonitoringPort(config, pages.all()));
        } catch (final Throwable e) {
            resources.abandon();
            throw e;
        }
    }

    private NodeRecovery recover(
            final Disk disk, final NodeConfig config, final NodeStorage storage, final StateMachine service) {
        final NodeRecovery recovery = NodeRecovery.open(disk, config, storage);
        NodeEvents.recovered(
                config,
                storage.state().term(),
                storage.log().firstIndex(),
                storage.log().lastIndex());
        if (service instanceof DiskStateMachine machine && !config.isOn(NodeSetting.WITNESS)) {
            // Close the files of the state while the data directory is still locked.
            recovery.openState(resources.add(machine), disk);
        }
        return recovery;
    }

    private void addDiskWork(final ReplicaParts parts, final NodeArchive archive, final StageRecorder stageTimes) {
        host.addDiskWork(parts.peerIndexes());
        host.addDiskWork(archive);
        if (stageTimes.isOn()) {
            final Path file = parts.config().dataDirectory().resolve(StageFile.NAME);
            host.addDiskWork(resources.add(StageFileWriter.create(
                    host.environment().disk(), file, parts.recovery().identity(), stageTimes)));
        }
    }

    private GatewayCounters clientCounters() {
        return host.clientPort().counters();
    }

    public Host host() {
        return host;
    }

    public NodeStatus status() {
        return status;
    }

    public Replica replica() {
        return replica;
    }

    public List<Metric> metrics() {
        return metrics;
    }
}
