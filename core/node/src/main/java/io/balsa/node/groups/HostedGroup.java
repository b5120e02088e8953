package io.balsa.node.groups;

import io.balsa.client.Impairment;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.node.NodeStatus;
import io.balsa.node.replica.MoveMark;
import io.balsa.node.replica.Replica;
import io.balsa.node.replica.ReplicaSplits;
import io.balsa.node.replica.StartingState;
import io.balsa.node.status.PublishedStatus;
import io.balsa.node.status.PublishedStatus.Figure;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * A group on this host, from its creation or the start of the host until its removal. It outlives a replica that fails.
 *
 * <p>Threading: any thread may call the public methods. {@link Groups} passes the object from thread to thread for the other ones.
 */
public final class HostedGroup {
    private static final AtomicInteger LAST_KEY = new AtomicInteger();

    final int id;
    final GroupLoop loop;
    final PublishedStatus published;
    final MoveMark move = new MoveMark();

    /** The indexes of the refused splits that earlier replicas have met. Only for the group's loop. */
    Set<Long> refusedSplits = Set.of();
    /** The last end of this id that does not concern this replica; see {@link Holdings}. Only for the group's loop. */
    int outlivedEnd;

    private final Membership firstMembers;
    private final NodeStatus status;
    private volatile @Nullable StateMachine machine;
    private volatile @Nullable StartingState starting;
    private volatile @Nullable Replica replica;
    private volatile int replicaKey;
    private @Nullable RestartPauses restartPauses;
    private @Nullable ReplicaSplits splits;
    private volatile @Nullable Throwable failure;
    private volatile boolean isRunning;
    /** The number in the origin mark when the replica was to start. An empty or failed replica publishes no origin. */
    private volatile long storedOrigin;

    HostedGroup(
            final int id,
            final Membership firstMembers,
            final GroupLoop loop,
            final PublishedStatus published,
            final NodeStatus status) {
        this.id = id;
        this.firstMembers = firstMembers;
        this.loop = loop;
        this.published = published;
        this.status = status;
    }

    static boolean leads(final Replica replica) {
        return replica.status().get(Figure.ROLE) == Role.LEADER.ordinal();
    }

    /** Returns null also for a replica that is no member, because no client needs it. */
    @Nullable
    Impairment impairment() {
        final Replica running = isRunning ? replica : null;
        return running == null || published.membership().contains(running.nodeId()) ? published.impairment() : null;
    }

    /** Returns whether the replica runs, but is no member: it waits to be added or removed. So it proves nothing about its group. */
    boolean isOutsider() {
        final Replica running = replica();
        return failure() == null
                && running != null
                && !running.status().membership().contains(running.nodeId());
    }

    /** A group that is not open yet counts, and an {@linkplain #isOutsider outsider} does not. */
    boolean lacksLeader() {
        final Replica running = replica();
        return failure() == null
                && !isOutsider()
                && (running == null || running.status().get(Figure.LEADER_ID) == 0);
    }

    /** Returns whether this replica has stopped, and no other one runs that could report the lack of a leader. */
    boolean hasStoppedEverywhere() {
        return failure() != null && !loop.router().peerGroups().runsElsewhere(id);
    }

    /** Returns whether a voter other than this replica is stopped, missing or silent. */
    boolean lacksVoter(final int ownId) {
        final Membership members = published.membership();
        return IntStream.of(members.members())
                .anyMatch(hostId -> hostId != ownId
                        && members.isVoter(hostId)
                        && !loop.router().peerGroups().runsOn(hostId, id));
    }

    public Membership firstMembers() {
        return firstMembers;
    }

    public NodeStatus status() {
        return status;
    }

    /** Returns the error that has stopped the replica or prevented its start, or null. */
    public @Nullable Throwable failure() {
        return failure;
    }

    /** Returns the replica, even after it has stopped; null if it has not started. */
    public @Nullable Replica replica() {
        return replica;
    }

    /** Returns a number that identifies the {@link #replica}, but does not keep its state on the heap; 0 without a replica. */
    public int replicaKey() {
        return replicaKey;
    }

    /** On the group's loop. */
    RestartPauses restartPauses() {
        if (restartPauses == null) {
            restartPauses = new RestartPauses();
        }
        return restartPauses;
    }

    public boolean isRunning() {
        return isRunning;
    }

    /** Returns the number of the origin of the group's log, 0 if unknown. */
    long origin() {
        final long current = published.get(Figure.LOG_ORIGIN);
        return current != 0 ? current : storedOrigin;
    }

    void onStored(final ReplicaStorage storage) {
        storedOrigin = storage.state().readOrigin().origin().number();
        move.load(storage.state());
    }

    StateMachine machine() {
        return Objects.requireNonNull(machine);
    }

    void onMachine(final StateMachine created) {
        machine = created;
    }

    void onPrepared(final StartingState state) {
        starting = state;
    }

    /** See {@link ReplicaSplits#approaches}. Only for the group's loop. */
    boolean approaches(final long splitIndex) {
        return isRunning && Objects.requireNonNull(splits).approaches(splitIndex);
    }

    void onStarted(final Replica started, final ReplicaSplits ofReplica) {
        starting = null;
        splits = ofReplica;
        replica = started;
        replicaKey = LAST_KEY.updateAndGet(last -> last % Integer.MAX_VALUE + 1);
        failure = null;
        isRunning = true;
    }

    void onStopped() {
        isRunning = false;
    }

    /** Releases a stopped replica, so that the heap need not hold its state beside that of the next one. */
    void forgetReplica() {
        replica = null;
        replicaKey = 0;
        splits = null;
        published.useObstacles(PublishedStatus.Obstacles.NONE);
    }

    void onFailed(final Throwable error) {
        published.onFailed();
        failure = error;
    }

    /** Deletes what a state on disk keeps outside the group's folder. */
    void deleteState() {
        if (machine instanceof DiskStateMachine state) {
            try {
                state.delete();
            } catch (final IOException e) {
                throw new UncheckedIOException(
                        "the group was removed, but its state could not be deleted: groupId=" + id, e);
            }
        }
    }

    /** Closes the state machine, once. No other thread may still use it. */
    void closeMachine() {
        final StateMachine open = machine;
        final Replica stopped = replica;
        final StartingState unstarted = starting;
        machine = null;
        starting = null;
        if (unstarted != null) {
            unstarted.closeTimers();
        }
        if (open != null && stopped != null) {
            CloseHelper.closeAll(stopped::closeTurns, stopped.applier()::freeState, open);
        } else {
            CloseHelper.close(open);
        }
    }
}
