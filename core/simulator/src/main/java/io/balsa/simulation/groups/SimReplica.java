package io.balsa.simulation.groups;

import static io.balsa.simulation.SimViolation.require;

import io.balsa.client.ResponseStatus;
import io.balsa.client.hosts.CallFrame;
import io.balsa.client.hosts.HostCall;
import io.balsa.consensus.RaftStatus;
import io.balsa.node.RaftGroup;
import io.balsa.node.RaftHost;
import io.balsa.node.ReplicaView;
import io.balsa.node.SteppedHost;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.fault.Effect;
import io.balsa.simulation.fault.Effects;
import io.balsa.simulation.safety.Checkers;
import io.balsa.simulation.safety.NodeWatch;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.statemachine.StateMachine;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The place of one group on one host. Watches each replica that runs there, and knows whether there must be one. Threading: one thread. */
final class SimReplica {
    /** What the host has promised to its operator. */
    private enum Promise {
        NONE,
        PRESENT,
        ABSENT
    }

    private final int groupId;
    private final boolean hasPlacement;
    private final SimMachine machine;
    private final Checkers checkers;
    private final NodeWatch watch;
    private final Effects effects;
    private Promise promise = Promise.NONE;
    private @Nullable SteppedHost watchedHost;
    private @Nullable ReplicaView view;
    private @Nullable RangeMachine registers;
    private @Nullable SteppedHost busyHost;
    private @Nullable SteppedHost openRemovalHost;
    private int requestCount;
    private boolean mayHaveLostEntries;
    private boolean wasEverRemoved;
    private boolean wasEverDestroyed;
    private boolean wasEverDiscarded;
    private boolean wasRepairedAfterDiscard;
    private boolean isDissolved;

    // What the disk has, as last seen.
    private long durableIndex;
    private long passedIndex;
    private boolean mayVote;
    /** The committed entries that the host had when it last lost the whole replica. */
    private long forgottenIndex;

    SimReplica(final int groupId, final SimMachine machine, final SimCluster cluster, final boolean hasPlacement) {
        this.hasPlacement = hasPlacement;
        this.groupId = groupId;
        this.machine = machine;
        checkers = cluster.checkers(groupId);
        effects = cluster.effects();
        watch = new NodeWatch(machine.nodeId(), cluster.scheduler(), checkers, cluster.moments(), RunTrace.NONE, false);
    }

    int hostId() {
        return machine.nodeId();
    }

    /** Checks the replica after a cycle of its host. */
    void look(final SteppedHost host) {
        final boolean hasEnded = (view != null && watchedHost == host && host.replica(groupId) == null)
                || host.failureOf(groupId) != null;
        if (hasPlacement && hasEnded && !isDissolved) {
            // Placement may discard a replica at any time, also one that has failed. The other checks find it if the
            // group has needed that one.
            mayHaveLostEntries = true;
            wasEverDiscarded = true;
            cancelPromise();
        }
        require(
                promise != (host.has(groupId) ? Promise.ABSENT : Promise.PRESENT),
                GroupTable.PROPERTY,
                "node=%d breaks its promise: expected=%s",
                hostId(),
                promise);
        final ReplicaView before = view;
        final ReplicaView now = host.replica(groupId);
        watchedHost = host;
        view = now;
        if (!host.has(groupId) && durableIndex > 0) {
            forget();
        }
        if (now == null) {
            return;
        }
        noteDisk(now);
        if (now.equals(before)) {
            watch.look(now);
            return;
        }
        if (mayHaveLostEntries) {
            mayHaveLostEntries = false;
            checkers.onEntriesLost(hostId());
        }
        final SnapshotStore snapshots = now.replica().local().store();
        final SnapshotFile newest = snapshots.latest();
        if (newest != null && snapshots.isRecord(newest)) {
            effects.on(Effect.STARTED_FROM_A_RECORD);
        }
        watch.onStart(now);
    }

    private void noteDisk(final ReplicaView replica) {
        durableIndex = replica.raft().persistedIndex();
        passedIndex = Math.max(
                replica.appliedIndex() - 1, replica.replica().snapshots().newestIndex());
        mayVote = replica.raft().mayVote();
        if (mayVote) {
            require(
                    replica.raft().lastIndex() >= forgottenIndex,
                    OneDiskChecker.PROPERTY,
                    "node=%d may vote without the entries that it has lost: index=%d",
                    hostId(),
                    forgottenIndex);
            forgottenIndex = 0;
        }
    }

    private void forget() {
        forgottenIndex = Math.max(
                forgottenIndex, Math.min(durableIndex, checkers.committed().lastIndex()));
        durableIndex = 0;
    }

    /** Returns whether the disk has the log or the state up to an index. */
    boolean holds(final long index) {
        return durableIndex >= index;
    }

    /** Returns whether the replica has continued after an entry, and may never apply it again. */
    boolean hasPassed(final long index) {
        return passedIndex >= index;
    }

    boolean couldLead() {
        return durableIndex > 0 && mayVote;
    }

