package io.balsa.consensus.raw;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.membership.Membership;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One member of a Raft group, without threads, clock, disk or network. Its owner calls {@link #tick} at a fixed interval, {@link #step} for
 * each message, and {@link #propose(byte[])} for each command. After any number of these calls, it does the resulting work:
 *
 * <pre>{@code
 * while (node.hasReady()) {
 *     Ready ready = node.ready();
 *     ready.messages().forEach(transport::send);
 *     storage.save(ready);
 *     if (ready.snapshot() != null) {
 *         machine.load(ready.snapshot());
 *     }
 *     for (Entry entry : ready.committedEntries()) {
 *         if (entry.confChange() != null) {
 *             node.applyConfChange(entry);
 *         } else if (entry.data().length > 0) {
 *             machine.apply(entry.data());
 *         }
 *     }
 *     node.advance(ready);
 * }
 * }</pre>
 *
 * <p>Threading: one thread at a time. Errors: {@link RefusedException} for a request that is not possible now,
 * {@link IllegalArgumentException} for a damaged message, and {@link IllegalStateException} for a wrong order of calls or a wrong answer of
 * the storage. None of them changes the node.
 */
public final class RawNode {
    private final Raft raft;
    private final Reads reads = new Reads();
    private final EntryLog log;
    private final Writes writes;
    private final Deliveries deliveries;
    private final ReadyCollector output;
    private final MessageCheck check;
    private final Inbox inbox;
    private boolean isDrained;
    private long advancedNumber;
    private @Nullable Ready openReady;

    /** Creates a follower that continues from the storage. All that the storage contains must be durable. */
    public RawNode(final RaftConfig config, final Storage storage) {
        final RecoveredState recovered = Recovery.stateOf(storage);
        raft = new Raft(config, recovered);
        final MemberHistory history = new MemberHistory();
        history.put(recovered.appliedIndex(), recovered.membership());
        log = new EntryLog(storage, raft.status(), history);
        final ChangeReports changes = Recovery.reportConfChanges(raft, log, recovered.appliedIndex());
        writes = new Writes(storage, raft.status());
        deliveries = new Deliveries(changes, log, history);
        output = new ReadyCollector(raft, log, reads, deliveries, recovered.commitIndex());
        check = new MessageCheck(raft.status(), reads);
        inbox = new Inbox(raft, log, changes, reads, output);
    }

    // ---- Inputs

    /** Counts a tick. With the default settings, 100 ms is a usual interval. */
    public void tick() {
        changed().tick();
    }

    /** Starts an election without waiting for the timeout, if this node can become leader. */
    public void campaign() {
        changed().campaign();
    }

    /**
     * Handles a message from another node. The transport must make sure that the sender may take part in this group.
     *
     * @return false if the message forwards a proposal, a read or a transfer, and this node has dropped it, or its later entries. The
     *     sender is not notified
     * @throws IllegalArgumentException if no correct member can have sent the message to this node
     */
    public boolean step(final Message message) {
        check.check(message);
        changed();
        return inbox.step(message);
    }

    /**
     * Proposes a command. A follower forwards it to its leader. It has succeeded when it appears in {@link Ready#committedEntries}.
     *
     * <p>A proposal can be lost, so the caller needs a timeout. After a retry or a repeated message, the log can contain it twice.
     *
     * @param data the command. The node keeps this array, so never change it. It must fit into one message of the transport
     * @return index of the entry, or 0 if the proposal is forwarded
     * @throws RefusedException if there is no leader, or if this leader accepts no proposals now
     */
    public long propose(final byte[] data) {
        return propose(Entry.NO_BYTES, data);
    }

    /** Like {@link #propose(byte[])}, with an {@link Entry#context}. */
    public long propose(final byte[] context, final byte[] data) {
        return propose(new Entry(0, 0, data, context, null));
    }

    /** Like {@link #propose(byte[])}, for a change of the members. A leader accepts one change at a time. */
    public long proposeConfChange(final ConfChange change) {
        return propose(Entry.of(0, 0, Objects.requireNonNull(change, "change")));
    }

    private long propose(final Entry proposal) {
        if (changed().isLeader()) {
            return accepted(inbox.propose(proposal));
        }
        requireLeader();
        output.forward(proposal);
        return 0;
    }

    /**
     * Requests a linearizable read, on any member. The context returns once, in {@link Ready#readStates} or {@link Ready#droppedReads}. It
     * need not be unique.
     *
     * @throws RefusedException if there is no leader, or if 65,536 reads are waiting
     */
    public void readIndex(final byte[] context) {
        requireRoomForRead(context);
        reads.addOwn(accepted(changed().requestRead()), context);
    }

    /**
     * Like {@link #readIndex(byte[])}, but a leader with a lease needs no messages; see {@link RaftConfig#leaseDurationNs}.
     *
     * @param nowNs time of a monotonic clock that also runs while the process is paused. The node has no other clock, so only frequent
     *     reads keep a lease
     */
    public void readIndex(final byte[] context, final long nowNs) {
        requireRoomForRead(context);
        raft.onClock(nowNs);
        reads.addOwn(accepted(changed().requestLeaseRead(nowNs)), context);
    }

    /**
     * Tries to make a voter the leader. A follower forwards the request.
     *
     * @throws RefusedException if there is no leader, or if the target is not a voter
     */
    public void transferLeader(final int targetId) {
        requireLeader();
        if (raft.isLeader()) {
            accepted(changed().transferLeadership(targetId));
        } else if (raft.membership().isVoter(targetId)) {
            output.forwardTransfer(targetId);
        } else {
            throw new RefusedException(Refusal.NOT_A_VOTER, status());
        }
    }

    /** Reports that a message could not be sent. A leader then sends to that peer one append at a time, until it gets an answer. */
    public void reportUnreachable(final int peerId) {
        changed().onPeerUnreachable(peerId);
    }

    /** Reports whether a {@link MessageType#SNAPSHOT} has arrived. Without this call, a peer whose snapshot is lost never catches up. */
    public void reportSnapshot(final int peerId, final boolean succeeded) {
        changed().onSnapshotReport(peerId, succeeded);
    }

    /** Sets the limit of unacknowledged appends for one member; see {@link Raft#limitInflightAppends}. */
    public boolean limitInflightAppends(final int peerId, final int maxAppends) {
        return changed().limitInflightAppends(peerId, maxAppends);
    }

    /** Changes the settings; see {@link Raft#configure}. */
    public void configure(final RaftConfig config) {
        changed().configure(config);
    }

    // ---- Work for the owner

    /** Returns whether {@link #ready} has work. */
    public boolean hasReady() {
        collect();
        return output.hasWork();
    }

    /** Returns the next batch of work. Pass it to {@link #advance} or {@link #advanceAsync} before the next call. Inputs may continue. */
    public Ready ready() {
        if (openReady != null) {
            throw new IllegalStateException("the previous Ready is still open: number=" + openReady.number()
                    + "; pass it to advance or advanceAsync first");
        }
        collect();
        final Ready ready = output.issue(advancedNumber + 1);
        if (ready.mustSync()) {
            writes.add(ready, output.issuedSequence(), status());
        }
        openReady = ready;
        return ready;
    }

    /** Reports that a batch is stored and applied. That often creates new work, so call {@link #hasReady} again. */
    public void advance(final Ready ready) {
        requireOpen(ready);
        if (deliveries.unappliedIndex() != 0) {
            throw new IllegalStateException("a committed change of the members is not applied: index="
                    + deliveries.unappliedIndex() + "; pass its entry to applyConfChange first, or use advanceAsync");
        }
        if (ready.mustSync()) {
            if (writes.oldestNumber() != ready.number()) {
                throw new IllegalStateException("an earlier Ready is not durable: number=" + writes.oldestNumber()
                        + "; report it with onPersisted first, or use advanceAsync");
            }
            completeWrites(ready.number());
        }
        advanceAsync(ready);
    }

    /** Reports that a batch will be stored and applied later. If it has {@link Ready#mustSync}, {@link #onPersisted} must follow. */
    public void advanceAsync(final Ready ready) {
        requireOpen(ready);
        advancedNumber = ready.number();
        openReady = null;
        changed();
    }

    /** Reports that the writes of all batches up to this {@link Ready#number} are durable. */
    public void onPersisted(final long readyNumber) {
        if (readyNumber < 1 || readyNumber > advancedNumber) {
            throw new IllegalStateException("no such Ready is being stored: number=" + readyNumber + ", last="
                    + advancedNumber + "; pass the Ready to advanceAsync first");
        }
        completeWrites(readyNumber);
    }

    /** Applies the next committed change of the members. Returns the new members. */
    public Membership applyConfChange(final Entry entry) {
        changed();
        final Membership members = deliveries.apply(entry, true);
        reads.trimForwarded(status());
        return members;
    }

    /**
     * Replaces {@link #applyConfChange} if the state machine rejects the change. All nodes must decide alike, from the log alone. The end of
     * a joint membership cannot be rejected.
     */
    public void rejectConfChange(final Entry entry) {
        changed();
        deliveries.apply(entry, false);
    }

    /**
     * Returns a snapshot with the right position and members, for the owner to store. The node does not change.
     *
     * @param lastApplied the last entry that the data contains
     */
    public Snapshot createSnapshot(final Entry lastApplied, final byte[] data) {
        return deliveries.createSnapshot(lastApplied, data);
    }

    /** Returns the role, the indexes and the progress of the followers. The object always shows the current values. */
    public RaftStatus status() {
        return raft.status();
    }

    /** Returns the core for an input, after which it must be drained again. */
    private Raft changed() {
        isDrained = false;
        return raft;
    }

    private void collect() {
        if (!isDrained) {
            output.collect();
            isDrained = true;
        }
    }

    private void completeWrites(final long readyNumber) {
        changed().onPersisted(writes.complete(readyNumber));
        log.releasePersisted();
    }

    @SuppressWarnings("ReferenceEquality") // Another node may have an equal batch.
    private void requireOpen(final Ready ready) {
        if (ready != openReady) {
            throw new IllegalStateException("this is not the open Ready of this node: number=" + ready.number()
                    + ", open=" + (openReady == null ? "none" : openReady.number())
                    + "; advance each result of ready() once");
        }
    }

    private void requireLeader() {
        if (raft.leaderId() == 0) {
            throw new RefusedException(Refusal.NO_LEADER, status());
        }
    }

    private void requireRoomForRead(final byte[] context) {
        Objects.requireNonNull(context, "context");
        requireLeader();
        if (reads.isFull()) {
            throw new RefusedException(Refusal.BACK_PRESSURED, status());
        }
    }

    private long accepted(final long result) {
        if (result < 0) {
            throw new RefusedException(result, status());
        }
        return result;
    }
}
