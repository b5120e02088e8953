package io.balsa.consensus.raw;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.Progress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
 * <p>An id is any unsigned 64-bit number except 0. With ids above 2<sup>31</sup> - 1, use the methods that take and return a {@code long}.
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
    private final Aliases ids;
    private final Removals removals;
    private final Journal journal;
    private final boolean forwardsProposals;
    private boolean isDrained;
    private long advancedNumber;
    private @Nullable Ready openReady;

    /** Creates a node with the default limits of {@link #builder}. It logs at level DEBUG. */
    public RawNode(final RaftConfig config, final Storage storage) {
        this(new RawNodeBuilder(config), storage);
    }

    RawNode(final RawNodeBuilder settings, final Storage storage) {
        ids = new Aliases(settings.nodeId);
        final RecoveredState recovered = Recovery.stateOf(storage, ids);
        final long appliedIndex = recovered.appliedIndex();
        raft = new Raft(settings.config, recovered);
        raft.onApplied(appliedIndex);
        journal = new Journal(settings.logger, settings.logLevel, ids, raft.status());
        forwardsProposals = settings.forwardProposals;
        final MemberHistory history = new MemberHistory();
        history.put(appliedIndex, ids.fromCore(recovered.membership()));
        history.putTerm(appliedIndex, raft.status().termAt(appliedIndex));
        log = new EntryLog(storage, raft.status(), history, ids);
        final ChangeReports changes =
                Recovery.reportEntries(raft, log, ids, appliedIndex, settings.maxCommittedBytesPerReady);
        writes = new Writes(storage, raft.status());
        removals = new Removals(raft.status(), appliedIndex);
        deliveries = new Deliveries(changes, log, history, removals, ids, settings);
        output = new ReadyCollector(
                raft, log, reads, deliveries, removals, journal, settings.maxMessageBytes, recovered.commitIndex());
        check = new MessageCheck(raft.status(), reads, ids);
        inbox = new Inbox(raft, log, changes, reads, deliveries, output);
    }

    /** Returns the default settings for the node with this id. */
    public static RawNodeBuilder builder(final long nodeId) {
        return new RawNodeBuilder(nodeId);
    }

    // ---- Inputs

    /** Counts a tick. With the default settings, 100 ms is a usual interval. */
    public void tick() {
        changed().tick();
        inbox.tick();
        removals.tick();
        output.offers.tick();
        log.stored.tick();
    }

    /** Makes a leader send heartbeats now. */
    public void ping() {
        changed().ping();
    }

    /** Makes a leader a follower. */
    public void stepDown() {
        changed().stepDown();
    }

    /** Makes a follower forget its leader, so that it votes at once. Returns false if it has no leader, or if leases are on. */
    public boolean forgetLeader() {
        return changed().forgetLeader();
    }

    /**
     * Asks the leader for a snapshot, for example because the state machine is damaged. It will contain the whole log of this node. Until it
     * comes in a {@link Ready}, the node stores no further entries, delivers none, and cannot become leader. A leader of etcd's Raft never
     * answers. The leader's storage must create a snapshot when {@link Storage#snapshot(long, long)} asks for one: if commits need this node,
     * no further entries will cause one.
     *
     * <p>After twice {@link RaftConfig#maxElectionTicks} without a leader, the node campaigns, because the group may need it. The request
     * ends without a snapshot if the node then wins, or must first apply a change of the members. It also ends if the node restarts.
     *
     * @throws RefusedException if no other node is known as the leader
     */
    public void requestSnapshot() {
        if (raft.isLeader()) {
            throw refused(Refusal.NO_LEADER);
        }
        requireLeader();
        changed();
        inbox.requestSnapshot();
    }

    /** Returns whether {@link #requestSnapshot} still waits for its snapshot. */
    public boolean isSnapshotRequested() {
        return inbox.isSnapshotRequested();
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
     * Proposes a command. A follower forwards it to its leader, if {@link RawNodeBuilder#forwardProposals} is on. It has succeeded when it
     * appears in {@link Ready#committedEntries}.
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
        return proposeConfChange(Entry.NO_BYTES, change);
    }

    /** Like {@link #proposeConfChange(ConfChange)}, with an {@link Entry#context}. */
    public long proposeConfChange(final byte[] context, final ConfChange change) {
        return propose(new Entry(0, 0, Entry.NO_BYTES, context, Objects.requireNonNull(change, "change")));
    }

    private long propose(final Entry proposal) {
        if (changed().isLeader()) {
            return accepted(inbox.propose(proposal));
        }
        requireLeader();
        if (!forwardsProposals) {
            throw refused(Refusal.NOT_LEADER);
        }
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
     * Tries to make a voter the leader, whatever its priority. A follower forwards the request.
     *
     * @throws RefusedException if there is no leader, or if the target is not a voter
     */
    public void transferLeader(final int targetId) {
        transferLeader((long) targetId);
    }

    /** Like {@link #transferLeader(int)}, for a 64-bit id. */
    public void transferLeader(final long targetId) {
        requireLeader();
        if (raft.isLeader()) {
            accepted(changed().transferLeadership(ids.toCore(targetId)));
        } else if (raft.membership().isVoter(ids.toCore(targetId))) {
            output.forwardTransfer(targetId);
        } else {
            throw refused(Refusal.NOT_A_VOTER);
        }
    }

    /** Reports that a message could not be sent. A leader then sends to that peer one append at a time, until it gets an answer. */
    public void reportUnreachable(final int peerId) {
        reportUnreachable((long) peerId);
    }

    /** Like {@link #reportUnreachable(int)}, for a 64-bit id. */
    public void reportUnreachable(final long peerId) {
        changed().onPeerUnreachable(ids.toCore(peerId));
    }

    /** Reports whether a {@link MessageType#SNAPSHOT} has arrived. Without this call, a peer whose snapshot is lost never catches up. */
    public void reportSnapshot(final int peerId, final boolean succeeded) {
        reportSnapshot((long) peerId, succeeded);
    }

    /** Like {@link #reportSnapshot(int, boolean)}, for a 64-bit id. */
    public void reportSnapshot(final long peerId, final boolean succeeded) {
        changed().onSnapshotReport(ids.toCore(peerId), succeeded);
    }

    /** Sets the limit of unacknowledged appends for one member; see {@link Raft#limitInflightAppends}. */
    public boolean limitInflightAppends(final int peerId, final int maxAppends) {
        return limitInflightAppends((long) peerId, maxAppends);
    }

    /** Like {@link #limitInflightAppends(int, int)}, for a 64-bit id. */
    public boolean limitInflightAppends(final long peerId, final int maxAppends) {
        return changed().limitInflightAppends(ids.toCore(peerId), maxAppends);
    }

    /** Changes the settings; see {@link Raft#configure}. Start from {@code status().config().toBuilder()}. */
    public void configure(final RaftConfig config) {
        changed().configure(config);
    }

    /**
     * Turns "group commit" on or off. With it, this leader commits an entry only if a majority has it, and also voters of two
     * {@link #assignCommitGroup groups}, such as data centres. While only one group runs, nothing is committed until it is turned off.
     *
     * <p>If all voters are in one group, a majority is enough. If some have no group and the others share one, a commit needs all voters. The
     * setting and the groups are neither stored nor sent, so set them on each node, after each start.
     */
    public void enableGroupCommit(final boolean isEnabled) {
        changed().groupCommit(isEnabled);
    }

    /**
     * Sets the group of a node for {@link #enableGroupCommit}. The node need not be a member yet. Snapshots and changes of the members keep
     * the groups.
     *
     * @param group a positive number, or 0 for none
     */
    public void assignCommitGroup(final long nodeId, final int group) {
        output.commitGroups.assign(nodeId, group);
        changed();
    }

    /** Removes the groups of all nodes. */
    public void clearCommitGroups() {
        output.commitGroups.clear();
        changed();
    }

    /**
     * Returns whether group commit is on, and two groups have all committed entries. After it is turned on, that may take a while. Only a
     * leader knows it, after it has committed an entry of its term, and has applied all changes of the members. Other nodes return false.
     */
    public boolean isGroupCommitConsistent() {
        output.commitGroups.update();
        return status().groupCommit() && status().unappliedMembershipIndex() == 0 && status().isCommittedInTwoZones();
    }

    /**
     * Ends a fetch for which {@link Storage#tryEntries} has returned null. Without this call, the receiver of the entries waits forever. The
     * node ignores a fetch that it no longer needs, for example after a change of the leader or a compaction.
     *
     * @param entries what {@link Storage#entries} returns for the fetch. If the load has failed, or the log no longer has that range, pass
     *     an empty list. The node then asks again after its next tick, if it still needs the entries
     */
    public void onEntriesFetched(final EntryFetch fetch, final List<Entry> entries) {
        log.stored.onFetched(fetch, entries);
        changed();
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
        close(ready, true);
    }

    /**
     * Reports that a batch will be stored and applied later. If it has {@link Ready#mustSync}, {@link #onPersisted} must follow. If it has
     * committed entries or a snapshot, {@link #onApplied} must follow.
     */
    public void advanceAsync(final Ready ready) {
        requireOpen(ready);
        close(ready, false);
    }

    private void close(final Ready ready, final boolean isApplied) {
        advancedNumber = ready.number();
        openReady = null;
        if (isApplied && ready.snapshot() != null) {
            deliveries.onSnapshotLoaded(ready.snapshot());
        }
        if (!ready.committedEntries().isEmpty()) {
            deliveries.onAdvanced(ready.committedEntries(), isApplied);
            changed().onApplied(deliveries.appliedIndex());
        } else if (!onlyReplicates(ready)) {
            // One output of the core can enable the next, as a confirmed read enables the next round of reads.
            changed();
        }
    }

    private static boolean onlyReplicates(final Ready ready) {
        for (final Message message : ready.messages()) {
            if (message.type() != MessageType.APPEND && message.type() != MessageType.APPEND_RESPONSE) {
                return false;
            }
        }
        return !ready.mustSync()
                && ready.softState() == null
                && ready.readStates().isEmpty()
                && ready.droppedReads().isEmpty();
    }

    /** Reports that the state machine has applied the log up to an index; see {@link RawNodeBuilder#maxUnappliedBytes}. */
    public void onApplied(final long index) {
        deliveries.onApplied(index);
        changed().onApplied(deliveries.appliedIndex());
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
        final Membership before = changed().membership();
        final Membership members = deliveries.apply(entry, true);
        if (before.isVoter(raft.leaderId())) {
            output.reportCommitToRemovedLeader();
        }
        reads.trimForwarded(status());
        journal.log("applied a change of the members", () -> entry + ", " + members);
        return members;
    }

    /**
     * Replaces {@link #applyConfChange} if the state machine rejects the change. All nodes must decide alike, from the log alone. If a
     * joint membership ends automatically, the leader repeats that entry until one is applied.
     */
    public void rejectConfChange(final Entry entry) {
        changed();
        deliveries.apply(entry, false);
        journal.log("rejected a change of the members", entry::toString);
    }

    /**
     * Returns whether the group no longer needs a node that was removed, because a quorum of the remaining voters knows of the removal. Until
     * then, they may need its vote, so keep it running and connected.
     *
     * <p>Ask the current leader, after it has applied the removal. Other nodes return false, except that a removed leader usually knows the
     * answer about itself. With followers of etcd's Raft, the answer may need one more committed entry.
     */
    public boolean mayStop(final long nodeId) {
        return removals.mayStop(ids.toCore(nodeId));
    }

    /**
     * Returns a snapshot with the right position and members, for the owner to store. The node does not change.
     *
     * @param lastApplied the last entry that the data contains
     */
    public Snapshot createSnapshot(final Entry lastApplied, final byte[] data) {
        return createSnapshot(lastApplied.index(), data);
    }

    /** Like {@link #createSnapshot(Entry, byte[])}, with the index of that entry. */
    public Snapshot createSnapshot(final long appliedIndex, final byte[] data) {
        // A follower may wait for this snapshot, so look at the storage again before the next tick.
        changed();
        return deliveries.createSnapshot(appliedIndex, data);
    }

    /** Returns the state of this node as an immutable value, to print, to compare, or to pass to another thread. */
    public RawStatus statusCopy() {
        output.commitGroups.update();
        return RawStatus.of(status(), ids, deliveries.appliedIndex(), reads.pendingCount(), log.stored.openFetches());
    }

    /**
     * Returns the role, the indexes and the settings. The object always shows the current values. If the group has ids above 2<sup>31</sup> -
     * 1, it shows aliases instead of ids. Use {@link #statusCopy}, or {@link #leaderId}, {@link #membership}, {@link #progress} and
     * {@link #idOf} then.
     */
    public RaftStatus status() {
        return raft.status();
    }

    /** Returns the id for which a number in {@link #status} stands. Call it at once: the node forgets former members. */
    public long idOf(final int statusId) {
        return ids.fromCore(statusId);
    }

    /** Returns the leader of the current term, 0 if not known. */
    public long leaderId() {
        return idOf(raft.leaderId());
    }

    /** Returns the current members. */
    public Membership membership() {
        return ids.fromCore(raft.membership());
    }

    /** Returns what this leader knows about a member; do not change it. Empty if this node does not lead, or that node is no member. */
    public Optional<Progress> progress(final long nodeId) {
        final int slot = raft.membership().slotOf(ids.toCore(nodeId));
        if (slot < 0 || !raft.isLeader()) {
            return Optional.empty();
        }
        final Progress progress = status().progressAt(slot);
        if (nodeId == ids.ownId()) {
            progress.onCommitReported(raft.commitIndex());
        }
        return Optional.of(progress);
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
            // The core keeps an answer only while it waits for a write.
            if (ids.isCrowded() && writes.oldestNumber() == 0 && !output.hasWrite()) {
                ids.forgetOthers(status());
            }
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
            throw refused(Refusal.NO_LEADER);
        }
    }

    private void requireRoomForRead(final byte[] context) {
        Objects.requireNonNull(context, "context");
        requireLeader();
        if (reads.isFull()) {
            throw refused(Refusal.BACK_PRESSURED);
        }
    }

    private RefusedException refused(final long reason) {
        return new RefusedException(reason, status(), ids);
    }

    private long accepted(final long result) {
        if (result < 0) {
            throw refused(result);
        }
        return result;
    }
}
