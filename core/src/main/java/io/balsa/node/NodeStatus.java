package io.balsa.node;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import io.balsa.apply.ApplyAgent;
import io.balsa.consensus.Raft;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.LogOrigin;
import io.balsa.log.LogSyncAgent;
import io.balsa.log.LogUsage;
import io.balsa.log.SegmentedLog;
import io.balsa.node.snapshot.SnapshotWork;
import io.balsa.statemachine.StateMachine;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The visible state of a node: its leader, its log, its progress and the resources that it uses.
 *
 * <p>Threading: the consensus duty cycle publishes the values after each cycle, and any thread may read them. Each value is current, but
 * two values may be from different cycles.
 */
public final class NodeStatus {
    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    // An array instead of a list, so that a loop over it allocates no iterator.
    private static final GarbageCollectorMXBean[] COLLECTORS =
            ManagementFactory.getGarbageCollectorMXBeans().toArray(new GarbageCollectorMXBean[0]);
    private static final Role[] ROLES = Role.values();

    private final long startNs = System.nanoTime();
    private final NanoClock clock;
    private final StateAge stateAge;
    private volatile boolean rejectsWrites;
    private volatile long[] agentThreadIds = new long[0];
    private volatile @Nullable SegmentedLog log;

    private final AtomicInteger role = new AtomicInteger();
    private final AtomicInteger leaderId = new AtomicInteger();
    private final AtomicLong term = new AtomicLong();
    private final AtomicLong firstIndex = new AtomicLong();
    private final AtomicLong lastIndex = new AtomicLong();
    private final AtomicLong commitIndex = new AtomicLong();
    private final AtomicLong appliedIndex = new AtomicLong();
    private final AtomicLong snapshotIndex = new AtomicLong();
    private final AtomicLong failedSnapshotIndex = new AtomicLong();
    private final AtomicLong syncs = new AtomicLong();
    private final AtomicLong slowSyncs = new AtomicLong();
    private final AtomicLong slowSyncNs = new AtomicLong();
    private final AtomicLong logOrigin = new AtomicLong();
    private final AtomicInteger commandVersion = new AtomicInteger();
    private final AtomicReference<Membership> membership = new AtomicReference<>(Membership.NONE);
    private final AtomicReference<List<Member>> members = new AtomicReference<>(List.of());

    /** @param clock clock of the duty cycle */
    NodeStatus(final NodeConfig config, final NanoClock clock) {
        this.clock = clock;
        final int electionTicks = config.getInt(NodeSetting.ELECTION_TICKS);
        stateAge = new StateAge(clock.nanoTime(), PartSettings.electionTimeoutNs(config), 2 * electionTicks + 1);
    }

    /** Returns the role of the node. A node that has stopped is a follower. */
    public Role role() {
        return ROLES[role.getAcquire()];
    }

    /** Returns the id of the leader, which may be this node; 0 if not known. */
    public int leaderId() {
        return leaderId.getAcquire();
    }

    /** Returns the current term. */
    public long term() {
        return term.getAcquire();
    }

    /** Returns the index of the first entry in the log. Entries that were replaced by a snapshot do not count. */
    public long firstIndex() {
        return firstIndex.getAcquire();
    }

    /** Returns the index of the last entry. */
    public long lastIndex() {
        return lastIndex.getAcquire();
    }

    /** Returns the highest index known to be committed. */
    public long commitIndex() {
        return commitIndex.getAcquire();
    }

    /** Returns the highest index applied to the state machine. */
    public long appliedIndex() {
        return appliedIndex.getAcquire();
    }

    /**
     * Returns the age of this node's state in nanoseconds: the time since the state was last up to date. It is a few milliseconds if the
     * node is up to date. It grows while the node catches up, and while it knows no leader.
     */
    public long stateAgeNs() {
        return stateAge.ns(clock.nanoTime());
    }

    /** See {@link StateAge#provenNs}. */
    long provenStateAgeNs() {
        return stateAge.provenNs(clock.nanoTime());
    }

    /** Returns true if the node has caught up at least once since its start, and if {@link #stateAgeNs} is within the given limit. */
    boolean isUpToDate(final long limitNs) {
        return stateAge.isWithin(limitNs, clock.nanoTime());
    }

    /** Returns whether this leader rejects writes, because its disk or the disks of a majority are full or broken. */
    public boolean rejectsWrites() {
        return rejectsWrites;
    }

    /** Returns the index of the newest snapshot, 0 for none. */
    public long snapshotIndex() {
        return snapshotIndex.getAcquire();
    }

    /** Returns the index of the last failed snapshot, or 0 if none has failed since the last request for a snapshot. */
    public long failedSnapshotIndex() {
        return failedSnapshotIndex.getAcquire();
    }

