package io.balsa.node.replica.requests;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.EventRoom;
import io.balsa.apply.OwnedState;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.consensus.Raft;
import io.balsa.log.LogStore;
import io.balsa.network.ProtocolVersions;
import io.balsa.node.replica.peers.Features;
import io.balsa.node.replica.turn.Part;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link EventRoom} of a leader. It tells the {@link CommandGate} whether subscribers are behind, and tells the followers through the
 * log which events they may release.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class EventFlow implements Part {
    private final Raft raft;
    private final LogStore log;
    private final ApplyAgent apply;
    private final Features features;
    private final boolean mayBegin;

    /** The term in which this replica has led at its last look, or 0. */
    private long ledTerm;
    /** The last term in which this leader has appended a release. */
    private long releasedTerm;

    private long ackedWeight;
    private boolean isRingBlocked;
    private boolean isTickDue;
    private boolean needsTicks;

    /** @param ownVersions what this node may use, even if it has no peers */
    public EventFlow(
            final Raft raft,
            final LogStore log,
            final ApplyAgent apply,
            final Features features,
            final ProtocolVersions ownVersions) {
        mayBegin = ownVersions.contain(ProtocolVersions.EVENT_RELEASES);
        this.raft = raft;
        this.log = log;
        this.apply = apply;
        this.features = features;
    }

    /** Returns whether the next command or timer must wait for subscribers. */
    boolean mustWait(final OwnedState state) {
        return ledTerm != 0
                && ledTerm == raft.term()
                && state.events().mustWait(raft.lastIndex() - apply.appliedIndex());
    }

    @Override
    public void tick(final long nowNs) {
        isTickDue = true;
    }

    /** Sets whether a request has been waiting in the ingress ring for long. Acknowledgements may be behind it. */
    void onRingBlocked(final boolean isBlocked) {
        isRingBlocked = isBlocked;
    }

    /** Called before the requests of a turn. */
    void look(final long nowNs) {
        final EventRoom room = room();
        if (room == null) {
            return;
        }
        room.measure(apply.commandCount());
        if (room.hasChanged() || (isTickDue && room.needsTicks())) {
            room.look(nowNs, isRingBlocked);
        }
        isTickDue = false;
        if (room.ackedWeight() != ackedWeight) {
            ackedWeight = room.ackedWeight();
            apply.backlog().onOthersWork();
        }
    }

    @Override
    public int beforeDrain(final long nowNs) {
        look(nowNs);
        final EventRoom room = room();
        if (room == null) {
            return 0;
        }
        // The first release is empty. From then on, the followers keep all events until they are released.
        final boolean hasBegun = room.isInLog() || releasedTerm == ledTerm;
        final UnsafeBuffer payload = apply.memory().shortEntry();
        int count = 0;
        while ((hasBegun
                        ? room.hasReleases()
                        : count == 0 && mayBegin && features.allSpeak(ProtocolVersions.EVENT_RELEASES))
                && log.canTake(EntryFrame.alignedLength(payload.capacity()))) {
            final long index = raft.propose(1);
            if (index < 0) {
                break;
            }
            log.append(index, ledTerm, EntryType.EVENTS_RELEASE, payload, 0, room.takeReleases(payload));
            releasedTerm = ledTerm;
            count++;
        }
        return count;
    }

    /** Returns the room of a leader that has its state at hand, and otherwise null. */
    private @Nullable EventRoom room() {
        final OwnedState state = watchesCore() ? apply.tryState() : null;
        if (state == null) {
            return null;
        }
        ledTerm = raft.isLeader() ? raft.term() : 0;
        if (ledTerm == 0) {
            state.events().follow();
            return null;
        }
        state.events().lead(ledTerm, raft.lastIndex());
        return state.events();
    }

    @Override
    public long quietTicks(final long nowNs) {
        final OwnedState state = ledTerm == 0 ? null : apply.tryState();
        if (state != null) {
            final EventRoom room = state.events();
            needsTicks = room.hasChanged() || room.needsTicks();
        }
        return ledTerm != 0 && needsTicks ? 0 : IDLE;
    }

    /** Any applied entry may send events. */
    @Override
    public boolean watchesCore() {
        return raft.isLeader() || ledTerm != 0;
    }
}
