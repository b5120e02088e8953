package io.balsa.simulation.groups;

import static io.balsa.simulation.SimViolation.require;

import io.balsa.consensus.RaftStatus;
import io.balsa.node.RaftGroup;
import io.balsa.node.RaftHost;
import io.balsa.node.ReplicaView;
import io.balsa.node.SteppedHost;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.safety.Checkers;
import io.balsa.simulation.safety.NodeWatch;
import io.balsa.statemachine.StateMachine;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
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
    private final SimMachine machine;
    private final Checkers checkers;
    private final NodeWatch watch;
    private Promise promise = Promise.NONE;
    private @Nullable SteppedHost watchedHost;
    private @Nullable ReplicaView view;
    private @Nullable RangeMachine registers;
    private @Nullable SteppedHost busyHost;
    private boolean mayHaveLostEntries;
    private boolean wasEverDropped;
    /** Whether a first member of a child has joined, and has no data yet. The split may then replace its replica or tombstone. */
    private boolean isAheadOfSplit;

    SimReplica(final int groupId, final SimMachine machine, final SimCluster cluster) {
        this.groupId = groupId;
        this.machine = machine;
        checkers = cluster.checkers(groupId);
        watch = new NodeWatch(machine.nodeId(), cluster.scheduler(), checkers, cluster.moments(), RunTrace.NONE, false);
    }

    int hostId() {
        return machine.nodeId();
    }

    /** Checks the replica after a cycle of its host. */
    void look(final SteppedHost host) {
        require(
                isAheadOfSplit || promise != (host.has(groupId) ? Promise.ABSENT : Promise.PRESENT),
                GroupTable.PROPERTY,
                "node=%d breaks its promise: expected=%s",
                hostId(),
                promise);
        final ReplicaView before = view;
        final ReplicaView now = host.replica(groupId);
        watchedHost = host;
        view = now;
        if (now == null) {
            return;
        }
        if (isAheadOfSplit && (now.raft().mayVote() || now.raft().persistedIndex() > 0)) {
            isAheadOfSplit = false;
            promise = promise == Promise.ABSENT ? Promise.NONE : promise;
        }
        if (now.equals(before)) {
            watch.look(now);
            return;
        }
        if (mayHaveLostEntries) {
            mayHaveLostEntries = false;
            checkers.onEntriesLost(hostId());
        }
        watch.onStart(now);
    }

    /** The process has ended within a cycle. */
    void onDied() {
        if (view != null) {
            watch.onDied(view);
            view = null;
        }
    }

    void create(final int[] members) {
        ask(Promise.PRESENT, host -> host.create(groupId, members));
    }

    void join(final int[] firstMembers) {
        ask(Promise.PRESENT, host -> {
            isAheadOfSplit = groupId >= RangeMachine.FIRST_GROUPS
                    && IntStream.of(firstMembers).anyMatch(id -> id == hostId());
            return host.join(groupId, firstMembers);
        });
    }

    void remove() {
        // Without a replica, a removal has no effect, and a split may still create one.
        ask(exists() ? Promise.ABSENT : Promise.NONE, host -> {
            mayHaveLostEntries = true;
            wasEverDropped = true;
            return host.remove(groupId);
        });
    }

    /** Does nothing while the host is down, or works on an earlier request. */
    private void ask(final Promise wanted, final Function<RaftHost, CompletableFuture<Void>> request) {
        final SteppedHost host = machine.host();
        if (host != null && host != busyHost) {
            busyHost = host;
            promise = Promise.NONE;
            final CompletableFuture<Void> unused = request.apply(host.host()).whenComplete((nothing, problem) -> {
                if (host == busyHost) {
                    busyHost = null;
                    promise = problem == null ? wanted : Promise.NONE;
                }
            });
        }
    }

    /** The host has lost its disk, or a part of it. */
    void onDestroyed() {
        promise = Promise.NONE;
        wasEverDropped = true;
        checkers.onDestroyed(hostId());
    }

    boolean wasEverDropped() {
        return wasEverDropped;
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
                + " " + raft().membership();
    }
}
