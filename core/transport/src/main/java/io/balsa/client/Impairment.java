package io.balsa.client;

/**
 * Why a replica cannot serve its clients, and for how long. Leadership moves away from an impaired replica if another voter is fit.
 *
 * @param cause the most urgent of the current causes
 * @param durationMs time since the replica could last serve, or since its start
 */
public record Impairment(Cause cause, long durationMs) {
    /** What keeps a replica from serving. Later releases may add constants at the end. */
    public enum Cause {
        /** An error has stopped the replica. */
        FAILED("stopped by an error"),
        /** The disk has no room for the log or the state. */
        FULL_DISK("the disk is full"),
        /** The state machine hangs, or is far behind the log. */
        SLOW_STATE_MACHINE("the state machine is behind or hangs"),
        /** The replica writes the child of a split, or waits until a majority has done so. */
        SPLIT("paused by a split"),
        /** The replica receives or loads a snapshot, or is far behind its leader. */
        CATCH_UP("catching up"),
        /** The replica has joined or has lost entries. It does not vote before it has caught up. */
        REJOIN("not voting before it has caught up"),
        /** This leader cannot commit, because the other members do not store its entries. */
        STUCK_COMMITS("the other members store no entries"),
        /** The state machine has thrown an exception, and the replica waits to learn whether the other members did, too. */
        UNCONFIRMED_EXCEPTION("paused by an exception of the state machine"),
        /** A sync has taken longer than {@code sync.stall.ms}, and the disk has not been quick since then. */
        STALLED_DISK("the disk does not answer"),
        /**
         * The state machine of this leader rejects writes. Only a {@link ReplicaReport} has this cause, without a duration. The replica keeps
         * its role. It still reads and deletes, except during the restore of a range store.
         */
        FULL_STATE("rejects writes, because its state is full or has an alarm, or its restore is unfinished"),
        /** The state of the replica differs from that of the other members. It answers no client and does not lead, but still votes. */
        DIFFERENT_STATE(
                "quarantined, because its state differs from that of the others (replace it while all others run)");

        private final String text;

        Cause(final String text) {
            this.text = text;
        }

        /** Returns a short description for operators. */
        public String text() {
            return text;
        }
    }

    @Override
    public String toString() {
        return cause.text + ", for " + durationMs / 1000 + " s";
    }
}
