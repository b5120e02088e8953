package io.balsa.consensus.explorer;

import io.balsa.consensus.OriginReport;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.Rest;
import io.balsa.consensus.Role;
import io.balsa.consensus.SnapshotVerdict;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChanger;
import io.balsa.consensus.membership.MembershipRefusedException;
import io.balsa.consensus.simulation.Message;
import io.balsa.consensus.simulation.MessagingOutput;
import io.balsa.consensus.simulation.Receiver;
import io.balsa.consensus.simulation.SimulatedLog;
import io.balsa.consensus.simulation.Snapshot;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A core with its disk. It consists only of arrays and numbers, so that {@link ObjectGraph} can copy it. */
final class ExploredNode extends MessagingOutput implements Receiver, Rest.Output {
    /**
     * A pending write of the hard state, of a mark or of the log, which are separate files.
     *
     * @param index the index of a mark
     * @param log null for the other files; never changed
     */
    private record Write(
            File file,
            long sequence,
            long term,
            int votedFor,
            long index,
            @Nullable SimulatedLog log) {}

    private enum File {
        HARD_STATE,
        LOG,
        LOSS_MARK,
        MEMBERSHIP_MARK
    }

    private static final Write[] NO_WRITES = {};
    private static final Message[] NO_MESSAGES = {};

    private final RaftConfig config;
    private final Membership firstMembership;
    private final boolean syncs;
    private final Links links = new Links();

    private Raft raft;
    private boolean mayRest;
    private boolean letsLearnersRejoin;
    private boolean awaitsLeader;
    private boolean hasFailover;
    private boolean hasBacklog;
    private SimulatedLog log;
    private SimulatedLog durableLog;
    private @Nullable SimulatedLog copiedLog;
    private long nextTickNs;
    private long durableTerm;
    private int durableVote;
    private long lostIndex;
    private long membershipIndex;
    private long membershipTerm;
    private boolean hasLostDisk;
    private boolean usesOrigins;
    private Membership committedUnder;
    private Write[] writes = NO_WRITES;
    private Message[] sent = NO_MESSAGES;
    private long takenIndex;
    private long appliedIndex;
    private long readId;
    private long readMustSee;

