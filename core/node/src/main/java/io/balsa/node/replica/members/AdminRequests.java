package io.balsa.node.replica.members;

import io.balsa.consensus.Raft;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.TransferResult;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.log.LogStore;
import io.balsa.node.replica.leadership.HandOver;
import io.balsa.node.replica.turn.Schedule;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.node.status.PublishedStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles operator requests to change the members ({@link MembershipRequests}) or the leader. Passes the requests to the core and completes
 * their futures. A future completes only after the {@link io.balsa.node.NodeStatus} shows the change, because callers read the status right afterwards.
 *
 * <p>Threading: any thread may send requests. The consensus duty cycle calls all other methods.
 */
public final class AdminRequests {
    private static final String TRANSFER = "leadership transfer to node ";

    /** A request that was not started yet. */
    private record Request(Runnable begin, Consumer<ChangeFailure> fail) {}

    /** A transfer of leadership in progress. */
    private record Transfer(int targetId, CompletableFuture<Void> done) {}

    private final int nodeId;
    private final Raft raft;
    private final HandOver handOver;
    private final Schedule schedule;
    private final PublishedStatus status;
    private final ReplicaConfig config;
    private final Addresses addresses;
    private final Supplier<MembershipRequests> newMemberships;
    // Most replicas never change their members, so these are built at their first use.
    private @Nullable MembershipRequests memberships;
    private @Nullable Newcomers newcomers;

    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    /** Leadership transfers in progress, in the order in which the consensus core will end them. */
    private final List<Transfer> transfers = new ArrayList<>();

    private volatile boolean closed;

    /** Creates the handler of a node. */
    public AdminRequests(
            final ReplicaConfig config,
            final HandOver handOver,
            final PublishedStatus status,
            final LogStore log,
            final Addresses addresses,
            final Supplier<PeerFacts> peers,
            final WitnessRule witnessRule,
            final Schedule schedule) {
        this.schedule = schedule;
        nodeId = config.nodeId();
        raft = handOver.raft();
        this.handOver = handOver;
        this.status = status;
        this.config = config;
        this.addresses = addresses;
        newMemberships = () -> new MembershipRequests(config, handOver, log, peers.get(), witnessRule);
    }

    private MembershipRequests memberships() {
        if (memberships == null) {
            memberships = newMemberships.get();
        }
        return memberships;
    }

    private Newcomers newcomers() {
        if (newcomers == null) {
            newcomers = new Newcomers(config, raft.status(), addresses);
        }
        return newcomers;
    }

    /** Requests a membership change; see {@link io.balsa.node.RaftNode#changeMembership}. */
    public CompletableFuture<Membership> changeMembership(final MembershipChange wanted) {
        MembershipRequests.check(wanted, addresses.known());
        final CompletableFuture<Membership> done = new CompletableFuture<>();
        ask(new Request(() -> memberships().begin(wanted, done), done::completeExceptionally));
        return done;
    }

    /**
     * Starts a change that was planned for certain voters, and fails for any others. Two moves that overlap would otherwise change the number of
     * voters. Only the consensus duty cycle may call this.
     *
     * @return null while another change is running
     */
    public @Nullable CompletableFuture<Membership> tryChange(
            final int[] expectedVoters, final MembershipChange wanted) {
        MembershipRequests.check(wanted, addresses.known());
        if (memberships().isUnderWay()) {
            return null;
        }
        final CompletableFuture<Membership> done = new CompletableFuture<>();
        memberships().begin(wanted, expectedVoters, 0, done);
        schedule.wakeUp();
        return done;
    }

    /** See {@link MembershipRequests#leavesQuorum}. Only the consensus duty cycle may call this. */
    boolean leavesQuorum(final MembershipChange wanted) {
        return memberships().leavesQuorum(wanted);
    }

    /**
     * Asks the cluster to add a learner that is not running yet; see {@link Newcomers}.
     *
     * @param wantedId id for the new node, 0 for any
     * @param requestId see {@link Newcomers#chooseId}
     * @return a future that completes with the settings for the new node
     */
    public CompletableFuture<String> join(final int wantedId, final long requestId) {
        final CompletableFuture<String> done = new CompletableFuture<>();
        ask(new Request(() -> beginJoin(wantedId, requestId, done), done::completeExceptionally));
        return done;
    }

