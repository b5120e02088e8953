package io.balsa.node.snapshot;

import io.balsa.node.replica.peers.SnapshotPublisher;
import java.util.ArrayList;
import java.util.List;

/**
 * The offers of snapshots that this node has not answered yet, at most one per leader. While a leader waits for the answer, it sends no
 * entries to this node. The leader also keeps the log entries that this node will need.
 *
 * <p>Each answer goes to the node that made the offer, even if this node now follows another leader of that term. One term can have two
 * leaders if a cluster was started again with empty disks. This node may later follow the first leader again. Without the answer, that
 * leader would still be waiting.
 *
 * <p>Threading: the consensus duty cycle. Allocates memory only for an offer.
 */
final class SnapshotOffers {
    private enum Outcome {
        OPEN,
        SUCCEEDED,
        FAILED
    }

    private record Offer(int leaderId, long term, long index, Outcome outcome) {}

    private final List<Offer> offers = new ArrayList<>();

    /** Adds an offer whose answer must wait until the snapshot transfer ends. */
    void addOpen(final int leaderId, final long term, final long index) {
        add(new Offer(leaderId, term, index, Outcome.OPEN));
    }

    /** Adds an offer whose answer is already known, so that no transfer starts. */
    void addEnded(final int leaderId, final long term, final long index, final boolean succeeded) {
        add(new Offer(leaderId, term, index, outcomeOf(succeeded)));
    }

    /** Sets the answer to all offers that were waiting for the end of the transfer. */
    void onTransferEnded(final boolean succeeded) {
        offers.replaceAll(offer -> offer.outcome() == Outcome.OPEN
                ? new Offer(offer.leaderId(), offer.term(), offer.index(), outcomeOf(succeeded))
                : offer);
    }

    /**
     * Answers each offer whose outcome is known, and returns the number of answers. A leader of an older term needs no answer, because
     * it will step down.
     */
    int answer(final SnapshotPublisher publisher, final long currentTerm) {
        int sentCount = 0;
        for (int i = offers.size() - 1; i >= 0; i--) {
            final Offer offer = offers.get(i);
            if (offer.term() < currentTerm) {
                offers.remove(i);
            } else if (offer.outcome() != Outcome.OPEN
                    && publisher.sendEnded(
                            offer.leaderId(), offer.term(), offer.index(), offer.outcome() == Outcome.SUCCEEDED)) {
                offers.remove(i);
                sentCount++;
            }
        }
        return sentCount;
    }

    /** Returns whether an answer is known, but not sent yet. */
    boolean isOwing() {
        for (int i = 0; i < offers.size(); i++) {
            if (offers.get(i).outcome() != Outcome.OPEN) {
                return true;
            }
        }
        return false;
    }

    private void add(final Offer offer) {
        offers.removeIf(earlier -> earlier.leaderId() == offer.leaderId());
        offers.add(offer);
    }

    private static Outcome outcomeOf(final boolean succeeded) {
        return succeeded ? Outcome.SUCCEEDED : Outcome.FAILED;
    }
}
