package io.balsa.node;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import io.balsa.client.Impairment;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.LogUsage;
import io.balsa.log.segment.LogSyncAgent;
import io.balsa.node.host.HostThreads;
import io.balsa.node.status.PublishedStatus;
import io.balsa.node.status.PublishedStatus.Figure;
import io.balsa.statemachine.StateMachine;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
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
    private final PublishedStatus published;
    private final Supplier<List<Member>> addresses;
    private final HostThreads threads;

    NodeStatus(final PublishedStatus published, final Supplier<List<Member>> addresses, final HostThreads threads) {
        this.addresses = addresses;
        this.published = published;
        this.threads = threads;
    }

    /** Returns the role of the node. A node that has stopped is a follower. */
    public Role role() {
        return ROLES[(int) published.get(Figure.ROLE)];
    }

    /** Returns the id of the leader, which may be this node; 0 if not known. */
    public int leaderId() {
        return (int) published.get(Figure.LEADER_ID);
    }

    /** Returns the current term. */
    public long term() {
        return published.get(Figure.TERM);
    }

    /** Returns the index of the first entry in the log. Entries that were replaced by a snapshot do not count. */
    public long firstIndex() {
        return published.get(Figure.FIRST_INDEX);
    }

    /** Returns the index of the last entry. */
    public long lastIndex() {
        return published.get(Figure.LAST_INDEX);
    }

    /** Returns the highest index known to be committed. */
    public long commitIndex() {
        return published.get(Figure.COMMIT_INDEX);
    }

    /** Returns the highest index applied to the state machine. */
    public long appliedIndex() {
        return published.get(Figure.APPLIED_INDEX);
    }

    /**
     * Returns the age of this node's state in nanoseconds: the time since the state was last up to date. It is a few milliseconds if the
     * node is up to date. It grows while the node catches up, and while it knows no leader.
     */
    public long stateAgeNs() {
        return published.stateAgeNs();
    }

    /**
     * Returns whether the state contains everything that the node can have served before its start. That needs contact with a leader once.
     * Until then, the node answers no local query from its state. A service that reads its state machine directly should wait, too.
     */
    public boolean isRebuilt() {
        return published.isRebuilt();
    }

    /** Returns whether this leader rejects writes, because its state is full, or its disk or the disks of a majority are full or broken. */
    public boolean rejectsWrites() {
        return published.rejectsWrites();
    }

    /**
     * Returns why ordinary writes fail although there is a leader, or an empty text.
     *
     * @hidden only probes use it
     */
    public String whyNoWrites() {
        return published.whyNoWrites();
    }

    /** Returns why this replica cannot serve, and for how long. Returns null if it can serve, or only lacks a leader. */
    public @Nullable Impairment impairment() {
        return published.impairment();
    }

    /** Returns the index of the newest snapshot, 0 for none. */
    public long snapshotIndex() {
        return published.get(Figure.SNAPSHOT_INDEX);
    }

    /** Returns the index of the last failed snapshot, or 0 if none has failed since the last request for a snapshot. */
    public long failedSnapshotIndex() {
        return published.get(Figure.FAILED_SNAPSHOT_INDEX);
    }

    /** Returns the number of log syncs. */
    public long syncs() {
        return published.ofSyncs(LogSyncAgent::syncCount);
    }

    /** Returns the number of log syncs that took longer than 10 ms. */
    public long slowSyncs() {
        return published.ofSyncs(LogSyncAgent::slowSyncCount);
    }

    /** Returns the total duration of the syncs that took longer than 10 ms, in nanoseconds. */
    public long slowSyncNs() {
        return published.ofSyncs(LogSyncAgent::slowSyncNs);
    }

    /**
     * Returns the origin of the log, or 0 if the log has none yet. The origin is a random number that identifies the log. Nodes with
     * different origins have different logs and do not communicate.
     */
    public long logOrigin() {
        return published.get(Figure.LOG_ORIGIN);
    }

    /** Returns the active command version, see {@link StateMachine#commandVersion}. */
    public int commandVersion() {
        return (int) published.get(Figure.COMMAND_VERSION);
    }

    /** Returns the current membership, as far as this node knows it. */
    public Membership membership() {
        return published.membership();
    }

    /**
     * Returns the current addresses of the nodes in the {@link #membership}, sorted by id. A node that has just joined is missing until it
     * has announced its address.
     */
    public List<Member> members() {
        final Membership now = published.membership();
        return addresses.get().stream()
                .filter(member -> now.contains(member.nodeId()))
                .toList();
    }

    /** Returns the memory and disk space that the log uses. The settings limit both. */
    public LogUsage logUsage() {
        return published.logUsage();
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
        for (final long threadId : threads.agentIds()) {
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
}
