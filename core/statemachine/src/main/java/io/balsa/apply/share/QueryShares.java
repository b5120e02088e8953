package io.balsa.apply.share;

import io.balsa.client.request.WaitReason;
import io.balsa.client.request.WaitTimes;
import org.agrona.collections.Long2LongCounterMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the queue of slow queries short. When they have kept others waiting for {@link Decision#PATIENCE_NS}, the connections share as much time
 * again, and get at least one query each. Their further queries are deferred, until the queue is empty.
 *
 * <p>Threading: the owner of the state.
 */
public final class QueryShares {
    private final WaitTimes waits;
    /** Null until a query is timed, which most groups of a host never need. */
    private @Nullable Long2LongCounterMap spentNs;

    private long queuedNs;
    private long batchNs;
    private boolean areQueriesLeft;

    public QueryShares(final WaitTimes waits) {
        this.waits = waits;
    }

    /** @param slowNs the time of the batch that has left queries waiting; 0 if its queries were quick */
    public void onQueriesLeft(final long slowNs) {
        areQueriesLeft = true;
        queuedNs += slowNs;
        batchNs = slowNs;
        waits.add(WaitReason.QUERIES, slowNs);
    }

    public void endTurn() {
        if (!areQueriesLeft) {
            queuedNs = 0;
            batchNs = 0;
            if (spentNs != null) {
                spentNs.clear();
            }
        }
        areQueriesLeft = false;
    }

    /** Returns whether the last slices have begun, so that each query must be timed. */
    public boolean isEnding() {
        return queuedNs >= Decision.PATIENCE_NS;
    }

    /** Returns whether a query with this much time left would miss its deadline, if it took as long as the last batch. */
    public boolean isLate(final long leftNs) {
        return Decision.isLate(leftNs, batchNs, queuedNs);
    }

    public boolean isUsedUp(final long connectionId) {
        return spentNs != null && spentNs.get(connectionId) * spentNs.size() >= Decision.PATIENCE_NS;
    }

    public void onAnswered(final long connectionId, final long queryNs) {
        if (spentNs == null) {
            spentNs = new Long2LongCounterMap(0);
        }
        spentNs.getAndAdd(connectionId, queryNs);
    }
}
