package io.balsa.node.replica.peers;

import java.util.function.IntFunction;
import org.agrona.collections.IntArrayQueue;
import org.agrona.collections.LongArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * Asks the resting replicas of a loop, a few per tick, for what their peers may learn late: a leader's commit index, and each replica's
 * {@linkplain PeerReports report}. So no group needs a clock for these messages. One message covers all commands since the last, and those of
 * one tick leave as one list.
 *
 * <p>Threading: the loop. Allocates memory only while a queue grows, at most to one place per group.
 */
final class Bulletins {
    /** Groups that repeat their reports per tick. Each report is a write at its receiver. */
    static final int REPORTS_PER_TICK = 10;

    private static final int COMMITS_PER_TICK = 16;
    /** A commit that has waited this long is announced in any case. */
    static final int LONGEST_COMMIT_TICKS = 200;

    /** Groups in the order of their arrival. Each waits for a fixed time at least. */
    private static final class Line {
        private final IntArrayQueue groupIds = new IntArrayQueue();
        private final LongArrayQueue dueTicks = new LongArrayQueue();
        private final int waitTicks;

        Line(final int waitTicks) {
            this.waitTicks = waitTicks;
        }

        void add(final int groupId, final long tick) {
            groupIds.addInt(groupId);
            dueTicks.addLong(tick + waitTicks);
        }

        boolean isDue(final long tick) {
            return !groupIds.isEmpty() && dueTicks.peekLong() <= tick;
        }

        int remove() {
            dueTicks.removeLong();
            return groupIds.removeInt();
        }
    }

    private final IntFunction<@Nullable ReplicaLinks> replicas;
    private final Line commits = new Line(1);
    private final Line reports;
    private long tick;

    /** @param replicas returns null for a group that has left */
    Bulletins(final IntFunction<@Nullable ReplicaLinks> replicas, final int electionTicks) {
        this.replicas = replicas;
        reports = new Line(electionTicks);
    }

    void addCommit(final ReplicaLinks replica) {
        replica.owesCommit = true;
        commits.add(replica.groupId, tick);
    }

    void addReport(final ReplicaLinks replica) {
        replica.owesReport = true;
        reports.add(replica.groupId, tick);
    }

    void tick(final int ticks) {
        tick += ticks;
        for (int left = ticks * COMMITS_PER_TICK;
                commits.isDue(left > 0 ? tick : tick - LONGEST_COMMIT_TICKS);
                left--) {
            final ReplicaLinks replica = replicas.apply(commits.remove());
            if (replica != null && replica.owesCommit) {
                replica.owesCommit = false;
                if (!replica.listener().tryAnnounceCommit()) {
                    addCommit(replica);
                }
            }
        }
        for (int left = ticks * REPORTS_PER_TICK; left > 0 && reports.isDue(tick); left--) {
            final ReplicaLinks replica = replicas.apply(reports.remove());
            if (replica != null && replica.owesReport) {
                final boolean isDone = replica.listener().tryReport();
                replica.owesReport = false;
                if (!isDone) {
                    addReport(replica);
                }
            }
        }
    }
}
