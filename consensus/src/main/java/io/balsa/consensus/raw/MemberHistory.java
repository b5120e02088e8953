package io.balsa.consensus.raw;

import io.balsa.consensus.membership.Membership;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The members as the state machine knows them, at each applied index of the log. A snapshot with other members would let a node count the
 * wrong votes, and nothing else would notice.
 */
final class MemberHistory {
    private final NavigableMap<Long, Membership> byFirstIndex = new TreeMap<>();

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
        }
    }
}
