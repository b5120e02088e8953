package io.balsa.node.groups;

import io.balsa.gateway.port.ClientPort;
import io.balsa.gateway.port.ServedGroup;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.log.LogCursor;
import io.balsa.log.ReplicaLog;
import io.balsa.log.directory.HostDirectory;
import io.balsa.log.segment.RecoveredEntries;
import io.balsa.log.shared.SharedLog;
import io.balsa.network.Transport;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.ThreadingMode;
import io.balsa.node.events.GroupEvents;
import io.balsa.node.host.BlockedCalls;
import io.balsa.node.host.Chores;
import io.balsa.node.host.Doorbell;
import io.balsa.node.host.Host;
import io.balsa.node.host.HostFiles;
import io.balsa.node.host.Loop;
import io.balsa.node.host.PartSettings;
import io.balsa.node.host.StatusReplies;
import io.balsa.node.replica.GroupSeat;
import io.balsa.node.replica.HostServices;
import io.balsa.node.replica.NewGroup;
import io.balsa.node.replica.NodeRecovery;
import io.balsa.node.replica.Replica;
import io.balsa.node.replica.ReplicaBuilder;
import io.balsa.node.replica.ReplicaSplits;
import io.balsa.node.replica.SplitHost;
import io.balsa.node.replica.StartingState;
import io.balsa.node.replica.peers.AnnouncementHandler;
import io.balsa.node.replica.peers.PeerRouter;
import io.balsa.node.replica.peers.ReplicaLinks;
import io.balsa.node.replica.requests.SessionOwners;
import io.balsa.node.snapshot.SnapshotThread;
import io.balsa.node.status.StageRecorder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Loop} with many groups. It starts and stops their replicas, and runs the tasks of other threads.
 *
 * <p>Threading: the thread that starts the host, then the loop. Any thread may add tasks, and read the counts.
 */
final class GroupLoop implements Chores, Executor {
    /** The heap that a replica without user state takes, and that a tombstone takes. */
    private static final long GROUP_BYTES = 12 << 10;

    private static final long TOMBSTONE_BYTES = 160;
    private static final int SUMMARY_STEP_ENTRIES = 1024;

    /** A stopped replica whose state machine another thread may still use. */
    private record Closing(Replica replica, CompletableFuture<Void> done) {
        boolean tryFinish() {
            final boolean isApplyClosed = replica.applier().tryClose();
            return replica.snapshots().tryClose() && isApplyClosed && done.complete(null);
        }
    }

    private final List<Closing> closing = new ArrayList<>();
    private final Host host;
    private final Loop loop;
    private final GroupReplicas replicas;
    private final SharedLog log;
    private final PeerRouter router;
    private final TaskQueue tasks;
    private final PortQuestions questions;
    private final LoopFitness fitness;
    private final boolean isFirst;
    private @Nullable PeerRelay relay;
    private @Nullable RequestQueues queues;
    private Runnable onClose = () -> {};
    private LongConsumer onTick = nowNs -> {};
    private volatile int awakeCount;

    /** Recovers the log of the host's next loop. */
    GroupLoop(final Host host, final HostDirectory directory) {
        this.host = host;
        final NodeConfig config = host.config();
        final int number = host.loops().size();
        isFirst = number == 0;
        final Runnable wakeInvoker =
                config.threadingMode() == ThreadingMode.INVOKER ? host.arrivals()::wakeUp : () -> {};
        final Doorbell bell = new Doorbell(isFirst ? host.arrivals() : new ParkedArrivals(wakeInvoker));
        tasks = new TaskQueue(bell::ring);
        questions = new PortQuestions(isFirst, bell::ring);
        log = host.closing(HostFiles.openLoop(host.environment(), config, directory, number, bell::onSynced));
        replicas = new GroupReplicas(config, host.environment().clock(), bell.arrivals()::wakeUp);
        loop = host.addLoop(bell, log, replicas);
        final LongSupplier freeBytes = host.environment().disk().freeBytes(config.dataDirectory());
        final SnapshotThread snapshots = loop.services().snapshots();
        // Without room for a snapshot, the log could never become shorter again.
        log.files()
                .limitNewFiles(() -> snapshots.reservedBytes() == 0
                        ? Long.MAX_VALUE
                        : freeBytes.getAsLong() - snapshots.reservedBytes());
        final BlockedCalls calls = host.watch(
                loop.services().applyMemory().scratch().running(),
                isFirst ? connectionId -> host.clientPort().tellBusy(connectionId) : connectionId -> {});
        fitness = new LoopFitness(
                host.environment().clock(),
                calls,
                loop.stall(),
                PartSettings.timing(config).electionTimeoutNs());
        router = new PeerRouter(
                host.timing(),
                number,
                isFirst ? host.addresses() : AnnouncementHandler.NONE,
                host.networkCounters(),
                replicas::fail);
    }