    /** Returns the number of log syncs. */
    public long syncs() {
        return syncs.getAcquire();
    }

    /** Returns the number of log syncs that took longer than 10 ms. */
    public long slowSyncs() {
        return slowSyncs.getAcquire();
    }

    /** Returns the total duration of the syncs that took longer than 10 ms, in nanoseconds. */
    public long slowSyncNs() {
        return slowSyncNs.getAcquire();
    }

    /**
     * Returns the origin of the log, or 0 if the log has none yet. The origin is a random number that identifies the log. Nodes with
     * different origins have different logs and do not communicate.
     */
    public long logOrigin() {
        return logOrigin.getAcquire();
    }

    /** Returns the active command version, see {@link StateMachine#commandVersion}. */
    public int commandVersion() {
        return commandVersion.getAcquire();
    }

    /** Returns the current membership, as far as this node knows it. */
    public Membership membership() {
        return membership.getAcquire();
    }

    /**
     * Returns the current addresses of the nodes in the {@link #membership}, sorted by id. A node that has just joined is missing until it
     * has announced its address.
     */
    public List<Member> members() {
        return members.getAcquire();
    }

    /** Returns the memory and disk space that the log uses. The settings limit both. */
    public LogUsage logUsage() {
        return Objects.requireNonNull(log, "the node has no log, because it was not launched")
                .usage();
    }

    /** Returns the time since the start of the node in milliseconds. */
    public long uptimeMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }

    /** Returns the CPU time of the process in nanoseconds, for all threads. */
    public long cpuNs() {
        return PROCESS.getProcessCpuTime();
    }

    /** Returns the number of heap bytes that the node's own threads have allocated. */
    public long allocatedBytes() {
        long bytes = 0;
        for (final long threadId : agentThreadIds) {
            bytes += Math.max(0, THREADS.getThreadAllocatedBytes(threadId));
        }
        return bytes;
    }

    /** Returns the number of garbage collections in the process. */
    public long gcCount() {
        long count = 0;
        for (final GarbageCollectorMXBean collector : COLLECTORS) {
            count += Math.max(0, collector.getCollectionCount());
        }
        return count;
    }

    /** Returns the most important values in one line. */
    @Override
    public String toString() {
        return "role=" + role() + ", term=" + term() + ", leaderId=" + leaderId() + ", firstIndex=" + firstIndex()
                + ", lastIndex=" + lastIndex() + ", commitIndex=" + commitIndex() + ", appliedIndex=" + appliedIndex()
                + ", snapshotIndex=" + snapshotIndex() + ", " + membership();
    }

    void onMembers(final List<Member> addresses) {
        members.setRelease(addresses);
    }

    void onLogOpened(final SegmentedLog opened) {
        log = opened;
    }

    /** Records that the node has stopped. It is not the leader any more, and does not learn who the next leader is. */
    void onStopped() {
        role.setRelease(Role.FOLLOWER.ordinal());
        leaderId.setRelease(0);
    }

    /** Records the thread of an agent. */
    synchronized void onAgentThread(final Thread thread) {
        final long[] ids = Arrays.copyOf(agentThreadIds, agentThreadIds.length + 1);
        ids[ids.length - 1] = thread.getId();
        agentThreadIds = ids;
    }

    /** Returns whether an agent runs or has run on this thread. */
    boolean isAgentThread(final Thread thread) {
        return Arrays.stream(agentThreadIds).anyMatch(id -> id == thread.getId());
    }

    void tick(
            final long nowNs,
            final long leaderCommitIndex,
            final long newestAppliedIndex,
            final boolean isRejectingWrites) {
        stateAge.tick(nowNs, leaderCommitIndex, newestAppliedIndex);
        rejectsWrites = isRejectingWrites;
    }

    void update(final LogOrigin origin) {
        logOrigin.setRelease(origin.get().number());
    }

    void update(final Raft raft) {
        role.setRelease(raft.role().ordinal());
        leaderId.setRelease(raft.leaderId());
        term.setRelease(raft.term());
        firstIndex.setRelease(raft.status().baseIndex() + 1);
        lastIndex.setRelease(raft.lastIndex());
        commitIndex.setRelease(raft.commitIndex());
        membership.setRelease(raft.membership());
    }

    void update(final ApplyAgent apply, final SnapshotWork snapshots) {
        appliedIndex.setRelease(apply.appliedIndex());
        commandVersion.setRelease(apply.commandVersion());
        snapshotIndex.setRelease(snapshots.newestIndex());
        failedSnapshotIndex.setRelease(snapshots.failedIndex());
    }

    void update(final LogSyncAgent sync) {
        syncs.setRelease(sync.syncCount());
        slowSyncs.setRelease(sync.slowSyncCount());
        slowSyncNs.setRelease(sync.slowSyncNs());
    }
}
