package io.balsa.simulation.safety;

import io.balsa.codec.EntryFrame;
import io.balsa.consensus.RaftStatus;
import io.balsa.log.LogRange;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimViolation;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks properties that hold even if many disks are lost. Nodes whose logs have the same origin never commit different entries at an
 * index, and never have different states after it. And their leader always has all entries that were acknowledged under that origin.
 *
 * <p>Threading: one thread.
 */
public final class OriginChecker {
    public static final String ONE_LOG = "one log for each origin";
    static final String NOTHING_LOST = "nothing is lost under its origin";

    /** Known facts about the log of an origin. */
    private static final class Known {
        private final Map<Long, Long> contents = new HashMap<>();
        private final Map<Long, Long> states = new HashMap<>();
        private final Map<Long, Integer> leaders = new HashMap<>();
        private long acknowledgedIndex;
    }

    private final Map<Long, Known> logs = new HashMap<>();
    private final LogRange range = new LogRange();

    /** A node has done a step. Returns the last index of its log that was checked. */
    public long look(final int nodeId, final SteppedNode node, final long seenIndex) {
        final RaftStatus raft = node.raft();
        final long origin = node.node().status().logOrigin();
        if (origin == 0 || raft.commitIndex() == 0) {
            return 0;
        }
        final Known known = logs.computeIfAbsent(origin, number -> new Known());
        for (long index = Math.max(seenIndex, raft.baseIndex()) + 1; index <= raft.commitIndex(); index++) {
            node.log().map(index, 1, 1, range);
            final long content = EntryFrame.seal(range.buffer(), range.offset());
            final Long before = known.contents.putIfAbsent(index, content);
            if (before != null && before != content) {
                throw new SimViolation(
                        ONE_LOG,
                        "node=" + nodeId + " commits another entry: origin=" + Long.toHexString(origin) + ", index="
                                + index);
            }
        }
        if (raft.leaderId() == nodeId && raft.termAt(raft.commitIndex()) == raft.term()) {
            known.leaders.put(raft.term(), nodeId);
            if (raft.commitIndex() < known.acknowledgedIndex) {
                throw new SimViolation(
                        NOTHING_LOST,
                        "node=" + nodeId + " leads without it: origin=" + Long.toHexString(origin) + ", commitIndex="
                                + raft.commitIndex() + ", acknowledged=" + known.acknowledgedIndex);
            }
        }
        return raft.commitIndex();
    }

    /** A node has applied a command. Its log has an origin, or 0 if it does not know the origin yet; {@code hash} covers all commands so far. */
    public void onApplied(final int nodeId, final long origin, final long index, final long hash) {
        final Known known = logs.get(origin);
        final Long before = known == null ? null : known.states.putIfAbsent(index, hash);
        if (before != null && before != hash) {
            throw new SimViolation(
                    ONE_LOG,
                    "node=" + nodeId + " has another state: origin=" + Long.toHexString(origin) + ", index=" + index);
        }
    }

    /** A node has reported all its applied entries as done. */
    public void onAcknowledged(final SteppedNode node) {
        final Known known = logs.get(node.node().status().logOrigin());
        if (known != null) {
            known.acknowledgedIndex = Math.max(known.acknowledgedIndex, node.appliedIndex());
        }
    }

    /** Returns the progress of an origin. Disks that were taken out earlier are old copies. */
    public long progressOf(final long origin) {
        final Known known = logs.get(origin);
        return known == null
                ? 0
                : known.contents.size()
                        + known.leaders.keySet().stream()
                                .mapToLong(term -> term)
                                .max()
                                .orElse(0);
    }

    public int ledTerms() {
        return logs.values().stream().mapToInt(known -> known.leaders.size()).sum();
    }

    public long committedCount() {
        return logs.values().stream().mapToLong(known -> known.contents.size()).sum();
    }
}