    /** Opens the sockets on the first loop, or a way to them on a further loop. */
    void connectPeers(final PeerRelay shared) {
        final Transport peers;
        if (isFirst) {
            relay = shared;
            peers = host.openTransport(host.loops().size() == 1 ? router : shared);
        } else {
            final LaneTransport lanes = new LaneTransport(
                    router,
                    host.config().getInt(NodeSetting.PEER_QUEUE_BYTES),
                    host.loops().get(0).bell()::ring);
            shared.add(lanes, loop.bell()::ring);
            peers = lanes;
        }
        router.connect(peers, host.environment().clock().nanoTime());
    }

    /** Creates the duty cycle. */
    void connectClients(final Executor portThread, final Runnable whenClosed) {
        final ClientPort port = host.clientPort();
        onClose = whenClosed;
        loop.services().applyMemory().useChannels(port::isOpen);
        queues = new RequestQueues(host.config(), loop.ingress(), replicas, port, portThread);

        replicas.takeRequestsFrom(queues);
        host.connect(loop, router, loop.newTraffic(isFirst ? port : null, queues::takeIn), this);
    }

    /** Passes on the time of each tick. Only for the first loop. */
    void tickAlso(final LongConsumer listener) {
        onTick = onTick.andThen(listener);
    }

    /** Returns a refusal if the groups and tombstones of all loops take three quarters of the heap, or else null. */
    static @Nullable String whyNoMemory(final List<GroupLoop> loops) {
        final long groups =
                loops.stream().mapToLong(each -> each.log.groupCount()).sum();
        final long tombstones =
                loops.stream().mapToLong(each -> each.log.tombstoneCount()).sum();
        final long heapBytes = Runtime.getRuntime().maxMemory();
        if (groups * GROUP_BYTES + tombstones * TOMBSTONE_BYTES >= heapBytes / 4 * 3) {
            return "the heap is too small for another group: groups="
                    + groups + ", tombstones=" + tombstones + ", heapBytes=" + heapBytes
                    + "; raise -Xmx, or move groups to another host";
        }
        return null;
    }

    /** Creates the state of a replica. The caller loads its snapshot, and then calls {@link #start}. */
    StartingState prepare(final HostedGroup group, final NodeRecovery recovery) {
        final StartingState state = new StartingState(
                host.replicaConfig(), recovery, group.machine(), loop.services().forGroup(group.id));
        group.onPrepared(state);
        return state;
    }

    /**
     * Starts a replica.
     *
     * @param split the split that has written the group's first snapshot, or null
     * @return the last step, for the first loop, which opens the group to clients
     */
    Runnable start(
            final HostedGroup group,
            final StartingState state,
            final SplitHost children,
            final @Nullable NewGroup split) {
        final NodeConfig config = host.config();
        final HostServices services = state.services();
        state.useCallers(id -> host.clientPort().callerOf(id), PartSettings.administrators(config));
        final Slot slot = replicas.newSlot();
        final ReplicaLinks links = router.newLinks(group.id);
        final ReplicaBuilder builder = new ReplicaBuilder(
                host.replicaConfig(),
                new GroupSeat(
                        group.id,
                        group.firstMembers(),
                        slot,
                        links,
                        group.published,
                        new StageRecorder(services.stageTimes())),
                PartSettings.raftConfig(config, host.environment()),
                state,
                state.recovery().openOrigin(host.environment()::nextRandom));
        builder.peerIndexes().storeAtOnce();
        builder.watchMove(group.move);
        final ReplicaSplits splits = builder.allowSplits(links, children, split);
        final Replica replica = Replica.start(builder, AnnouncementHandler.NONE);
        replicas.add(slot, replica);
        group.published.share(fitness);
        group.published.useSync(log.sync());
        group.onStarted(replica, splits);
        return () -> serve(group, replica, services.replies());
    }

    private void serve(final HostedGroup group, final Replica replica, final EgressRing replies) {
        final ClientPort port = host.clientPort();
        final GroupFront front = new GroupFront(
                replica,
                () -> new StatusReplies(
                        host.config(), replica, loop.services(), group.status(), log.sync(), port::counters));
        port.addGroup(new ServedGroup(
                group.id,
                loop.ingress().forGroup(group.id),
                front,
                new SessionOwners(
                        host.replicaConfig(),
                        host.environment().clock(),
                        replica.applier(),
                        replica.log(),
                        replica.connectedSessions()),
                front::isMember,
                questions));
        // The port has ignored what the replica reported before.
        replies.repeatLeader();
    }

