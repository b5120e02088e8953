package io.balsa.consensus.raw;

import io.balsa.consensus.membership.Membership;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The members as the state machine knows them, at each applied index of the log. A snapshot with other members would let a node count the
 * wrong votes, and nothing else would notice.
 *
 * <p>The terms are here, too. The core forgets them when a snapshot arrives, although a slow state machine may still be before it.
 */
final class MemberHistory {
    private final NavigableMap<Long, Membership> byFirstIndex = new TreeMap<>();
    private final NavigableMap<Long, Long> termByFirstIndex = new TreeMap<>();
    private long lastTerm = -1;

    /** Records the term of an index. Call it in the order of the log. */
    void putTerm(final long index, final long term) {
        if (term != lastTerm) {
            lastTerm = term;
            termByFirstIndex.put(index, term);
        }
    }

    /** The index must be at least {@link #firstIndex}. */
    long termAt(final long index) {
        return Objects.requireNonNull(termByFirstIndex.floorEntry(index)).getValue();
    }

    void put(final long firstIndex, final Membership members) {
        byFirstIndex.put(firstIndex, members);
    }

    long firstIndex() {
        return byFirstIndex.firstKey();
    }

    /** The index must be at least {@link #firstIndex}. */
    Membership at(final long index) {
        return Objects.requireNonNull(byFirstIndex.floorEntry(index)).getValue();
    }

    void check(final long index, final Membership stored) {
        if (index >= firstIndex() && !stored.equals(at(index))) {
            throw new IllegalStateException(
                    "the storage has the wrong members: index=" + index + ", expected=[" + at(index) + "], found=["
                            + stored + "]; store the result of RawNode.createSnapshot before the node restarts");
        }
    }

    void forgetBefore(final long index) {
        if (index > firstIndex()) {
            put(index, at(index));
            byFirstIndex.headMap(index).clear();
            termByFirstIndex.put(index, termAt(index));
            termByFirstIndex.headMap(index).clear();
        }
    }
}
