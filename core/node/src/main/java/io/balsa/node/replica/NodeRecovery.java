package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.disk.DiskState;
import io.balsa.consensus.OriginReport;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.TermTable;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.LogCursor;
import io.balsa.log.ReplicaLog;
import io.balsa.log.directory.LogOrigin;
import io.balsa.log.directory.NewestSnapshot;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.log.state.CommitMark;
import io.balsa.log.state.Origin;
import io.balsa.log.state.ReplicaState;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.peers.PeerOrigins;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.statemachine.DiskStateMachine;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the storage at the start of a replica: identity, hard state, newest snapshot, log and the terms of the log.
 *
 * <p>All data is checked before it is used. If a check fails, the node does not start, and the message says what to do. Threading: one
 * thread at a time.
 */
public final class NodeRecovery {
    private final ReplicaConfig config;
    private final ReplicaStorage storage;
    private final SnapshotStore snapshots;
    private final @Nullable SnapshotFile snapshot;
    private final ReplicaLog log;
    private @Nullable DiskState diskState;
    /** Index at which the node starts: that of the snapshot, or of the state on disk. */
    private long appliedIndex;

    private Membership membership;
    private boolean isNew;

    private NodeRecovery(final ReplicaConfig config, final ReplicaStorage storage, final SnapshotStore snapshots) {
        this.config = config;
        this.storage = storage;
        this.snapshots = snapshots;
        log = storage.log();
        snapshot = snapshots.latest();
        appliedIndex = snapshots.newestIndex();
        membership = snapshot == null
                ? Membership.ofVoters(storage.firstMembers())
                : snapshot.head().membership();
    }

    /** Finds the newest snapshot of a replica, and makes its log continue from there. */
    public static NodeRecovery open(final Disk disk, final ReplicaConfig config, final ReplicaStorage storage) {
        return open(
                config,
                storage,
                SnapshotStore.open(
                        disk,
                        storage.directory(),
                        storage.identity(),
                        config.snapshots(),
                        storage.log().baseIndex()));
    }

    /** Like the other {@code open}, with snapshots that the caller has opened. */
    public static NodeRecovery open(
            final ReplicaConfig config, final ReplicaStorage storage, final SnapshotStore snapshots) {
        snapshots.damages().forEach(damage -> NodeEvents.snapshotSetAside(config.nodeId(), damage));
        // Read the log's origin only for this check. Do not keep it, because the snapshot may then replace the log.
        discardIfOfOtherLog(snapshots, storage, storage.openOrigin(Origin.NONE::number));
        storage.continueFrom(newestOf(snapshots));
        return new NodeRecovery(config, storage, snapshots);
    }

    /** Uses this object as the membership if it is equal, which saves a host some memory for each replica. */
    public void share(final Membership known) {
        membership = known.equals(membership) ? known : membership;
    }

    /**
     * Returns the cluster id and node id of the data directory, and the random number that distinguishes this directory from other
     * directories with the same ids.
     */
    public StorageIdentity identity() {
        return storage.identity();
    }

    public ReplicaState state() {
        return storage.state();
    }

    public ReplicaLog log() {
        return log;
    }

    /**
     * Finds the log's origin (its random id).
     *
     * @param random returns the number for a new origin
     */
    public LogOrigin openOrigin(final LongSupplier random) {
        return storage.openOrigin(random);
    }

    public SnapshotStore snapshots() {
        return snapshots;
    }

    /** Opens a state on disk, and moves the start of the node to its index. The entries up to there were applied, so they are committed. */
    public void openState(final DiskStateMachine machine, final Disk disk) {
        useState(new DiskState(machine, disk, storage.directory(), identity(), snapshots::newestIndex));
    }

    /** Like {@link #openState}, with a state that the caller has opened. */
    public void useState(final DiskState opened) {
        diskState = opened;
        final LogCursor cursor = log.newCursor();
        final long stateIndex = diskState.recover(cursor, log.lastIndex());
        forEachMembershipEntry(index -> {
            cursor.seek(index);
            if (cursor.next(stateIndex)) {
                membership = MembershipApplier.after(
                        membership, cursor.buffer(), cursor.payloadOffset(), cursor.payloadLength());
            }
        });
        appliedIndex = stateIndex;
    }

    /** Starts a group that a split has just created. Its snapshot is loaded like a received one, so that the loop does not wait for it. */
    public void startAsNew(final @Nullable DiskState opened) {
        diskState = opened;
        isNew = true;
    }

