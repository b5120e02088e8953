package io.balsa.node.groups;

import io.balsa.client.hosts.HostDesk;
import io.balsa.gateway.port.ClientPort;
import io.balsa.log.directory.HostDirectory;
import io.balsa.log.segment.ParkUntil;
import io.balsa.monitoring.HttpPage;
import io.balsa.monitoring.Logs;
import io.balsa.monitoring.Metric;
import io.balsa.node.Environment;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.NodeStatus;
import io.balsa.node.ThreadingMode;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.host.Host;
import io.balsa.node.host.HostFiles;
import io.balsa.node.host.NodeMetrics;
import io.balsa.node.host.PartSettings;
import io.balsa.node.host.Resources;
import io.balsa.node.host.Stalls;
import io.balsa.node.host.StatusView;
import io.balsa.node.placement.PeerCalls;
import io.balsa.node.replica.Replica;
import io.balsa.node.status.PublishedStatus;
import io.balsa.statemachine.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.agrona.concurrent.Agent;
import org.jspecify.annotations.Nullable;

/**
 * Fills a {@link Host} with the loops and groups of a {@code RaftHost}.
 *
 * <p>Threading: any thread may call the accessors.
 */
public final class GroupHost {
    private final List<GroupLoop> loops = new ArrayList<>();
    private final TaskQueue tasks = new TaskQueue(this::wakeWorker);
    private final ParkUntil workerIdle = new ParkUntil(tasks::isPending, () -> ParkUntil.USUAL_NS);
    private final Host host;
    private final Groups groups;
    private final RestoreDesk restores;
    private final RemoteAdmin desk;
    private final List<Metric> metrics;
    private final GroupPages pages;
    /** Null when the groups are open. */
    private @Nullable StoredGroups stored;

    /**
     * Reads the logs and opens the ports; {@link #openGroups} follows. The host closes the environment, even if this fails.
     *
     * @param view creates the status that applications see
     */
    public GroupHost(
            final Environment environment,
            final NodeConfig config,
            final IntFunction<? extends StateMachine> machines,
            final StatusView view) {
        final Resources resources = new Resources();
        resources.add(environment);
        try {
            checkSettings(config);
            final HostDirectory directory =
                    resources.add(HostFiles.openHost(environment, config, config.getInt(NodeSetting.HOST_LOOPS)));
            final int applyThreads =
                    config.isOn(NodeSetting.APPLY_THREAD) ? config.getInt(NodeSetting.HOST_APPLY_THREADS) : 0;
            host = new Host(
                    environment,
                    config,
                    resources,
                    directory.layout().identity(),
                    applyThreads,
                    new Host.Worker(new Work(), workerIdle));
            while (loops.size() < directory.layout().loopCount()) {
                loops.add(new GroupLoop(host, directory));
            }
            directory
                    .layout()
                    .afterRepair(() -> loops.forEach(loop -> loop.log().onRepaired()));
            final PeerCalls calls = new PeerCalls(
                    PartSettings.placementConfig(config),
                    loops.get(0).router().placement(),
                    host.addresses()::addressedIds,
                    loops.get(0),
                    environment.timeMs());
            groups = resources.add(new Groups(host, loops, tasks, calls, machines, view));
            groups.finishRemovals();
            stored = groups.listStored();
            NodeEvents.hostRecovered(
                    config.nodeId(), config.dataDirectory(), groups.groups().length, loops.size(), config.members());
            openPorts();
            final NodeStatus process = view.of(new PublishedStatus(host.timing(), environment.clock()), List::of);
            restores = resources.add(new RestoreDesk(host, groups.restores()));
            desk = new RemoteAdmin(groups, restores, process, host, calls);
            host.clientPort().useDesk(desk);
            metrics = GroupMetrics.of(host, process, groups);
            NodeMetrics.addTo(
                    metrics,
                    PlacementSurroundings.connect(
                            host,
                            loops.get(0),
                            tasks,
                            desk,
                            calls,
                            groups.holdings().inventory()));
            final Readiness readiness = new Readiness(host, groups, calls);
            loops.get(0).tickAlso(groups.holdings()::tick);
            loops.get(0).tickAlso(groups.lives().claims()::tick);
            loops.get(0).tickAlso(new GoneHosts(host, groups, desk::isDrained)::tick);
            loops.get(0).tickAlso(readiness::tick);
            pages = new GroupPages(host, groups, readiness, metrics);
            resources.add(environment.openMonitoringPort(config, new Stalls(host).addTo(pages.all())));
        } catch (final Throwable e) {
            resources.abandon();
            throw e;
        }
    }

