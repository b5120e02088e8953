package io.balsa.log.shared;

import io.balsa.disk.Damage;
import io.balsa.disk.SnapshotRecord;
import io.balsa.disk.SnapshotSlot;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.ReplicaLog;
import io.balsa.log.directory.HostLayout;
import io.balsa.log.directory.LoopStorage;
import io.balsa.log.directory.NewestSnapshot;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.log.format.LogManifest;
import io.balsa.log.segment.EntryBytes;
import io.balsa.log.segment.LogSyncAgent;
import io.balsa.log.segment.QueuedLog;
import io.balsa.log.segment.RecoveredEntries;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import io.balsa.log.state.ReplicaState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * The storage of all groups of a loop in one log. The description of this package explains the records.
 *
 * <p>Threading: the thread that starts the host, then the duty cycle. Tasks run inside {@link #poll}.
 */
public final class SharedLog implements LoopStorage {
    private static final long PEER_INDEXES_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int PEER_INDEXES_PER_TICK = 64;

    /** The loss mark in the tombstone of a dissolved group. Even an older release lets no replica with this mark vote. */
    private static final long DISSOLVED = Long.MAX_VALUE;

    private final HostLayout layout;
    private final PagePool pool = new PagePool();
    private final Tombstones tombstones = new Tombstones(pool);
    /** A removed group stays here until a new one takes its number, because the collector may be walking the list. */
    private final List<StoredGroup> groups = new ArrayList<>();
    /** The number of each group in {@link #groups}. */
    private final Int2IntHashMap numbers = new Int2IntHashMap(-1);

    private final IntArrayList freeNumbers = new IntArrayList();
    private final Set<Integer> beingRemoved = new TreeSet<>();
    private final SegmentedLog files;
    private final LogSyncAgent sync;
    private final LogParts parts;
    private final RecordWriter writer;
    private final SyncQueue syncs;
    private final Erasure erasure;
    private final Collector collector;
    private final FolderCleaner cleaner;
    private long peerIndexesNs;
    private volatile int groupCount;
    private volatile int tombstoneCount;

    /**
     * Recovers the log of a loop in a locked directory, and erases what removed groups have left in it.
     *
     * @param onSynced runs on another thread when {@link #poll} has work to do
     * @throws StorageException if the log is damaged
     */
    public SharedLog(
            final HostLayout layout,
            final int loop,
            final SharedLogConfig config,
            final NanoClock clock,
            final Runnable onSynced) {
        this(layout, loop, layout.logOf(loop), config, clock, onSynced);
        parts.log().waitForRoom();
    }

    SharedLog(
            final HostLayout layout,
            final int loop,
            final Path directory,
            final SharedLogConfig config,
            final NanoClock clock,
            final Runnable onSynced) {
        this.layout = layout;
        final RecordReplay replay = new RecordReplay(pool, tombstones);
        files = SegmentedLog.open(layout.disk(), directory, layout.identityOf(loop), config.log(), replay);
        try {
            final ForcedRecords forced = new ForcedRecords(files, config.policy());
            sync = new LogSyncAgent(files, forced, config.policy(), clock, onSynced);
            final QueuedLog log = new QueuedLog(files, sync);
            syncs = new SyncQueue(log, sync);
            writer = new RecordWriter(log, syncs, forced, config.log().segmentBytes());
            final EntryBytes source = new EntryBytes(log);
            parts = new LogParts(
                    directory, log, syncs, writer, source, new EntryReader(log, source), new CursorEntry(log, source));
            final LongSupplier freeBytes = layout.disk().freeBytes(directory);
            erasure = new Erasure(parts, files, config.log().segmentBytes(), freeBytes);
            collector = new Collector(parts, files, groups, tombstones, erasure, config, freeBytes);
            cleaner = new FolderCleaner(layout, onSynced);
            peerIndexesNs = clock.nanoTime();
            for (final StoredGroup group : replay.finish().values()) {
                if (!group.isWhole()) {
                    throw Damage.at(
                            directory.resolve(LogManifest.FILE_NAME),
                            0,
                            "all records of group " + group.id,
                            "only some");
                }
                add(group);
            }
            count();
            cleaner.delete(
                    IntStream.of(removedIds()).filter(id -> !hasState(id)).toArray());
            if (replay.eraseBefore() > files.firstIndex()) {
                erasure.onRemoved(0);
                collector.eraseNow(this::awaitDisk);
            }
        } catch (final RuntimeException | Error e) {
            CloseHelper.quietClose(files);
            throw e;
        }
    }

    /** Does the work of the other threads, before they run. */
    private void awaitDisk() {
        do {
            syncNow();
            poll((groupId, sequence) -> {});
        } while (files.prepare());
    }

    private void add(final StoredGroup group) {
        if (freeNumbers.isEmpty()) {
            numbers.put(group.id, groups.size());
            groups.add(group);
        } else {
            numbers.put(group.id, freeNumbers.popInt());
            groups.set(numbers.get(group.id), group);
        }
        tombstones.supersede(group.id);
        writer.onGroup(group);
        count();
    }

    private void count() {
        groupCount = numbers.size();
        tombstoneCount = tombstones.rowCount();
        writer.reserveVotes(groupCount);
    }

    /** Returns the number of {@link #groupIds}. Any thread. */
    public int groupCount() {
        return groupCount;
    }

    /** Returns about how many groups have a tombstone. Any thread. */
    public int tombstoneCount() {
        return tombstoneCount;
    }

    /** Returns a group, or a copy of its tombstone. */
    private StoredGroup get(final int groupId) {
        if (isRemoved(groupId)) {
            return tombstones.get(groupId);
        }
        if (!numbers.containsKey(groupId)) {
            throw new IllegalArgumentException("unknown group: group=" + groupId);
        }
        return groups.get(numbers.get(groupId));
    }

    /** Returns whether the group is one of the {@link #groupIds}. */
    public boolean contains(final int groupId) {
        return numbers.containsKey(groupId);
    }

    /** Returns whether the group has a tombstone. */
    public boolean isRemoved(final int groupId) {
        return tombstones.contains(groupId);
    }

    /** Returns the groups that are not removed, in ascending order. */
    public int[] groupIds() {
        return numbers.keySet().stream().mapToInt(Integer::intValue).sorted().toArray();
    }

    /** Returns the groups that have a tombstone, in ascending order. */
    public int[] removedIds() {
        return tombstones.ids();
    }

    /** Returns the number in the origin mark of a group or tombstone, 0 for none. */
    public long originOf(final int groupId) {
        return originMarkOf(groupId).origin().number();
    }

    public OriginMark originMarkOf(final int groupId) {
        return contains(groupId) || isRemoved(groupId) ? get(groupId).origin : OriginMark.NONE;
    }

    /** Returns the loss mark of a group or tombstone. That of a tombstone covers all entries that the replica had. */
    public long lostIndexOf(final int groupId) {
        return get(groupId).lostIndex;
    }

    /** Returns whether the group has the tombstone that {@link #dissolve} writes. */
    public boolean isDissolved(final int groupId) {
        return isRemoved(groupId) && lostIndexOf(groupId) == DISSOLVED;
    }

    /**
     * Returns the index of a group's log up to which this host may have forgotten what it did, or {@link Long#MAX_VALUE} if that is unknown.
     * The replica stores it as the index of the peer with the host's own id.
     */
    public long forgottenIndexOf(final int groupId) {
        final boolean isKnown = isRemoved(groupId) || (contains(groupId) && lostIndexOf(groupId) == 0);
        return isKnown ? get(groupId).peerIndexes().getOrDefault(identity().nodeId(), 0L) : Long.MAX_VALUE;
    }

    /** Makes each {@link #forgottenIndexOf} unknown, durably. A repair of any loop may have dropped a child of any group. */
    public void onRepaired() {
        IntStream.concat(IntStream.of(groupIds()), IntStream.of(removedIds()))
                .mapToObj(this::get)
                .forEach(group -> {
                    group.setPeer(identity().nodeId(), Long.MAX_VALUE);
                    write(group);
                });
        syncNow();
    }

    private void write(final StoredGroup group) {
        writer.writeState(group);
        if (group.isRemoved) {
            tombstones.put(group);
        }
    }

    /** See {@link ReplicaStorage#directory}. Any thread. */
    public Path directoryOf(final int groupId) {
        return layout.directoryOf(groupId);
    }

    /** Returns false if the disk is too full for a new group. */
    public boolean canCreate() {
        return writer.whyNoRoom().isEmpty();
    }

    /** Creates a group with an empty log. */
    public ReplicaStorage create(final int groupId, final int[] firstMembers) {
        return create(groupId, firstMembers, 0, 0);
    }

    /**
     * Creates a group whose log continues after a snapshot, which must be durable. Marks that the caller writes next are part of the same
     * record. A group with a tombstone keeps its term and vote, and gets a loss mark for the entries that it once had.
     */
    public ReplicaStorage create(
            final int groupId, final int[] firstMembers, final long baseIndex, final long baseTerm) {
        if (groupId < 0 || contains(groupId) || beingRemoved.contains(groupId)) {
            throw new IllegalArgumentException("the group id is negative or in use: group=" + groupId);
        }
        final StoredGroup group = new StoredGroup(groupId, pool);
        group.firstMembers = IntStream.of(firstMembers).sorted().toArray();
        if (isRemoved(groupId) && !isDissolved(groupId)) {
            final StoredGroup tombstone = get(groupId);
            group.term = tombstone.term;
            group.votedFor = tombstone.votedFor;
            group.lostIndex = tombstone.lostIndex;
            // A parent that applies its split again must still recognize this group.
            group.origin = new OriginMark(
                    tombstone.origin.origin(), tombstone.origin.origin().isKnown());
        }
        if (baseTerm > group.term) {
            group.term = baseTerm;
            group.votedFor = 0;
        }
        add(group);
        writer.keep(group, baseIndex, baseTerm, baseIndex);
        return open(groupId);
    }

    /**
     * Replaces a group with a tombstone, then deletes its folder, then runs {@code done}. The replica must be closed. An {@link Erasure}
     * later takes its records off the disk.
     */
    public void remove(final int groupId, final Runnable done) {
        final StoredGroup group = get(groupId);
        if (group.lostIndex != 0) {
            group.setPeer(identity().nodeId(), Long.MAX_VALUE);
        }
        group.lostIndex = Math.max(1, Math.max(group.lostIndex, group.lastIndex));
        if (group.lastIndex > 0 || group.totalBytes > 0) {
            erasure.onRemoved(group.totalBytes + group.snapshotBytes());
        }
        writer.keep(group, 0, 0, 0);
        group.isRemoved = true;
        writer.flush();
        tombstones.put(group);
        freeNumbers.pushInt(numbers.remove(groupId));
        count();
        beingRemoved.add(groupId);
        whenDurable(() -> cleaner.add(groupId, () -> {
            beingRemoved.remove(groupId);
            done.run();
        }));
    }

    /**
     * Records that a group was removed from all hosts. This host must have no replica of it, but needs no tombstone either.
     *
     * @param origin number of the origin of the group's log, 0 if unknown
     */
    public void dissolve(final int groupId, final long origin) {
        final OriginMark mark = origin == 0 || origin == originOf(groupId)
                ? originMarkOf(groupId)
                : new OriginMark(new Origin(origin, 1, 1), false);
        writeTombstone(groupId, mark, DISSOLVED);
    }

    /** Records that a restored group on other hosts has this id. This host must have no replica. Only this tombstone has no loss mark. */
    public void noteElsewhere(final int groupId, final Origin origin) {
        writeTombstone(groupId, new OriginMark(origin, false), 0);
    }

    private void writeTombstone(final int groupId, final OriginMark origin, final long lostIndex) {
        final StoredGroup tombstone = new StoredGroup(groupId, pool);
        tombstone.setPeer(identity().nodeId(), forgottenIndexOf(groupId));
        tombstone.origin = origin;
        tombstone.lostIndex = lostIndex;
        tombstone.isRemoved = true;
        write(tombstone);
        count();
    }

    /** Writes the commit mark of a group with the next sync, instead of within seconds. */
    public void writeCommit(final int groupId) {
        writer.onChanged(get(groupId));
    }

    /** Runs a task when all changes so far are durable, with every sync policy. */
    public void whenDurable(final Runnable task) {
        writer.whenDurable(task);
    }

    /**
     * Deletes the folders that removed groups still have at the start, because they contain a state on disk.
     *
     * @param deleteState first gets the id of each such group. So a crash repeats this call, too
     */
    public void finishRemovals(final IntConsumer deleteState) {
        final int[] groupIds = IntStream.of(removedIds()).filter(this::hasState).toArray();
        if (groupIds.length > 0) {
            IntStream.of(groupIds).forEach(deleteState);
            cleaner.delete(groupIds);
        }
    }

    private boolean hasState(final int groupId) {
        return layout.disk().exists(directoryOf(groupId).resolve(HostLayout.STATE_FOLDER));
    }

    /** Writes and syncs the state of any group again, so that a stalled disk shows even if no group writes. */
    public void probe() {
        if (!numbers.isEmpty() && writer.canTake(Records.STATE_BYTES)) {
            writer.writeState(get(numbers.keySet().iterator().nextValue()));
            whenDurable(() -> {});
        }
    }

    /** Returns the agent that deletes the folders of removed groups, for a thread that may wait for the disk. */
    public Agent cleaner() {
        return cleaner;
    }

    /** Returns the storage of one of the {@link #groupIds}. */
    public ReplicaStorage open(final int groupId) {
        return new Group(get(groupId), true);
    }

    /**
     * Like {@link #open}, for a replica that starts again while the loop serves other groups. Its recovery does not sync, so the caller must
     * wait for {@link #whenDurable} before the replica runs.
     *
     * @param summary covers the entries that the group has now
     */
    public ReplicaStorage reopen(final int groupId, final RecoveredEntries summary) {
        get(groupId).recovered = summary;
        return new Group(get(groupId), false);
    }

    @Override
    public StorageIdentity identity() {
        return layout.identity();
    }

    @Override
    public SegmentedLog files() {
        return files;
    }

    @Override
    public LogSyncAgent sync() {
        return sync;
    }

    @Override
    public boolean isPending() {
        return syncs.isPending() || collector.isPending() || cleaner.isPending();
    }

    @Override
    public int poll(final Listener listener) {
        return syncs.poll(listener) + cleaner.poll();
    }

    @Override
    public int flush() {
        writer.flush();
        return collector.doWork() + syncs.flush();
    }

    /** Returns whether a round of the collector is running. Threading: any thread. */
    public boolean isCollecting() {
        return collector.isInRound();
    }

    /** Returns how many rounds of the collector have freed segments. Threading: any thread. */
    public long collections() {
        return collector.endedRounds();
    }

    @Override
    public boolean isOutOfRoom() {
        return parts.log().isOutOfRoom();
    }

    @Override
    public void tick(final long nowNs) {
        if (isOutOfRoom()) {
            // No round of the collector could end, and its requests would pile up.
            return;
        }
        collector.tick(nowNs);
        if (nowNs - peerIndexesNs >= PEER_INDEXES_NS && writer.writePeerIndexes(PEER_INDEXES_PER_TICK)) {
            peerIndexesNs = nowNs;
        }
    }

    /** Stores the snapshot of a group even if the log must wait for room. */
    void writeSnapshot(final int groupId, final SnapshotRecord snapshot) {
        writer.writeSnapshot(get(groupId), snapshot);
    }

    /** Returns whether records wait in memory for the sync thread. */
    boolean isBehind() {
        return parts.log().isBehind();
    }

    /** Syncs on this thread, while the sync thread does not run. */
    public void syncNow() {
        writer.flush();
        syncs.request();
        boolean isMore = true;
        while (isMore) {
            isMore = syncs.flush() + sync.doWork() > 0;
        }
        final Throwable failure = sync.failure();
        if (failure != null) {
            LangUtil.rethrowUnchecked(failure);
        }
        if (isOutOfRoom()) {
            throw new StorageException(
                    "the log cannot be written: reason=" + files.whyNoRoom() + "; make room on the disk");
        }
    }

    @Override
    public void close() {
        try (files) {
            if (sync.failure() == null && files.isUsable()) {
                writer.writePeerIndexes(Integer.MAX_VALUE);
                writer.flush();
                parts.log().close();
            }
        } finally {
            parts.source().release();
        }
    }

    private final class Group implements ReplicaStorage {
        private final StoredGroup group;
        private final GroupLog log;
        private final GroupMarks state;
        private final boolean maySync;

        Group(final StoredGroup group, final boolean maySync) {
            this.maySync = maySync;
            group.requirePresent();
            this.group = group;
            log = new GroupLog(group, parts);
            state = new GroupMarks(group, parts);
        }

        @Override
        public void continueFrom(final NewestSnapshot snapshot) {
            // The new replica counts its writes from the start.
            group.requestedSequence = 0;
            snapshot.requireReaches(log, directory());
            if (!hasEntryOf(snapshot)) {
                log.tryReset(snapshot.index(), snapshot.term());
                if (maySync) {
                    syncNow();
                }
            }
        }

        @Override
        public int groupId() {
            return group.id;
        }

        @Override
        public int[] firstMembers() {
            return group.firstMembers;
        }

        @Override
        public StorageIdentity identity() {
            return layout.identity();
        }

        @Override
        public Path directory() {
            return directoryOf(group.id);
        }

        @Override
        public ReplicaLog log() {
            return log;
        }

        @Override
        public ReplicaState state() {
            return state;
        }

        @Override
        public SnapshotSlot snapshotSlot() {
            return new GroupSnapshot(group, parts);
        }

        @Override
        public RecoveredEntries recoveredEntries() {
            return group.recovered == null ? new RecoveredEntries() : group.recovered;
        }
    }
}
