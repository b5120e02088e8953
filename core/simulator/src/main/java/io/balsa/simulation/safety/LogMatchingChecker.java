package io.balsa.simulation.safety;

import io.balsa.simulation.SimViolation;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Entries with the same index and term are equal, and so are all earlier entries (Raft paper, figure 3). */
final class LogMatchingChecker {
    static final String PROPERTY = "log matching";

    /** The first entry seen with an index and a term. Entries of other terms with the same index follow in a list. */
    private static final class Seen {
        private final long term;
        private final long content;
        private final @Nullable Seen inOtherTerm;
        private long previousTerm = -1;

        Seen(final long term, final long content, final @Nullable Seen inOtherTerm) {
            this.term = term;
            this.content = content;
            this.inOtherTerm = inOtherTerm;
        }
    }

    private @Nullable Seen[] byIndex = new Seen[1024];

    /**
     * A node's log contains an entry.
     *
     * @param previousTerm term of the previous entry; 0 before the first, -1 if the log no longer knows it
     * @param content hash of type and payload
     */
    void onEntry(final int nodeId, final long index, final long term, final long previousTerm, final long content) {
        final Seen seen = seen((int) index, term, content);
        if (seen.content != content) {
            throw new SimViolation(
                    PROPERTY, "node=" + nodeId + " holds another entry than others: index=" + index + ", term=" + term);
        }
        if (seen.previousTerm < 0) {
            seen.previousTerm = previousTerm;
        } else if (previousTerm >= 0 && previousTerm != seen.previousTerm) {
            throw new SimViolation(
                    PROPERTY,
                    "node=" + nodeId + " holds another entry before than others: index=" + index + ", term=" + term
                            + ", previousTerm=" + previousTerm + ", others'=" + seen.previousTerm);
        }
    }

    /** Returns the content of an entry that a witness knows to be committed. Another node must have had it. */
    long contentOf(final long index, final long term) {
        final long unseen = Long.MIN_VALUE;
        final long content = seen((int) index, term, unseen).content;
        SimViolation.require(
                content != unseen, WitnessChecker.PROPERTY, "only witnesses have a committed entry: index=%d", index);
        return content;
    }

    private Seen seen(final int index, final long term, final long content) {
        if (index >= byIndex.length) {
            byIndex = Arrays.copyOf(byIndex, Math.max(index + 1, 2 * byIndex.length));
        }
        Seen seen = byIndex[index];
        while (seen != null && seen.term != term) {
            seen = seen.inOtherTerm;
        }
        if (seen == null) {
            seen = new Seen(term, content, byIndex[index]);
            byIndex[index] = seen;
        }
        return seen;
    }
}
