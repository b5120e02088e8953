package io.balsa.simulation.trace;

/** The vote and the entries that a node has reported as durable, and so must have after a restart. */
final class TlaPromise {
    private long term;
    private int vote;
    private long log;

    /** The node has sent a message, or counts its answer to itself. */
    void onSent(final TlaMessage message) {
        final boolean isVote = message.type().equals("MsgVoteResp");
        if (message.fields().rejected() || (!isVote && !message.type().equals("MsgAppResp"))) {
            return;
        }
        if (message.term() > term) {
            term = message.term();
            vote = 0;
        }
        if (isVote) {
            vote = message.to();
        } else {
            log = Math.max(log, message.fields().index());
        }
    }

    /** The node's log now ends here, because the log of a new leader is shorter, or it may have been cut at any place. */
    void onLog(final long lastIndex) {
        log = Math.min(log, lastIndex);
    }

    /** The node's disk was damaged or replaced, so all promises are void. */
    void forget() {
        term = 0;
        vote = 0;
        log = 0;
    }

    /** Returns whether a node that starts in this state has everything that it reported. */
    boolean isKeptBy(final TlaState found) {
        final boolean hasVoted = found.term() > term || vote == 0 || found.vote() == vote;
        return found.term() >= term && hasVoted && found.log() >= log;
    }
}
