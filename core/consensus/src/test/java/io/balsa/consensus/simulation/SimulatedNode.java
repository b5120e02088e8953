package io.balsa.consensus.simulation;

import static io.balsa.consensus.simulation.SafetyChecker.require;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.Role;
import io.balsa.consensus.SnapshotVerdict;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import org.jspecify.annotations.Nullable;

/**
 * A core with its disk and its state machine. It processes the output of the core, and checks each promise in a message against the disk.
 */
final class SimulatedNode extends PromiseChecker implements Receiver {
    private final Membership firstMembership;
    private final SimulatedCluster cluster;
    private final SimulatedDisk disk = new SimulatedDisk();
    private final SimulatedClock clock;
    private final PendingRequests requests = new PendingRequests();
    private RaftConfig config;
    private Raft raft;
    private boolean up = true;
    private long takenIndex;
    private long appliedIndex;
    private long seenCommitIndex;
    private long ledTerm;
    private long wantedSnapshotIndex;
    private Message.@Nullable SnapshotOffer offer;
    private boolean offerSaved;
    private boolean doubting;
    private boolean transfersWithoutTail;
    /** Index of an entry that this node has lost without knowing it; 0 for none. The other nodes know it. */
    private long unknownLossIndex;

    SimulatedNode(
            final RaftConfig config,
            final Membership firstMembership,
            final SimulatedClock clock,
            final SimulatedCluster cluster) {
        this.config = config;
        this.firstMembership = firstMembership;
        this.clock = clock;
        this.cluster = cluster;
        raft = recover();
    }

    @Override
    public int id() {
        return config.nodeId();
    }

    @Override
    public Raft raft() {
        return raft;
    }

    @Override
    SimulatedDisk disk() {
        return disk;
    }

    SimulatedClock clock() {
        return clock;
    }

    RaftConfig config() {
        return config;
    }

    boolean isUp() {
        return up;
    }

    long appliedIndex() {
        return appliedIndex;
    }

    PendingRequests requests() {
        return requests;
    }

    // ---- events

    void crash() {
        up = false;
        requests.clear();
        endOffer(false);
        disk.crash(cluster.random());
    }

    /**
     * The disk is replaced by an older state.
     *
     * @param knownIndex index up to which the other nodes know that this node had all committed entries
     */
    void loseDisk(final long knownIndex) {
        crash();
        disk.lose(cluster.random().nextBoolean());
        final long lastIndex = disk.log().lastIndex();
        if (lastIndex < knownIndex && cluster.random().nextBoolean()) {
            unknownLossIndex = lastIndex + 1 + cluster.random().nextInt((int) (knownIndex - lastIndex));
        } else {
            disk.voteFrom(Math.max(disk.voteFromIndex(), 1 + cluster.random().nextInt((int) knownIndex)));
        }
    }

    /** Another node reports a loss. This happens before any message between them. */
    void hearOfLoss() {
        if (unknownLossIndex > 0) {
            raft.onRecalled(unknownLossIndex);
            disk.voteFrom(Math.max(disk.voteFromIndex(), unknownLossIndex));
            unknownLossIndex = 0;
        }
    }

    boolean lacksEntries() {
        return disk.voteFromIndex() > 0 || unknownLossIndex > 0;
    }

    void restart() {
        up = true;
        ledTerm = 0;
        config = config.toBuilder()
                .firstReadId(config.firstReadId() + 1_000_000)
                .seed(cluster.random().nextLong())
                .build();
        raft = recover();
        // The repairs of recovery are durable before the node takes part.
        drain();
        if (disk.needsSync()) {
            disk.beginSync();
            raft.onPersisted(disk.endSync());
        }
    }

    private Raft recover() {
        final @Nullable Snapshot snapshot = disk.snapshot();
        final long snapshotIndex = snapshot == null ? 0 : snapshot.index();
        takenIndex = snapshotIndex;
        appliedIndex = snapshotIndex;
        seenCommitIndex = 0;
        wantedSnapshotIndex = 0;
        doubting = false;
        final Raft recovered = new Raft(
                config,
                new RecoveredState(
                                snapshot == null ? firstMembership : snapshot.membership(),
                                disk.term(),
                                disk.votedFor(),
                                disk.log().termTable(),
                                snapshotIndex,
                                snapshotIndex)
                        .votingFrom(disk.voteFromIndex()));
        tellMembershipEntries(recovered, snapshotIndex + 1);
        return recovered;
    }

    void drain() {
        raft.onClock(clock.nowNs());
        raft.drain(this);
        check();
    }

    void propose(final int count) {
        final long firstIndex = raft.propose(count, cluster.random().nextInt(20));
        if (firstIndex > 0) {
            for (int i = 0; i < count; i++) {
                append(raft.term(), cluster.nextValue());
            }
        }
    }

    void proposeMembership(final MembershipChange change) {
        final long index = raft.proposeMembership(change, 1);
        cluster.note("    %s: %d", change, index);
        if (index > 0) {
            append(raft.term(), cluster.nextChange(change));
        }
    }

    void requestRead() {
        onReadAsked(raft.requestRead());
    }

