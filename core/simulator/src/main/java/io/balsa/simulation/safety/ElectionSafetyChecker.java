package io.balsa.simulation.safety;

import io.balsa.simulation.SimViolation;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * There is one leader per term, and each voter votes once per term (Raft paper, 5.2). If a node leads the same term before and after a
 * crash, it counts as two leaders: it has forgotten what it wrote in that term.
 */
public final class ElectionSafetyChecker {
    public static final String PROPERTY = "election safety";

    private record Vote(int voterId, long term) {}

    private final Map<Long, Integer> leaders = new HashMap<>();
    private final Map<Vote, Integer> votes = new HashMap<>();
    private long newestTerm;

    /** A node becomes leader of a term. */
    void onLeader(final int nodeId, final long term) {
        newestTerm = Math.max(newestTerm, term);
        final @Nullable Integer other = leaders.putIfAbsent(term, nodeId);
        if (other != null) {
            throw new SimViolation(PROPERTY, "two leaders: term=" + term + ", nodes=" + other + " and " + nodeId);
        }
    }

    /** A voter has sent its vote. */
    void onVote(final int voterId, final long term, final int candidateId) {
        final @Nullable Integer other = votes.putIfAbsent(new Vote(voterId, term), candidateId);
        if (other != null && other != candidateId) {
            throw new SimViolation(
                    PROPERTY,
                    "two votes: voter=" + voterId + ", term=" + term + ", candidates=" + other + " and " + candidateId);
        }
    }

    /** The simulator damaged the disk of a voter, which need not remember its votes now. */
    void onDestroyed(final int voterId) {
        votes.keySet().removeIf(vote -> vote.voterId() == voterId);
    }

    /** Returns the last term with a leader, 0 before the first. */
    public long newestTerm() {
        return newestTerm;
    }

    /** Returns whether a node was leader of a later term than another one. */
    public boolean hasLedAfter(final int nodeId, final long term) {
        return leaders.entrySet().stream().anyMatch(led -> led.getKey() > term && led.getValue() == nodeId);
    }

    /** Returns the number of terms with a leader. */
    public int ledTerms() {
        return leaders.size();
    }
}
