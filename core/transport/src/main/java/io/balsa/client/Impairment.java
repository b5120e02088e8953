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
        FAILED("stopped by an error", "read its log, remove the cause, and start it again"),
        /** The disk has no room for the log or the state. */
        FULL_DISK("the disk is full", "make room on that disk, but delete nothing in data.dir"),
        /** The state machine hangs, or is far behind the log. */
        SLOW_STATE_MACHINE("the state machine is behind or hangs", "find the slow call in the event log"),
        /** The replica writes the child of a split, or waits until a majority has done so. */
        SPLIT(
                "paused by a split",
                "wait for a large part, or for a leader with room on its disk;"
                        + " otherwise look for 'a split waits' in the logs of the voters"),
        /** The replica receives or loads a snapshot, or is far behind its leader. */
        CATCH_UP("catching up", "wait until it has the data"),
        /** The replica has joined or has lost entries. It does not vote before it has caught up. */
        REJOIN("not voting before it has caught up", "start all other voters, or remove one that is lost"),
        /** This leader cannot commit, because the other members do not store its entries. */
        STUCK_COMMITS("the other members store no entries", "check their disks"),
        /** The state machine has thrown an exception, and the replica waits to learn whether the other members did, too. */
        UNCONFIRMED_EXCEPTION(
                "paused by an exception of the state machine",
                "start the other members, which must confirm the exception"),
        /** A sync has taken longer than {@code sync.stall.ms}, and the disk has not been quick since then. */
        STALLED_DISK("the disk does not answer", "check that disk, because a sync has taken longer than sync.stall.ms"),
        /**
         * The state machine of this leader rejects writes. Only a {@link ReplicaReport} has this cause, without a duration. The replica keeps
         * its role. It still reads and deletes, except during the restore of a range store.
         */
        FULL_STATE(
                "rejects writes, because its state is full or has an alarm, or its restore is unfinished",
                "follow docs/operate/failures.md#a-full-store, or repeat the restore"),
        /** The state of the replica differs from that of the other members. It answers no client and does not lead, but still votes. */
        DIFFERENT_STATE(
                "quarantined, because its state differs from that of the others (replace it while all others run)",
                "follow docs/operate/failures.md#replicas-that-differ");

        private final String text;
        private final String advice;

        Cause(final String text, final String advice) {
            this.text = text;
            this.advice = advice;
        }

        /** Returns a short description for operators. */
        public String text() {
            return text;
        }

        /**
         * Returns what an operator can do.
         *
         * @hidden only the command line uses it
         */
        public String advice() {
            return advice;
        }

        /**
         * Returns the description and the advice.
         *
         * @hidden only the command line uses it
         */
        public String explanation() {
            return text + "; " + advice;
        }
    }

    @Override
    public String toString() {
        return cause.text + ", for " + durationMs / 1000 + " s";
    }
}
