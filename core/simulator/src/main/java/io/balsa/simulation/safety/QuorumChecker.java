package io.balsa.simulation.safety;

import static io.balsa.simulation.SimViolation.require;

import io.balsa.consensus.membership.Membership;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A leader needs the votes of a majority, and commits only entries that a majority has on disk (Raft paper, 5.2 and 5.3). The checker
 * counts the votes that were sent and the entries on the disks, independent of the leader's own count.
 *
 * <p>While an operator relies on two zones, the entries must also be on disks in two zones.
 */
public final class QuorumChecker {
    static final String PROPERTY = "a majority agrees";
    static final String ZONES = "two zones have each commit";

    private record Candidacy(int nodeId, long term) {}

    /** For each candidate, a bit set with its voters. */
    private final Map<Candidacy, Long> votes = new HashMap<>();

    private final ObservedLog[] logs;
    private final long[] persistedIndexes;
    /** Entries of nodes whose disk the simulator damaged. A leader may have counted them before. */
    private final ObservedLog[] logsBefore;

    private final long[] persistedBefore;
    /** Returns the zone of a node; null while no operator relies on two zones. */
    private @Nullable IntUnaryOperator zoneOf;

    QuorumChecker(final int nodeCount) {
        logs = new ObservedLog[nodeCount + 1];
        Arrays.fill(logs, new ObservedLog());
        logsBefore = logs.clone();
        persistedIndexes = new long[nodeCount + 1];
        persistedBefore = new long[nodeCount + 1];
    }

    /** Starts to require two zones for each commit, or ends that with null. */
    public void requireZones(final @Nullable IntUnaryOperator zones) {
        zoneOf = zones;
    }

    /** A voter has sent its vote. */
    void onVote(final int voterId, final long term, final int candidateId) {
        votes.merge(new Candidacy(candidateId, term), 1L << voterId, (one, other) -> one | other);
    }

    /**
     * A node became leader of a term.
     *
     * @param before its membership before the step in which it became leader
     * @param now its membership after the step
     */
    void onLeader(final int nodeId, final long term, final Membership before, final Membership now) {
        final long voted = 1L << nodeId | votes.getOrDefault(new Candidacy(nodeId, term), 0L);
        require(
                isQuorum(before, voted) || isQuorum(now, voted),
                PROPERTY,
                "node=%d leads without a majority: term=%d, %s, votes=%s",
                nodeId,
                term,
                now,
                Long.toBinaryString(voted >> 1));
    }

    /** Updates the entries of a node, and its last durable index. */
    void onLog(final int nodeId, final ObservedLog log, final long persistedIndex) {
        logs[nodeId] = log;
        persistedIndexes[nodeId] = persistedIndex;
    }

    /** The simulator damaged the disk of a node. The entries that it had until then still count. */
    public void onDestroyed(final int nodeId) {
        logsBefore[nodeId] = logs[nodeId].copy();
        persistedBefore[nodeId] = persistedIndexes[nodeId];
    }

    /** A leader commits up to an index; the memberships are as for {@link #onLeader}. */
    void onCommit(
            final int leaderId, final long index, final long term, final Membership before, final Membership now) {
        long holders = 0;
        for (int nodeId = 1; nodeId < logs.length; nodeId++) {
            final boolean holds = holds(logs[nodeId], persistedIndexes[nodeId], index, term)
                    || holds(logsBefore[nodeId], persistedBefore[nodeId], index, term);
            holders |= holds ? 1L << nodeId : 0;
        }
        require(
                isQuorum(now, holders) || isQuorum(before, holders),
                PROPERTY,
                "node=%d commits what no majority holds: index=%d, term=%d, %s, holders=%s",
                leaderId,
                index,
                term,
                now,
                Long.toBinaryString(holders >> 1));
        require(
                zoneOf == null || countZones(holders, zoneOf) > 1,
                ZONES,
                "node=%d commits what only one zone holds: index=%d, term=%d, %s, holders=%s",
                leaderId,
                index,
                term,
                now,
                Long.toBinaryString(holders >> 1));
    }

    private long countZones(final long nodes, final IntUnaryOperator zones) {
        return IntStream.range(1, logs.length)
                .filter(nodeId -> (nodes >> nodeId & 1) == 1)
                .map(zones)
                .distinct()
                .count();
    }

    private static boolean holds(final ObservedLog log, final long persistedIndex, final long index, final long term) {
        return index < log.firstIndex() || (index <= persistedIndex && log.termAt(index) == term);
    }

    private static boolean isQuorum(final Membership membership, final long nodes) {
        int incoming = 0;
        int outgoing = 0;
        // Each node that agrees adds 1, and each other node subtracts 1. A positive sum means a majority.
        for (int slot = 0; slot < membership.memberCount(); slot++) {
            final int change = (nodes >> membership.memberAt(slot) & 1) == 1 ? 1 : -1;
            incoming += membership.incoming(slot) ? change : 0;
            outgoing += membership.outgoing(slot) ? change : 0;
        }
        return incoming > 0 && (outgoing > 0 || membership.outgoingMask() == 0);
    }
}