    /** The process has ended within a cycle. */
    void onDied() {
        if (view != null) {
            durableIndex = view.raft().persistedIndex();
            watch.onDied(view);
            view = null;
        }
    }

    void create(final int[] members) {
        ask(Promise.PRESENT, host -> host.create(groupId, members));
    }

    /** The call may do nothing, so it promises nothing. */
    void repeatCreation(final int[] members) {
        final SteppedHost host = machine.host();
        if (host != null) {
            final CompletableFuture<Void> unused = host.host().create(groupId, members);
        }
    }

    void join(final int[] firstMembers) {
        ask(Promise.PRESENT, host -> host.join(groupId, firstMembers));
    }

    void remove() {
        // Without a replica, a removal has no effect, and a split may still create one.
        ask(exists() ? Promise.ABSENT : Promise.NONE, host -> {
            mayHaveLostEntries = true;
            wasEverRemoved = true;
            openRemovalHost = machine.host();
            return host.remove(groupId).whenComplete((nothing, problem) -> openRemovalHost = null);
        });
    }

    /** Sends the call of an administrator at once, whatever else the host does. Returns whether it has succeeded, unless the host dies. */
    CompletableFuture<Boolean> call(final HostCall call) {
        final SteppedHost host = machine.host();
        if (host == null) {
            return CompletableFuture.completedFuture(false);
        }
        final boolean discards = call.operation() == CallFrame.Operation.DISCARD;
        mayHaveLostEntries |= discards;
        wasEverRemoved |= discards;
        if (!isDissolved && (discards || call.operation() == CallFrame.Operation.JOIN)) {
            cancelPromise();
        }
        return host.ask(call).thenApply(answer -> {
            final boolean isDone = answer.status() == ResponseStatus.OK;
            promise = isDone && call.operation() == CallFrame.Operation.REMOVE ? Promise.ABSENT : promise;
            return isDone;
        });
    }

    /** Any host may now make this one delete its replica. Once this host has confirmed the removal, not even a join may undo it. */
    void onDissolved() {
        cancelPromise();
        isDissolved = true;
    }

    private void cancelPromise() {
        promise = Promise.NONE;
        busyHost = null;
        requestCount++;
    }

    boolean hasPromisedAbsence() {
        return promise == Promise.ABSENT;
    }

    /** Does nothing while the host is down, or works on an earlier request. */
    private void ask(final Promise wanted, final Function<RaftHost, CompletableFuture<Void>> request) {
        final SteppedHost host = machine.host();
        if (host != null && host != busyHost) {
            busyHost = host;
            promise = Promise.NONE;
            final int number = ++requestCount;
            final CompletableFuture<Void> unused = request.apply(host.host()).whenComplete((nothing, problem) -> {
                if (number == requestCount) {
                    busyHost = null;
                    promise = problem == null ? wanted : Promise.NONE;
                }
            });
        }
    }

    /** The host has lost its disk, or a part of it. */
    void onDestroyed() {
        promise = Promise.NONE;
        wasEverDestroyed = true;
        view = null;
        checkers.onDestroyed(hostId());
    }

    void onWiped() {
        forget();
    }

    /** A repair can lose the records after a tombstone, such as one that placement has left before a later move. */
    void onRepaired() {
        wasRepairedAfterDiscard |= wasEverDiscarded;
    }

    boolean mayNeedJoin() {
        return wasEverRemoved || wasRepairedAfterDiscard;
    }

    boolean wasEverDropped() {
        return wasEverRemoved || wasEverDestroyed || wasEverDiscarded;
    }

    /** Returns whether the host runs and has the group. */
    boolean exists() {
        final SteppedHost host = machine.host();
        return host != null && host.has(groupId);
    }

    /** Returns whether the host runs, has not got the group, and has finished all requests for it. */
    boolean isVacant() {
        return machine.host() != null && machine.host() != busyHost && !exists();
    }

    boolean isBeingRemoved() {
        return openRemovalHost != null && openRemovalHost == machine.host();
    }

    boolean isRunning() {
        return view != null && watchedHost == machine.host();
    }

    ReplicaView view() {
        return Objects.requireNonNull(view);
    }

    RaftStatus raft() {
        return view().raft();
    }

    RaftGroup group() {
        return Objects.requireNonNull(watchedHost).host().group(groupId);
    }

    StateMachine newStateMachine(final GroupTable groups) {
        registers = new RangeMachine(groupId, machine.disk(), new CheckedCommands(groupId, machine, groups));
        return registers.stored();
    }

    boolean hasTimers() {
        return registers != null && registers.hasTimers();
    }

    @Override
    public String toString() {
        if (!isRunning()) {
            return "node=" + hostId() + (exists() ? " has failed" : " has none");
        }
        return "node=" + hostId() + " " + raft().role() + " term=" + raft().term() + " leader=" + raft().leaderId()
                + " last=" + raft().lastIndex() + " applied=" + view().appliedIndex() + " mayVote=" + raft().mayVote()
                + " " + raft().membership() + " impairment="
                + view().replica().status().impairment();
    }
}