    /** Stops the replica of a group, if it runs. The future completes when no other thread uses its state machine. */
    CompletableFuture<Void> stop(final HostedGroup group) {
        final Replica replica = group.replica();
        if (replica == null) {
            return CompletableFuture.completedFuture(null);
        }
        if (group.isRunning()) {
            group.onStopped();
            replicas.remove(group.id);
            replica.close();
        }
        final CompletableFuture<Void> done = new CompletableFuture<>();
        closing.add(new Closing(replica, done));
        return done;
    }

    /** Adds the entries of a stopped replica after an index to a summary. Each task of the loop reads a few. */
    CompletableFuture<Void> summarize(final int groupId, final long afterIndex, final RecoveredEntries summary) {
        final ReplicaLog entries = log.open(groupId).log();
        final long fromIndex = Math.max(afterIndex, entries.baseIndex());
        final long lastIndex = Math.min(entries.lastIndex(), fromIndex + SUMMARY_STEP_ENTRIES);
        final LogCursor cursor = entries.newCursor();
        cursor.seek(fromIndex + 1);
        while (cursor.tryNext(lastIndex)) {
            summary.add(cursor.index(), cursor.term(), cursor.type());
        }
        final long readIndex = cursor.index();
        return readIndex >= entries.lastIndex()
                ? CompletableFuture.completedFuture(null)
                : whenReadable(groupId, readIndex + 1)
                        .thenComposeAsync(none -> summarize(groupId, readIndex, summary), this);
    }

    /** Returns a future that completes when an entry of a stopped replica is in memory, or at once if the log has no such entry. */
    CompletableFuture<Void> whenReadable(final int groupId, final long index) {
        final ReplicaLog entries = log.open(groupId).log();
        final CompletableFuture<Void> done = new CompletableFuture<>();
        entries.onReadable(() -> done.complete(null));
        if (index < entries.firstIndex() || index > entries.lastIndex() || entries.isReadable(index)) {
            done.complete(null);
        }
        return done;
    }

    /** See {@link SharedLog#probe}. Any thread may call this. */
    void probeDisk() {
        if (!fitness.hangs()) {
            execute(log::probe);
        }
    }

    /** Returns a future that completes when all changes to the log so far are durable. */
    CompletableFuture<Void> whenDurable() {
        final CompletableFuture<Void> done = new CompletableFuture<>();
        log.whenDurable(() -> done.complete(null));
        return done;
    }

    @Override
    public void execute(final Runnable task) {
        tasks.execute(task);
    }

    /** Runs a task on this thread. The loop must not be running. */
    void runNow(final Runnable task) {
        events().attach();
        try {
            task.run();
        } finally {
            events().detach();
        }
    }

    @Override
    public void enter() {

        events().attach();
    }

    @Override
    public int doWork() {
        loop.bell().clear();
        wakeLoopsWithRequests();
        return tasks.doWork() + questions.doWork() + (relay == null ? 0 : relay.doWork());
    }

    private void wakeLoopsWithRequests() {
        for (int i = 1; isFirst && i < host.loops().size(); i++) {
            if (!host.loops().get(i).ingress().isEmpty()) {
                host.loops().get(i).bell().ring();
            }
        }
    }

    @Override
    public boolean isPending() {
        return loop.bell().isRung() || tasks.isPending();
    }

    @Override
    public void tick(final long nowNs) {
        if (isFirst) {
            host.addresses().tick();
            onTick.accept(nowNs);
        }
        closing.removeIf(Closing::tryFinish);
        events().tick(nowNs);
        fitness.tick(nowNs, log.canCreate());
        awakeCount = replicas.awakeCount();
    }

    @Override
    public void leave(final int workCount) {
        events().detach();
        if (!isFirst && workCount > 0) {
            // The egress ring may have new answers.
            host.loops().get(0).bell().ring();
        }
    }

    @Override
    public void close() {
        events().flush();
        onClose.run();
    }

    GroupReplicas replicas() {
        return replicas;
    }

    GroupEvents events() {
        return replicas.events();
    }

    SharedLog log() {
        return log;
    }

    PeerRouter router() {
        return router;
    }

    LoopFitness fitness() {
        return fitness;
    }

    int awakeCount() {
        return awakeCount;
    }

    long shedCount() {
        return queues == null ? 0 : queues.shedCount();
    }
}