    ExploredNode(final RaftConfig config, final Membership firstMembership, final boolean syncs) {
        this.config = config;
        this.firstMembership = firstMembership;
        this.syncs = syncs;
        committedUnder = firstMembership;
        log = SimulatedLog.empty();
        durableLog = SimulatedLog.empty();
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
    public SimulatedLog log() {
        return log;
    }

    /** Returns the membership whose quorum determined the current commit index. */
    Membership committedUnder() {
        return committedUnder;
    }

    long durableTerm() {
        return durableTerm;
    }

    SimulatedLog durableLog() {
        return durableLog;
    }

    /** Returns whether this disk replaced another one on which more was durable. */
    boolean hasLostDisk() {
        return hasLostDisk;
    }

    boolean hasMarkAfterCopy() {
        return copiedLog != null && membershipIndex > copiedLog.lastIndex();
    }

    long nextTickNs() {
        return nextTickNs;
    }

    Links links() {
        return links;
    }

    boolean isResting() {
        return mayRest && raft.rest().isResting();
    }

    boolean isReading() {
        return readId != 0;
    }

    boolean awaitsLeader() {
        return awaitsLeader;
    }

    boolean hasWrites() {
        return writes.length > 0;
    }

    /** Returns the messages sent since the last call. */
    Message[] takeSent() {
        final Message[] taken = sent;
        sent = NO_MESSAGES;
        return taken;
    }

    // ---- events

    void allowRest() {
        mayRest = true;
    }

    void allowFailover() {
        hasFailover = true;
        raft.wantLease(false);
        raft.failover();
    }

    boolean hasFailover() {
        return hasFailover;
    }

    void fallBehind() {
        hasBacklog = true;
        raft.failover().onBacklog(1_000_000);
    }

    boolean hasBacklog() {
        return hasBacklog;
    }

    void onRefused() {
        final int leaderId = raft.leaderId();
        raft.onPeerUnreachable(leaderId);
        raft.failover().onPeerDown(leaderId, false);
    }

    void restEarly() {
        raft.rest().beginEarly(this, links.presentMask(raft.membership(), id()));
    }

    void receiveParts() {
        raft.onPartReceived(raft.leaderId());
        raft.onPartReceived(raft.leaderId());
    }

    void awaitLeader(final boolean awaits) {
        awaitsLeader = awaits;
        raft.onApplyAwaitsLeader(awaits);
    }

    void allowRejoin() {
        letsLearnersRejoin = true;
    }

    void receive(final Message message) {
        if (letsLearnersRejoin && message instanceof Message.ReadRequest request && request.unanimous()) {
            raft.onRejoinRequest(request.from(), request.term(), request.readId());
        } else {
            message.deliver(this);
        }
    }

    void persist() {
        final Write write = writes[0];
        writes = Arrays.copyOfRange(writes, 1, writes.length);
        switch (write.file) {
            case HARD_STATE -> {
                durableTerm = write.term;
                durableVote = write.votedFor;
            }
            case LOG -> durableLog = write.log;
            case LOSS_MARK -> lostIndex = write.index;
            case MEMBERSHIP_MARK -> {
                membershipIndex = write.index;
                membershipTerm = write.term;
            }
        }
        raft.onPersisted(write.sequence);
    }

    /** @param logWritten whether the operating system has written the log, but not the hard state */
    void crash(final boolean logWritten) {
        if (mayRest) {
            links.cutAll();
        }
        if (logWritten) {
            durableLog = log.copy();
        }
        log = durableLog.copy();
        writes = NO_WRITES;
        takenIndex = 0;
        appliedIndex = 0;
        readId = 0;
        awaitsLeader = false;
        raft = recover();
        if (hasFailover) {
            allowFailover();
        }
        Violation.unless(
                hasLostDisk || raft.commitIndex() >= membershipIndex,
                "marks: node %d has forgotten that the membership at index %d is committed",
                id(),
                membershipIndex);
        // The repairs of recovery are durable before the node takes part.
        raft.drain(this);
        while (hasWrites()) {
            persist();
        }
    }

    /** The other nodes first report what they remember of this node. They may only know of the first entry. */
    void loseDisk() {
        durableLog = SimulatedLog.empty();
        durableTerm = 0;
        durableVote = 0;
        hasLostDisk = true;
        membershipIndex = 0;
        crash(false);
        raft.onRecalled(1);
    }

    void copyLog() {
        copiedLog = durableLog;
    }

    void revertLog() {
        durableLog = Objects.requireNonNull(copiedLog);
        hasLostDisk = true;
        crash(false);
        raft.onRecalled(membershipIndex);
    }

    void repairLog() {
        lostIndex = durableLog.lastIndex();
        membershipTerm = 0;
        revertLog();
    }

    void restore(final OldDisk disk) {
        usesOrigins = true;
        log = disk.log();
        durableLog = log.copy();
        durableTerm = log.termAt(log.lastIndex());
        raft = new Raft(
                config, new RecoveredState(firstMembership, durableTerm, 0, log.termTable(), disk.commitIndex(), 0));
    }

    void install(final OldDisk source) {
        final SimulatedLog entries = source.log().prefix(source.commitIndex());
        final int index = entries.lastIndex();
        final long origin = source.origin().number();
        if (!raft.holdsSnapshot(index, entries.termAt(index), origin)) {
            log = entries;
            durableLog = log.copy();
        }
        raft.installSnapshot(index, entries.termAt(index), origin, firstMembership);
        Violation.unless(raft.lastIndex() == log.lastIndex(), "the core of node %d keeps entries of another log", id());
    }

    void meet(final int laterId, final OldDisk disk) {
        raft.origins().onReport(laterId, disk.origin());
        raft.delayFirstElection(Plan.ELECTION_TICKS + 1);
    }

    void ignoreLeases() {
        raft.configure(config.toBuilder().leaseDurationNs(0).checkQuorum(false).build());
    }

    void forbidLease(final long nowNs) {
        raft.allowLease(false);
        Violation.unless(!raft.tryLease(nowNs), "node %d keeps a forbidden lease", id());
    }

    private Message stamped(final Message message) {
        return message instanceof Message.Append append
                        && append.values().length > 0
                        && append.entriesTerm() != append.prevTerm()
                ? new Message.Stamped(
                        id(), append.to(), log.stampAt(append.prevIndex()), log.stampAt(append.prevIndex() + 1), append)
                : message;
    }

    private OriginReport origin() {
        return Forks.originOf(log, raft.commitIndex());
    }

    private Raft recover() {
        final RecoveredState recoveredState =
                RecoveredState.of(firstMembership, durableTerm, durableVote, log.termTable());
        final Raft recovered = new Raft(
                config, recoveredState.votingFrom(lostIndex).withMembershipMark(membershipIndex, membershipTerm));
        tellMembershipEntries(recovered, 1);
        return recovered;
    }

    /** Drains until there is no more output. */
    void settle(final long nowNs) {
        raft.onClock(nowNs);
        boolean told;
        do {
            final long commitIndex = raft.commitIndex();
            told = mayRest
                    ? raft.rest().drain(this, links.presentMask(raft.membership(), id()), true)
                    : raft.drain(this);
            if (raft.commitIndex() > commitIndex) {
                committedUnder = raft.membership();
            }
            // Apply first, so that a membership that is offered too early finds no mark.
            told |= apply();
            while (!syncs && hasWrites()) {
                persist();
                told = true;
            }
        } while (told);
        if (usesOrigins && !origin().equals(raft.origins().of(id()))) {
            raft.origins().onOwn(origin());
        }
    }

    void timeOut() {
        for (int i = 0; i < Plan.ELECTION_TICKS; i++) {
            raft.tick();
        }
    }

    /** A late tick does not delay the next one, so two ticks can come together. Further missed ticks are skipped. */
    void tick(final long nowNs) {
        nextTickNs = Math.max(nextTickNs + Plan.FAST_TICK_NS, nowNs);
        raft.tick();
    }

    void propose() {
        final long index = raft.propose(1);
        if (index > 0) {
            log.append(raft.term(), valueOf(index));
        }
    }

    void proposeMembership(final MembershipChange change, final int number) {
        final long index = raft.proposeMembership(change, 0);
        if (index > 0) {
            log.append(raft.term(), Changes.valueOf(number));
        }
    }

    void read(final long mustSee, final boolean byLease, final long nowNs) {
        if (byLease && hasFailover) {
            raft.wantLease(true);
        }
        final long id = byLease ? raft.requestLeaseRead(nowNs) : raft.requestRead();
        if (id > 0) {
            readId = id;
            readMustSee = mustSee;
        }
    }

    @Override
    public void write(final long firstIndex, final long prevIndex, final long term, final long[] values) {
        if (firstIndex <= log.lastIndex()) {
            log.truncate(firstIndex);
        }
        for (int i = (int) (firstIndex - prevIndex) - 1; i < values.length; i++) {
            log.append(term, values[i]);
        }
        tellMembershipEntries(raft, firstIndex);
    }

    @Override
    public void onSnapshotOffer(final Message.SnapshotOffer offer, final SnapshotVerdict verdict) {
        throw new IllegalStateException("no snapshots here: offer=" + offer);
    }

    private void tellMembershipEntries(final Raft told, final long firstIndex) {
        for (long index = firstIndex; index <= log.lastIndex(); index++) {
            if (Changes.isChange(log.valueAt(index))) {
                told.onMembershipEntry(index);
            }
        }
    }

    private boolean apply() {
        boolean applied = false;
        while (appliedIndex < takenIndex && !awaitsLeader) {
            appliedIndex++;
            final long value = log.valueAt(appliedIndex);
            if (Changes.isChange(value)) {
                Violation.unless(
                        membershipIndex >= appliedIndex,
                        "marks: node %d applies the membership at index %d, and would forget it in a crash",
                        id(),
                        appliedIndex);
                raft.applyMembership(appliedIndex, changed(raft.membership(), Changes.changeOf(value)));
            }
            applied = true;
        }
        return applied;
    }

    private static Membership changed(final Membership membership, final MembershipChange change) {
        try {
            return MembershipChanger.apply(membership, change);
        } catch (final MembershipRefusedException e) {
            return membership;
        }
    }

    /** This value is unique: each term has one leader, and a leader writes each index once. */
    private long valueOf(final long index) {
        return usesOrigins
                ? Forks.valueAt(log, index, raft.term(), id())
                : raft.term() * 10_000 + id() * 1_000L + index;
    }

    private void request(final Write write) {
        writes = Arrays.copyOf(writes, writes.length + 1);
        writes[writes.length - 1] = write;
    }

    // ---- output of the core

    @Override
    public boolean sendRest(final int peerId, final long term, final long index) {
        return send(new Message.Rest(id(), peerId, term, index));
    }

    @Override
    public boolean sendWake(final int peerId) {
        return send(new Message.Wake(id(), peerId));
    }

    @Override
    protected boolean send(final Message message) {
        if (!links.accepts(message.to())) {
            return false;
        }
        // A Wake says nothing about the log.
        Violation.unless(
                message instanceof Message.Wake || raft.status().mayVote() == (lostIndex == 0),
                "marks: node %d sends %s, but its durable loss mark is %d",
                id(),
                message,
                lostIndex);
        sent = Arrays.copyOf(sent, sent.length + 1);
        sent[sent.length - 1] =
                usesOrigins ? new Message.WithOrigin(id(), message.to(), origin(), stamped(message)) : message;
        return true;
    }

    @Override
    protected int entriesTaken(final int entryCount) {
        return entryCount;
    }

    @Override
    protected @Nullable Snapshot newestSnapshot(final long minIndex) {
        return null;
    }

    @Override
    public void onHardState(final long sequence, final long term, final int votedFor) {
        request(new Write(File.HARD_STATE, sequence, term, votedFor, 0, null));
    }

    @Override
    public boolean onLossMark(final long sequence, final long index) {
        request(new Write(File.LOSS_MARK, sequence, 0, 0, index, null));
        return true;
    }

    @Override
    public boolean onMembershipMark(final long sequence, final long index, final long term) {
        request(new Write(File.MEMBERSHIP_MARK, sequence, term, 0, index, null));
        return true;
    }

    @Override
    public void onTermStart(final long index, final long term) {
        log.append(term, valueOf(index));
    }

    @Override
    public void onLeaveJoint(final long index, final long term) {
        log.append(term, Changes.LEAVE_JOINT);
    }

    @Override
    public void onAppend(final long sequence, final long firstIndex, final long lastIndex) {
        request(new Write(File.LOG, sequence, 0, 0, 0, log.copy()));
    }

    @Override
    public long onCommit(final long commitIndex) {
        takenIndex = commitIndex;
        return commitIndex;
    }

    @Override
    public void onReadReady(final long id, final long index) {
        if (readId != 0 && id >= readId) {
            Violation.unless(
                    index >= readMustSee,
                    "linearizable reads: a read on node %d sees index %d, but %d was committed before it was asked for",
                    id(),
                    index,
                    readMustSee);
            readId = 0;
        }
    }

    @Override
    public void onReadRefused(final long id) {
        readId = 0;
    }

    @Override
    public void onTransferEnded(final int targetId, final boolean succeeded) {}

    @Override
    public void onRoleChange(final Role role, final long term, final int leaderId) {}

    @Override
    public String toString() {
        return id() + ": " + raft.role() + " term=" + raft.term() + " commit=" + raft.commitIndex() + " log=" + log
                + " durable=" + durableLog + " " + raft.membership();
    }
}
