package io.balsa.consensus.simulation;

import static io.balsa.consensus.simulation.SafetyChecker.require;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Requests to a core that must each have exactly one result: reads and leadership transfers. */
final class PendingRequests {
    /** @param committedIndex highest index committed on any node when the read was requested; the read must reflect it */
    private record Read(long readId, long committedIndex) {}

    private final Deque<Read> reads = new ArrayDeque<>();
    private final List<Integer> transferTargets = new ArrayList<>();

    boolean isEmpty() {
        return reads.isEmpty() && transferTargets.isEmpty();
    }

    /** The node has lost all requests. */
    void clear() {
        reads.clear();
        transferTargets.clear();
    }

    void onReadAsked(final long readId, final long committedIndex) {
        require(
                reads.isEmpty() || readId == reads.getLast().readId + 1,
                "contract",
                "reads are numbered one by one: readId=%d pending=%s",
                readId,
                this);
        reads.add(new Read(readId, committedIndex));
    }

    /** The core itself requests a read, to have its leader confirmed. It may repeat the request. */
    void onConfirmationAsked(final long readId) {
        if (reads.isEmpty() || reads.getLast().readId < readId) {
            onReadAsked(readId, 0);
        }
    }

    /** @param seenIndex index that the reads reflect, according to the core */
    void onReadReady(final long readId, final long seenIndex) {
        for (final Read read : ended(readId)) {
            require(
                    seenIndex >= read.committedIndex,
                    "linearizable reads",
                    "stale: read=%s seenIndex=%d",
                    read,
                    seenIndex);
        }
    }

    void onReadRefused(final long readId) {
        ended(readId);
    }

    private List<Read> ended(final long readId) {
        final List<Read> ended = new ArrayList<>();
        while (!reads.isEmpty() && reads.element().readId <= readId) {
            ended.add(reads.remove());
        }
        require(!ended.isEmpty(), "contract", "a read ended twice: readId=%d pending=%s", readId, this);
        return ended;
    }

    void onTransferAsked(final int targetId) {
        transferTargets.add(targetId);
    }

    void onTransferEnded(final int targetId) {
        require(
                transferTargets.remove((Integer) targetId),
                "contract",
                "a transfer ended twice: targetId=%d pending=%s",
                targetId,
                this);
    }

    @Override
    public String toString() {
        return "reads=" + reads + " transfers=" + transferTargets;
    }
}