    void requestLeaseRead() {
        onReadAsked(raft.requestLeaseRead(clock.nowNs()));
    }

    private void onReadAsked(final long readId) {
        if (readId > 0) {
            requests.onReadAsked(readId, cluster.checker().committedIndex());
        }
    }

    /** @param withoutTail whether the target may lack entries */
    void transferLeadership(final int targetId, final boolean withoutTail) {
        final boolean joins = raft.status().transferTargetId() == targetId && transfersWithoutTail == withoutTail;
        final int refusal = withoutTail ? raft.transferWithoutTail(targetId) : raft.transferLeadership(targetId);
        if (refusal == 0 && !joins) {
            transfersWithoutTail = withoutTail;
            requests.onTransferAsked(targetId);
        }
    }

    void configure(final RaftConfig newConfig) {
        config = newConfig;
        raft.configure(newConfig);
    }

    // ---- log and state machine

    @Override
    public int room(final long prevIndex, final long term, final int entryCount) {
        final long lastHeld = Math.min(prevIndex + entryCount, disk.log().lastIndex());
        if (!disk.isFull()) {
            return entryCount;
        }
        // If the log has the last of these entries, it also has those before it.
        return lastHeld > prevIndex && disk.log().holds(lastHeld, term) ? (int) (lastHeld - prevIndex) : 0;
    }

    @Override
    public void write(final long firstIndex, final long prevIndex, final long term, final long[] values) {
        if (firstIndex <= disk.log().lastIndex()) {
            disk.log().truncate(firstIndex);
        }
        require(firstIndex == disk.log().lastIndex() + 1, "contract", "a gap: node=%s first=%d", this, firstIndex);
        for (int i = (int) (firstIndex - prevIndex) - 1; i < values.length; i++) {
            append(term, values[i]);
        }
        tellMembershipEntries(raft, firstIndex);
    }

    private void tellMembershipEntries(final Raft told, final long firstIndex) {
        for (long index = firstIndex; index <= disk.log().lastIndex(); index++) {
            if (cluster.changeOf(disk.log().valueAt(index)) != null) {
                told.onMembershipEntry(index);
            }
        }
    }

    private void append(final long term, final long value) {
        disk.log().append(term, value);
        cluster.checker().onWritten(this, disk.log().lastIndex());
    }

    /** Applies this number of the committed entries. */
    void apply(final int most) {
        for (int i = 0; i < most && appliedIndex < takenIndex; i++) {
            appliedIndex++;
            final @Nullable MembershipChange change =
                    cluster.changeOf(disk.log().valueAt(appliedIndex));
            if (change != null) {
                final Membership next = SafetyChecker.changed(raft.membership(), change);
                cluster.checker().onMembershipApplied(this, appliedIndex, next);
                raft.applyMembership(appliedIndex, next);
            }
        }
    }

    /** Compares the core with its output, and passes new events to the checker. */
    void check() {
        if (disk.voteFromIndex() > 0 && raft.status().mayVote()) {
            disk.voteFrom(0);
        }
        final SafetyChecker checker = cluster.checker();
        final long untold = raft.lastIndex() - disk.log().lastIndex();
        // Only a leader that has not reported the first entry of its term can be ahead of its log.
        require(
                untold == 0 || (untold == 1 && raft.isLeader()),
                "contract",
                "the core knows another log than the disk: node=%s lastIndex=%d",
                this,
                raft.lastIndex());
        require(raft.commitIndex() >= seenCommitIndex, "commit index fell", "node=%s was=%d", this, seenCommitIndex);
        while (seenCommitIndex < raft.commitIndex()) {
            checker.onCommitted(this, ++seenCommitIndex);
        }
        if (raft.isLeader() && raft.term() > ledTerm) {
            ledTerm = raft.term();
            checker.onElected(this);
        }
    }

    // ---- snapshots

    /** Saves the applied state as a snapshot, and removes some of the entries that it contains. */
    void takeSnapshot() {
        if (appliedIndex == 0) {
            return;
        }
        disk.save(new Snapshot(raft.membership(), disk.log().prefix((int) appliedIndex)));
        final long newest = Math.min(appliedIndex, raft.status().persistedIndex());
        final long base = disk.log().baseIndex();
        final long index = base + cluster.random().nextInt((int) Math.max(newest - base, 0) + 1);
        disk.compact(index);
        raft.onCompacted(index);
        wantedSnapshotIndex = 0;
    }

    /** Returns whether another node waits for a snapshot that this node can now take. */
    boolean isSnapshotDue() {
        return wantedSnapshotIndex > 0 && appliedIndex >= wantedSnapshotIndex;
    }

    /** This node no longer trusts its state machine. */
    void askForSnapshot() {
        doubting = true;
        raft.requestSnapshot();
    }

    boolean doubtsItself() {
        return doubting;
    }

    boolean isFetching() {
        return offer != null;
    }

    @Override
    public void onSnapshotOffer(final Message.SnapshotOffer newOffer, final SnapshotVerdict verdict) {
        cluster.note("    %s", verdict);
        if (verdict == SnapshotVerdict.WANTED) {
            endOffer(false);
            offer = newOffer;
            offerSaved = false;
        } else {
            cluster.report(newOffer, verdict == SnapshotVerdict.UNNEEDED);
        }
    }

