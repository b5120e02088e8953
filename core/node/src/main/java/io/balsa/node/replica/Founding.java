package io.balsa.node.replica;

import io.balsa.client.hosts.FoundingDesk;
import io.balsa.consensus.FoundingProof;
import io.balsa.consensus.FoundingProof.Verdict;
import io.balsa.node.events.EventLog;
import io.balsa.node.settings.ReplicaConfig;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Shows how far a node or host has come with its {@link FoundingProof}, and holds the order of the operator.
 *
 * <p>A sole first member has no member to ask, and its cluster may have grown. So beyond loopback it needs an order. The order lives only in
 * memory, and counts only when running members have had the time to connect.
 *
 * <p>Threading: the first loop reports, and any thread may call the other methods.
 */
public final class Founding implements FoundingDesk, AutoCloseable {
    private static final int NAMED_MEMBERS = 10;

    private final Queue<CompletableFuture<Void>> callers = new ConcurrentLinkedQueue<>();
    private final ReplicaConfig config;
    private final String clientAddress;
    private final boolean needsOrder;
    private final Stage goal;
    private final int patienceTicks;
    private final int electionsTicks;
    private volatile Status status = new Status(Stage.WAITING, "");
    private volatile boolean isOrdered;
    private volatile boolean isClosed;
    private int listeningTicksLeft;
    private String lastReason = "";
    private long sameReasonTicks;

    /**
     * @param clientAddress where the operator reaches this node
     * @param hasGroups whether this is a host, which has nothing to elect before it gets a group
     */
    public Founding(
            final ReplicaConfig config, final String clientAddress, final boolean needsOrder, final boolean hasGroups) {
        this.config = config;
        this.clientAddress = clientAddress;
        this.needsOrder = needsOrder;
        goal = hasGroups ? Stage.PROVEN : Stage.FOUNDED;
        electionsTicks = 4 * config.timing().electionTicks();
        patienceTicks = config.timing().leaderWaitTicks();
        listeningTicksLeft = LaterMembers.MAX_WAIT_MS / config.timing().tickMs();
    }

    @Override
    public Status status() {
        return status;
    }

    @Override
    public void order() {
        isOrdered = true;
    }

    /** Like {@link #order}. The future completes when the cluster exists, and fails if the order is refused. */
    public CompletableFuture<Void> init() {
        final CompletableFuture<Void> done = new CompletableFuture<>();
        order();
        callers.add(done);
        answerCallers();
        return done;
    }

    /** Returns whether the cluster must not begin yet, even if all first members have answered. */
    public boolean lacksOrder() {
        return needsOrder && (!isOrdered || listeningTicksLeft > 0);
    }

    /** Counts a tick of the first loop. Logs a wait that lasts. */
    public void tick() {
        listeningTicksLeft = Math.max(0, listeningTicksLeft - 1);
        // Only the operator ends a wait for the order.
        final int quietTicks = status.stage() == Stage.AWAITS_ORDER ? electionsTicks : patienceTicks;
        if (++sameReasonTicks == quietTicks && !lastReason.isEmpty()) {
            EventLog.logForHost(System.Logger.Level.WARNING, "{0}", lastReason);
        }
    }

    /** Shows that the cluster may begin, or what is missing. */
    public void onVerdict(final Verdict verdict, final List<Integer> silentIds) {
        final String reason = reasonFor(verdict, silentIds);
        final boolean lasts = reason.equals(lastReason) && sameReasonTicks >= electionsTicks;
        final Stage stage = switch (verdict) {
            case PROVEN -> Stage.PROVEN;
            // A leader's report arrives just before its entries.
            case CLUSTER_EXISTS -> lasts ? Stage.REFUSED : Stage.WAITING;
            case MEMBERS_SILENT -> Stage.WAITING;
            case ORDER_MISSING -> isOrdered ? Stage.WAITING : Stage.AWAITS_ORDER;
        };
        show(new Status(stage, reason));
    }

    /** Shows that this node or host is part of a cluster. */
    public void onFounded() {
        if (status.stage() != Stage.FOUNDED) {
            show(Status.FOUNDED);
        }
    }

    private void show(final Status next) {
        if (!next.reason().equals(lastReason)) {
            lastReason = next.reason();
            sameReasonTicks = 0;
        }
        status = next;
        answerCallers();
    }

    private String reasonFor(final Verdict verdict, final List<Integer> silentIds) {
        final String own = "nodeId=" + config.nodeId();
        return switch (verdict) {
            case PROVEN -> "";
            case CLUSTER_EXISTS ->
                config.clusterExists()
                        ? "the node has no data, and waits for its cluster: " + own + ", cluster.exists=1"
                                + "; start the members that have data. For a new cluster, remove the setting"
                        : "the node has no data, but another member has: " + own
                                + "; correct data.dir, or start the other members."
                                + " If a majority has lost its disks, see 'After a disaster' in the manual";
            case MEMBERS_SILENT ->
                "the node has no data, and a new cluster begins only when all first members have answered: " + own
                        + ", awaited=" + silentIds.stream().limit(NAMED_MEMBERS).toList()
                        + "; start these members. If the cluster exists, check data.dir";
            case ORDER_MISSING ->
                isOrdered
                        ? "the node listens for the members of an existing cluster, before it founds a new one: " + own
                        : "the node has no data, and cannot tell a new cluster from a lost disk: " + own
                                + "; for a new cluster, run once: balsa cluster init --at "
                                + clientAddress
                                + ". If the cluster exists, start its other members, or correct data.dir";
        };
    }

    private void answerCallers() {
        final Status now = status;
        final boolean isDone = now.stage() == Stage.FOUNDED || now.stage() == goal;
        if (!isDone && now.stage() != Stage.REFUSED && !isClosed) {
            return;
        }
        for (CompletableFuture<Void> caller = callers.poll(); caller != null; caller = callers.poll()) {
            if (isDone) {
                caller.complete(null);
            } else {
                caller.completeExceptionally(new IllegalStateException(
                        isClosed
                                ? "the node has stopped before its cluster began: nodeId=" + config.nodeId()
                                : now.reason()));
            }
        }
    }

    @Override
    public void close() {
        isClosed = true;
        answerCallers();
    }
}