    private void beginJoin(final int wantedId, final long requestId, final CompletableFuture<String> done) {
        if (!raft.isLeader()) {
            done.completeExceptionally(ChangeFailure.refused("join", nodeId, Refusal.NOT_LEADER, raft.leaderId()));
            return;
        }
        final int newId;
        try {
            newId = newcomers().chooseId(wantedId, requestId);
        } catch (final IllegalArgumentException e) {
            done.completeExceptionally(e);
            return;
        }
        final CompletableFuture<Membership> added = new CompletableFuture<>();
        final CompletableFuture<Membership> unused = added.whenComplete((membership, failure) -> {
            if (failure == null) {
                done.complete(newcomers().onAdded(newId, requestId));
            } else {
                done.completeExceptionally(failure);
            }
        });
        memberships().begin(MembershipChange.of(Operation.ADD_LEARNER, newId), null, requestId, added);
    }

    /** Lets this leader commit the first entry of its term even if the entry is stored in only one zone; see {@code ZoneRule}. */
    void commitFirstEntryInOneZone() {
        memberships().commitFirstEntryInOneZone();
    }

    /** Requests a leadership transfer; see {@link io.balsa.node.RaftNode#transferLeadership}. */
    public CompletableFuture<Void> transferLeadership(final int targetId) {
        final CompletableFuture<Void> done = new CompletableFuture<>();
        ask(new Request(() -> begin(targetId, done), done::completeExceptionally));
        return done;
    }

    private void ask(final Request request) {
        requests.add(request);
        schedule.wakeUp();
        // This method adds the request and then reads "closed". close() sets "closed" and then empties the queue. So at
        // least one of the two methods sees the request.
        if (closed) {
            refuseRequests();
        }
    }

    /**
     * Starts the new requests. Requests that arrive meanwhile wait for the next cycle. Otherwise this cycle could run forever, because the
     * callback of a rejected request may send that request again.
     */
    public int doWork() {
        int work = memberships == null ? 0 : memberships.confirm();
        for (int count = requests.size(); count > 0; count--) {
            final Request request = requests.poll();
            // A callback may have closed the node, which empties the queue.
            if (request != null) {
                request.begin().run();
                work++;
            }
        }
        return work + (memberships == null ? 0 : memberships.admit());
    }

    /**
     * Handles a tick.
     *
     * @param isStuck whether this node is leader but cannot commit, see {@link io.balsa.node.replica.leadership.StuckCommits}
     */
    public void tick(final boolean isStuck) {
        if (memberships == null) {
            return;
        }
        memberships.tick();
        if (isStuck) {
            memberships.onStuck();
        }
    }

    private void begin(final int targetId, final CompletableFuture<Void> done) {
        final int refusal = handOver.start(HandOver.Reason.OPERATOR, targetId);
        if (refusal < 0) {
            done.completeExceptionally(ChangeFailure.refused(TRANSFER + targetId, nodeId, refusal, raft.leaderId()));
        } else {
            transfers.add(new Transfer(targetId, done));
        }
    }

    /** Handles the applied entry of a join. Each member records it, so any later leader answers a repeated request with the same id. */
    public void onJoined(final int newId, final long requestId) {
        if (!addresses.hasGroups()) {
            addresses.reserve(newId, requestId);
        }
    }

    /** Handles a membership entry that was applied. */
    public void onMembership(final long index, final Membership before, final Membership now) {
        status.update(raft);
        memberships().onApplied(index, before, now);
    }

    /**
     * Handles the end of a leadership transfer. Completes requests from the front of the queue, as long as their target is
     * {@code targetId}. For example, if the requested targets are 2, 3, 2, the end of the first transfer completes only the first request.
     */
    public void onTransferEnded(final int targetId, final TransferResult result) {
        status.update(raft);
        while (!transfers.isEmpty() && transfers.getFirst().targetId() == targetId) {
            final Transfer transfer = transfers.removeFirst();
            if (result == TransferResult.SUCCEEDED) {
                transfer.done().complete(null);
            } else {
                fail(transfer, result.text());
            }
        }
    }

    private void fail(final Transfer transfer, final String reason) {
        transfer.done().completeExceptionally(ChangeFailure.unknown(TRANSFER + transfer.targetId(), nodeId, reason));
    }

    /** Handles a change of the role or term. */
    public void onRoleChange() {
        if (memberships != null) {
            memberships.onRoleChange();
        }
    }

    /** Fails all open requests, and all later ones. */
    public void close() {
        closed = true;
        refuseRequests();
        if (memberships != null) {
            memberships.close();
        }
        while (!transfers.isEmpty()) {
            fail(transfers.removeFirst(), "the node has stopped");
        }
    }

    private void refuseRequests() {
        for (Request request = requests.poll(); request != null; request = requests.poll()) {
            request.fail().accept(ChangeFailure.stopped(nodeId));
        }
    }

    /** Returns whether any request has not ended yet. */
    public boolean isUnderWay() {
        return !requests.isEmpty() || !transfers.isEmpty() || (memberships != null && memberships.isUnderWay());
    }
}