    /** Returns the members at the index at which the node starts. */
    public Membership membership() {
        return membership;
    }

    /** Creates the core. */
    Raft newCore(final RaftConfig raftConfig) {
        final Raft raft = new Raft(raftConfig, recoveredState());
        final CommitMark commit = state().readCommit();
        raft.history().recover(commit.index(), commit.term(), commit.termStarts());
        return raft;
    }

    /** Returns the initial state for the consensus core. */
    public RecoveredState recoveredState() {
        return new RecoveredState(
                        membership(),
                        state().term(),
                        state().votedFor(),
                        terms(),
                        appliedIndex,
                        appliedIndex,
                        state().mustCatchUpTo())
                .withMembershipMark(state().membershipIndex(), state().membershipTerm());
    }

    /** Gives the consumer the indexes of the membership entries that the node must still apply, in order. */
    void forEachMembershipEntry(final LongConsumer consumer) {
        if (holdsRecoveredEntries()) {
            storage.recoveredEntries().forEachMembershipEntry(index -> {
                if (index > appliedIndex) {
                    consumer.accept(index);
                }
            });
        }
    }

    /** Gives the state on disk, if there is one, to its agent. */
    void attach(final ApplyAgent apply) {
        if (diskState != null) {
            apply.state().snapshots().keepOnDisk(diskState);
        }
    }

    /** Loads the newest snapshot, if there is one. This does not use the log. */
    void loadSnapshot(final ApplyAgent apply) {
        if (snapshot != null && !isNew) {
            try (SnapshotReader reader = snapshots.newReader(snapshot)) {
                apply.state().snapshots().restore(reader);
            }
        }
    }

    /** With a state on disk, continues from the snapshot to the index of that state. */
    void replay(final ApplyAgent apply, final RaftStatus raft) {
        if (diskState != null && !isNew) {
            apply.state().snapshots().replay();
        }
        final int nodeId = config.nodeId();
        apply.state()
                .rights()
                .start(
                        log.newCursor(),
                        log.lastIndex(),
                        raft::persistedIndex,
                        () -> raft.mayVote() && raft.membership().contains(nodeId));
    }

    /** Discards a received snapshot that matches the log by index and term, but belongs to a log with another origin (random id). */
    private static void discardIfOfOtherLog(
            final SnapshotStore snapshots, final ReplicaStorage storage, final LogOrigin origin) {
        final NewestSnapshot newest = newestOf(snapshots);
        final OriginReport own = PeerOrigins.reportOf(origin);
        if (own.rulesOutSnapshot(newest.index(), origin.awaitedNumber()) && storage.hasEntryOf(newest)) {
            snapshots.hideAfter(origin.get().index() - 1);
            snapshots.deleteHidden();
        }
    }

    private static NewestSnapshot newestOf(final SnapshotStore snapshots) {
        final SnapshotFile snapshot = snapshots.latest();
        return snapshot == null
                ? NewestSnapshot.NONE
                : new NewestSnapshot(snapshot.head().index(), snapshot.head().term());
    }

    /**
     * Returns whether the log still contains the recovered entries. Returns false if a snapshot has replaced the log after these
     * entries were read from disk.
     */
    private boolean holdsRecoveredEntries() {
        return log.lastIndex() > log.baseIndex();
    }

    private TermTable terms() {
        final TermTable terms = new TermTable(log.baseIndex(), log.baseTerm());
        final TermRunCollector collector = new TermRunCollector(terms);
        if (holdsRecoveredEntries()) {
            storage.recoveredEntries().forEachTermRun(collector::onTermRun);
            collector.end(log.lastIndex());
        }
        return terms;
    }

    /** Fills a term table from runs (ranges of entries with the same term). Each run ends where the next one starts. */
    private static final class TermRunCollector {
        private final TermTable terms;
        private long firstIndex;
        private long term;

        TermRunCollector(final TermTable terms) {
            this.terms = terms;
        }

        void onTermRun(final long nextFirstIndex, final long nextTerm) {
            end(nextFirstIndex - 1);
            firstIndex = nextFirstIndex;
            term = nextTerm;
        }

        void end(final long lastIndex) {
            if (firstIndex > 0 && lastIndex >= firstIndex) {
                terms.append(lastIndex - firstIndex + 1, term);
            }
        }
    }
}
