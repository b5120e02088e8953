package io.balsa.log.segment;

import io.balsa.codec.EntryType;
import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A summary of the entries that were in the log when it was opened. It is collected while recovery verifies the entries, so the log is not
 * read twice. Threading: one owner.
 */
public final class RecoveredEntries {
    private static final long[] NONE = {};

    private long[] firstIndexes = NONE;
    private long[] terms = NONE;
    private int runCount;
    private long[] membershipIndexes = NONE;
    private int membershipCount;
    private long[] noOpIndexes = NONE;
    private int noOpCount;
    private @Nullable CutTail cutTail;

    /** Adds a later entry. The caller may skip commands that have the term of the previous entry. */
    public void add(final long index, final long term, final int type) {
        if (runCount == 0 || terms[runCount - 1] != term) {
            firstIndexes = withRoom(firstIndexes, runCount);
            terms = withRoom(terms, runCount);
            firstIndexes[runCount] = index;
            terms[runCount] = term;
            runCount++;
        }
        if (type == EntryType.MEMBERSHIP) {
            membershipIndexes = withRoom(membershipIndexes, membershipCount);
            membershipIndexes[membershipCount] = index;
            membershipCount++;
        } else if (type == EntryType.NO_OP) {
            noOpIndexes = withRoom(noOpIndexes, noOpCount);
            noOpIndexes[noOpCount] = index;
            noOpCount++;
        }
    }

    /** Records what recovery removed after the last entry. */
    void cutBehind(final CutTail cut) {
        cutTail = cut;
    }

    /** Returns what recovery removed after the last entry, or null. */
    public @Nullable CutTail cutTail() {
        return cutTail;
    }

    private static long[] withRoom(final long[] values, final int count) {
        return count < values.length ? values : Arrays.copyOf(values, Math.max(1, 2 * count));
    }

    /** Passes each range of entries with the same term to the consumer, in order. */
    public void forEachTermRun(final TermRunConsumer consumer) {
        for (int i = 0; i < runCount; i++) {
            consumer.onTermRun(firstIndexes[i], terms[i]);
        }
    }

    /** Returns the term of an entry that was in the log. */
    public long termAt(final long index) {
        int run = runCount - 1;
        while (firstIndexes[run] > index) {
            run--;
        }
        return terms[run];
    }

    /** Passes the index of each membership change to the consumer, in order. */
    public void forEachMembershipEntry(final LongConsumer consumer) {
        for (int i = 0; i < membershipCount; i++) {
            consumer.accept(membershipIndexes[i]);
        }
    }

    /** Returns the indexes of the no-op entries with which leaders have started their terms, in order. */
    public LongStream noOpIndexes() {
        return Arrays.stream(noOpIndexes, 0, noOpCount);
    }
}
