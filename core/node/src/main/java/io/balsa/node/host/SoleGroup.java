package io.balsa.node.host;

import io.balsa.apply.ApplyAgent;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.gateway.port.ClientPort;
import io.balsa.gateway.port.GatewayCounters;
import io.balsa.log.directory.LogOrigin;
import io.balsa.log.directory.NodeStorage;
import io.balsa.log.state.ConflictMark;
import io.balsa.monitoring.Metric;
import io.balsa.network.Transport;
import io.balsa.node.Environment;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.NodeStatus;
import io.balsa.node.StageFile;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.GroupSeat;
import io.balsa.node.replica.HostServices;
import io.balsa.node.replica.NodeRecovery;
import io.balsa.node.replica.Replica;
import io.balsa.node.replica.ReplicaBuilder;
import io.balsa.node.replica.StartingState;
import io.balsa.node.replica.peers.DirectPeers;
import io.balsa.node.replica.peers.PeerIndexes;
import io.balsa.node.replica.requests.SessionOwners;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.node.status.PublishedStatus;
import io.balsa.node.status.StageRecorder;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateMachine;
import java.nio.file.Path;
import java.util.List;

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
            final Environment environment, final NodeConfig config, final StateMachine service, final StatusView view) {
        resources.add(service);
        resources.add(environment);
        try {
            final ReplicaConfig ofReplica = PartSettings.replicaConfig(config);
            final PublishedStatus published = new PublishedStatus(ofReplica.timing(), environment.clock());
            status = view.of(published, this::members);
            final Doorbell bell = new Doorbell(environment.arrivals());
            final NodeStorage storage = resources.add(HostFiles.openNode(environment, config, bell::onSynced));
            final NodeRecovery recovery = recover(environment.disk(), config, storage, service);
            final RaftConfig raftConfig = PartSettings.raftConfig(config, environment);
            final LogOrigin origin = recovery.openOrigin(environment::nextRandom);
            final boolean hasApplyThread = ofReplica.hasApplyThread(service);
            host = new Host(environment, config, resources, storage.identity(), hasApplyThread ? 1 : 0, null);
            final SoleReplica sole = new SoleReplica(bell.arrivals()::wakeUp);
            final Loop loop = host.addLoop(bell, storage, sole);

            final HostServices services = loop.services();
            final StartingState state = new StartingState(ofReplica, recovery, service, services);
            resources.<AutoCloseable>add(state::closeTimers);
            state.load();
            final DirectPeers sockets = new DirectPeers(config.nodeId());
            final Membership first = Membership.ofVoters(config.firstMembers());
            final GroupSeat seat =
                    new GroupSeat(Replica.GROUP_ID, first, sole, sockets, published, services.stageTimes());
            final ReplicaBuilder builder = new ReplicaBuilder(ofReplica, seat, raftConfig, state, origin);
            builder.awaitMembers(host.founding());
            keepCommits(builder, storage);
            final NodeArchive archive = resources.add(new NodeArchive(
                    environment, config, recovery, storage.files(), origin, published, state.machine()));
            addDiskWork(builder.peerIndexes(), archive, recovery.identity(), services.stageTimes());
            replica = Replica.start(builder, host.addresses());
            resources.<AutoCloseable>add(replica::closeTurns);
            sole.start(replica);
            published.share(loop.stall());
            published.useSync(storage.sync());

            sockets.open(host::openTransport);
            final Transport peers = builder.transport();
            final ClientPort port = host.openClientPort(
                    new StatusReplies(config, replica, services, status, storage.sync(), this::clientCounters));
            host.addresses().connect(peers, port);
            final ApplyAgent apply = replica.applier();
            port.guardSessions(new SessionOwners(
                    ofReplica, environment.clock(), apply, replica.log(), replica.connectedSessions()));
            state.useCallers(port::callerOf, PartSettings.administrators(config));
            final BlockedCalls blocked = host.watch(apply.runningCall(), hasApplyThread ? null : port::tellBusy);
            final AddressExchange addresses = host.addresses();
            host.connect(loop, peers, loop.newTraffic(port, null), nowNs -> addresses.tick());
            metrics = SoleMetrics.of(host, status, replica, archive);
            final NodePages pages = new NodePages(
                    config,
                    published,
                    blocked,
                    apply::unansweredTicks,
                    loop.dutyCycle()::stopReason,
                    host.founding(),
                    metrics);
            resources.add(environment.openMonitoringPort(config, new Stalls(host).addTo(pages.all())));
        } catch (final Throwable e) {
            resources.abandon();
            throw e;
        }
    }

    private NodeRecovery recover(
            final Disk disk, final NodeConfig config, final NodeStorage storage, final StateMachine service) {
        final NodeRecovery recovery = NodeRecovery.open(disk, PartSettings.replicaConfig(config), storage);
        NodeEvents.recovered(
                config.nodeId(),
                config.dataDirectory(),
                storage.state().term(),
                storage.log().firstIndex(),
                storage.log().lastIndex(),
                config.members());
        if (service instanceof DiskStateMachine machine && !config.isOn(NodeSetting.WITNESS)) {
            // Close the files of the state while the data directory is still locked.
            recovery.openState(resources.add(machine), disk);
        }
        return recovery;
    }

    /** The node stops after a violation, so its duty cycle may wait for the disk. The process may end as soon as the error is known. */
    private void keepCommits(final ReplicaBuilder builder, final NodeStorage storage) {
        final Environment environment = host.environment();
        final CommitWriter commits =
                resources.add(new CommitWriter(host.config().nodeId(), storage.state(), environment.clock()));
        host.addDiskWork(commits);
        builder.beforeStop(violation -> {
            commits.close();
            if (replica.raft().history().isContradicted()) {
                throw new StorageException(
                        ConflictMark.write(environment.disk(), storage.directory(), violation), violation);
            }
        });
    }

    private void addDiskWork(
            final PeerIndexes peerIndexes,
            final NodeArchive archive,
            final StorageIdentity identity,
            final StageRecorder stageTimes) {
        host.addDiskWork(peerIndexes);
        host.addDiskWork(archive);
        if (stageTimes.isOn()) {
            final Path file = host.config().dataDirectory().resolve(StageFile.NAME);
            host.addDiskWork(
                    resources.add(StageFileWriter.create(host.environment().disk(), file, identity, stageTimes)));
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

    private List<Member> members() {
        return host.addresses().members();
    }
}