    /** Saves the offered snapshot, or installs it once it is saved. */
    void fetch() {
        if (offer == null) {
            return;
        }
        if (!offerSaved) {
            disk.save(offer.snapshot());
            offerSaved = true;
            return;
        }
        final Snapshot snapshot = offer.snapshot();
        final boolean installed = raft.installSnapshot(snapshot.index(), snapshot.term(), snapshot.membership());
        cluster.note("    installed=%s", installed);
        if (installed) {
            doubting = false;
            disk.installSnapshot(snapshot);
            takenIndex = snapshot.index();
            appliedIndex = snapshot.index();
            cluster.checker().onMembershipApplied(this, snapshot.index(), snapshot.membership());
        }
        endOffer(true);
    }

    void abandonFetch() {
        if (offer != null) {
            raft.abandonSnapshot();
            endOffer(false);
        }
    }

    private void endOffer(final boolean succeeded) {
        if (offer != null) {
            cluster.report(offer, succeeded);
            offer = null;
        }
    }

    // ---- output of the core

    @Override
    protected boolean send(final Message message) {
        return unknownLossIndex == 0 && cluster.network().send(message);
    }

    @Override
    public boolean sendReadRequest(final int peerId, final long term, final long readId, final boolean unanimous) {
        if (unanimous) {
            requests.onConfirmationAsked(readId);
        }
        return super.sendReadRequest(peerId, term, readId, unanimous);
    }

    @Override
    public void onEntriesLost(final long index) {
        disk.voteFrom(Math.max(disk.voteFromIndex(), index));
    }

    @Override
    protected int entriesTaken(final int entryCount) {
        return entryCount > 1 && cluster.random().nextInt(4) == 0 ? entryCount - 1 : entryCount;
    }

    @Override
    protected @Nullable Snapshot newestSnapshot(final long minIndex) {
        final @Nullable Snapshot snapshot = disk.snapshot();
        if (snapshot == null || snapshot.index() < minIndex) {
            wantedSnapshotIndex = Math.max(minIndex, 1);
            return null;
        }
        return snapshot;
    }

    @Override
    public void onHardState(final long sequence, final long term, final int votedFor) {
        disk.storeHardState(term, votedFor);
        disk.request(sequence);
    }

    @Override
    public void onTermStart(final long index, final long term) {
        require(index == disk.log().lastIndex() + 1, "contract", "term start: node=%s index=%d", this, index);
        append(term, cluster.nextValue());
    }

    @Override
    public void onLeaveJoint(final long index, final long term) {
        require(index == disk.log().lastIndex() + 1, "contract", "leave joint: node=%s index=%d", this, index);
        append(term, cluster.nextChange(MembershipChange.leaveJoint()));
    }

    @Override
    public void onAppend(final long sequence, final long firstIndex, final long lastIndex) {
        require(lastIndex == disk.log().lastIndex(), "contract", "append: node=%s last=%d", this, lastIndex);
        disk.request(sequence);
    }

    @Override
    public long onCommit(final long commitIndex) {
        require(commitIndex > takenIndex, "contract", "commit told falls: node=%s index=%d", this, commitIndex);
        require(commitIndex <= raft.commitIndex(), "contract", "commit: node=%s index=%d", this, commitIndex);
        require(
                config.maxApplyAheadEntries() > 0 || disk.durableLog().lastIndex() >= commitIndex,
                "persist before apply",
                "node=%s index=%d",
                this,
                commitIndex);
        final boolean takesAll = cluster.isCalm() || cluster.random().nextInt(3) > 0;
        takenIndex = takesAll ? commitIndex : takenIndex + cluster.random().nextInt((int) (commitIndex - takenIndex));
        return takenIndex;
    }

    @Override
    public void onReadReady(final long readId, final long index) {
        requests.onReadReady(readId, index);
        require(index <= cluster.checker().committedIndex() || index <= raft.commitIndex(), "reads", "node=%s", this);
    }

    @Override
    public void onReadRefused(final long readId) {
        requests.onReadRefused(readId);
    }

    @Override
    public void onTransferEnded(final int targetId, final boolean succeeded) {
        cluster.note("    transfer ended: target=%d succeeded=%s", targetId, succeeded);
        requests.onTransferEnded(targetId);
    }

    @Override
    public void onRoleChange(final Role role, final long term, final int leaderId) {
        require(
                role == raft.role() && term == raft.term() && leaderId == raft.leaderId(),
                "contract",
                "role told: node=%s",
                this);
    }

    @Override
    public String toString() {
        return id() + "[" + raft.role() + " term=" + raft.term() + " commit=" + raft.commitIndex() + "/" + appliedIndex
                + " last=" + disk.log().lastIndex() + "/"
                + disk.log().termAt(disk.log().lastIndex()) + " base="
                + disk.log().baseIndex() + " " + raft.membership() + (requests.isEmpty() ? "" : " " + requests) + "]";
    }
}