    private static void checkSettings(final NodeConfig config) {
        final ThreadingMode mode = config.threadingMode();
        refuse(
                mode != ThreadingMode.SHARED && mode != ThreadingMode.INVOKER,
                config,
                "threading.mode",
                "a sync on the loop would delay all groups");
        refuse(config.archiveDirectory() != null, config, "archive.dir", "an archive holds the log of one group");
        refuse(config.isOn(NodeSetting.WITNESS), config, "witness", "a witness cannot follow a split");
        refuse(config.isOn(NodeSetting.STAGE_CAPACITY), config, "stages.capacity", "stage times describe one group");
        if (config.preferredLeaders().length > 0) {
            refuse(
                    config.isOn(NodeSetting.PLACEMENT),
                    config,
                    "leader.preferred",
                    "it undoes the moves of placement=1");
            Logs.named("io.balsa.node")
                    .log(
                            System.Logger.Level.WARNING,
                            "leader.preferred applies to all groups of this host, and undoes the balancing of leaders: node="
                                    + config.nodeId() + "; remove the setting before you run 'cluster hosts balance'");
        }
    }

    private static void refuse(final boolean isSet, final NodeConfig config, final String key, final String reason) {
        if (isSet) {
            throw new IllegalArgumentException("a RaftHost does not support this setting, because " + reason + ": "
                    + key + "=" + config.toProperties().getProperty(key) + "; remove it, or use a RaftNode");
        }
    }

    private void openPorts() {
        final GroupLoop first = loops.get(0);
        final PeerRelay relay = new PeerRelay(first.router(), groups::loopNumberOf);
        loops.forEach(loop -> loop.connectPeers(relay));
        // A new port serves group 0. Remove it, so that the port never asks for its status.
        final ClientPort port = host.openClientPort(reply -> {});
        port.removeGroup(Replica.GROUP_ID);
        host.addresses().connect(first.router(), port);
        loops.forEach(loop -> loop.connectClients(first, groups::onLoopEnded));
        host.applyThreads().forEach(thread -> host.watch(thread.scratch().running(), null));
    }

    /** Opens the stored groups, after the threads of the host have started. Without threads, the caller does the work of the loops. */
    public void openGroups() {
        final StoredGroups waiting = Objects.requireNonNull(stored);
        stored = null;
        waiting.open(loop -> host.config().threadingMode() == ThreadingMode.INVOKER ? loop::runNow : loop);
    }

    private void wakeWorker() {
        workerIdle.wake();
    }

    public Host host() {
        return host;
    }

    public Groups groups() {
        return groups;
    }

    public HostDesk desk() {
        return desk;
    }

    /** Answers the readiness probe for a simulator, which must run the other hosts until they have answered. */
    public HttpPage probe(final Consumer<CompletableFuture<Void>> waiter) {
        return pages.ready(waiter);
    }

    public List<Metric> metrics() {
        return metrics;
    }

    /** The agent of the worker; see {@link Groups}. */
    private final class Work implements Agent {
        @Override
        public String roleName() {
            return "groups";
        }

        @Override
        public int doWork() throws Exception {
            restores.expire();
            return tasks.doWork() + groups.deleteFolders() + groups.retryStarts();
        }
    }
}
