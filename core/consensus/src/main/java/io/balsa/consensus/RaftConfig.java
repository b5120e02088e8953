package io.balsa.consensus;

/**
 * The settings of the core. Times are in ticks. The caller chooses the length of a tick. Sizes are in bytes of payload, as counted by the
 * caller.
 *
 * <p>All settings except {@code nodeId} and {@code seed} can be changed with {@link Raft#configure} while a node runs. Use
 * {@link #toBuilder()} for a change, so that all values are checked again.
 *
 * @param nodeId id of this node, at least 1
 * @param electionTicks minimum number of ticks without a leader before a node starts an election; must be above {@code heartbeatTicks}
 * @param maxElectionTicks exclusive upper limit of the random election timeout; the lower limit is {@code electionTicks} (paper, 5.2)
 * @param heartbeatTicks number of ticks between heartbeats of a leader, at least 1
 * @param preVote whether a node asks for pre-votes before it starts a new term. With pre-votes, a node that returns after a disconnection
 *     does not disturb the others (dissertation, 9.6)
 * @param checkQuorum whether a leader steps down if it hears from no majority for {@code electionTicks}. With this setting, a node also
 *     refuses to vote while it hears from a leader (dissertation, 6.2 and 4.2.3)
 * @param priority priority of this node, which may be negative. A voter rejects a candidate whose priority is lower than its own, unless
 *     the candidate's log is longer, or the leader has chosen it in a transfer. A voter that cannot become leader ignores priorities
 * @param maxEntriesPerAppend maximum number of entries in one append message, from 1 to {@link Taken#MAX_ENTRIES}
 * @param maxInflightAppends maximum number of unacknowledged append messages to one follower, at least 1
 * @param maxInflightBytes limit for the unacknowledged bytes sent to one follower, at least 1; at this limit, the leader sends no further
 *     append
 * @param maxUncommittedEntries maximum number of proposed entries that are not committed, or not durable on the leader, at least 1; above
 *     it, proposals return {@link Refusal#BACK_PRESSURED}
 * @param maxUncommittedBytes the same limit in bytes, at least 1. With {@link Raft#onApplied}, bytes count until they are applied. Entries
 *     of earlier terms count, too; see {@link Raft#onEntryBytes}. A proposal of any size is accepted if no other proposal counts
 * @param eagerCommit whether followers learn about a new commit index immediately, instead of with the next append or heartbeat
 * @param maxApplyAheadEntries maximum number of committed entries that a leader applies before they are durable on its own disk; 0 for none
 * @param leaseDurationNs duration of a lease, 0 for no lease; see {@link Raft#requestLeaseRead}. The lease starts with a heartbeat that a
 *     quorum answers. While it lasts, reads need no messages. A lease needs {@code checkQuorum}. The duration must be equal on all nodes.
 *     The duration plus the possible clock drift during a lease must be shorter than {@code electionTicks - 2} ticks. Two ticks are
 *     subtracted because a voter may count two ticks right after the heartbeat: a delayed tick, and then the next regular tick
 * @param quietStart whether a restarted node waits {@code electionTicks} before it votes or starts an election. The wait gives the node
 *     time to hear from an existing leader. If the disk of this node was reset to an older state, that leader may detect the lost entries;
 *     see {@link RaftOutput#onEntriesLost}
 * @param stepDownOnRemoval whether a leader becomes a follower after it has applied a membership in which it is not a voter (dissertation,
 *     4.2.2). Otherwise it stays leader until another node is elected, but no longer counts toward a quorum
 * @param firstReadId number of the first read. A follower sends its read numbers to the leader, and the leader's replies repeat them. If
 *     messages from before a restart can still arrive after it, use a different first number for each start
 * @param seed seed of the random election timeouts; it must differ between nodes
 */
public record RaftConfig(
        int nodeId,
        int electionTicks,
        int maxElectionTicks,
        int heartbeatTicks,
        boolean preVote,
        boolean checkQuorum,
        int priority,
        int maxEntriesPerAppend,
        int maxInflightAppends,
        long maxInflightBytes,
        int maxUncommittedEntries,
        long maxUncommittedBytes,
        boolean eagerCommit,
        int maxApplyAheadEntries,
        long leaseDurationNs,
        boolean quietStart,
        boolean stepDownOnRemoval,
        long firstReadId,
        long seed) {

    /** Checks all limits. The error message names the setting that is out of range. */
    public RaftConfig {
        require(nodeId >= 1, "nodeId must be at least 1", nodeId);
        require(heartbeatTicks >= 1, "heartbeatTicks must be at least 1", heartbeatTicks);
        require(
                electionTicks > heartbeatTicks,
                "electionTicks must be greater than heartbeatTicks=" + heartbeatTicks,
                electionTicks);
        require(
                maxElectionTicks > electionTicks,
                "maxElectionTicks must be greater than electionTicks=" + electionTicks,
                maxElectionTicks);
        require(maxEntriesPerAppend >= 1, "maxEntriesPerAppend must be at least 1", maxEntriesPerAppend);
        require(
                maxEntriesPerAppend <= Taken.MAX_ENTRIES,
                "maxEntriesPerAppend must be at most " + Taken.MAX_ENTRIES,
                maxEntriesPerAppend);
        require(maxInflightAppends >= 1, "maxInflightAppends must be at least 1", maxInflightAppends);
        require(maxInflightBytes >= 1, "maxInflightBytes must be at least 1", maxInflightBytes);
        require(maxUncommittedEntries >= 1, "maxUncommittedEntries must be at least 1", maxUncommittedEntries);
        require(maxUncommittedBytes >= 1, "maxUncommittedBytes must be at least 1", maxUncommittedBytes);
        require(maxApplyAheadEntries >= 0, "maxApplyAheadEntries must be at least 0", maxApplyAheadEntries);
        require(leaseDurationNs >= 0, "leaseDurationNs must be at least 0", leaseDurationNs);
        require(
                leaseDurationNs == 0 || checkQuorum,
                "leaseDurationNs needs checkQuorum: without it, a voter may elect another leader during the lease",
                leaseDurationNs);
        require(firstReadId >= 1, "firstReadId must be at least 1", firstReadId);
    }

    /** Returns a builder with the default settings for a node. */
    public static Builder builder(final int nodeId) {
        return new Builder(nodeId);
    }

    /**
     * Returns the longest safe {@link #leaseDurationNs}, if the speeds of two clocks differ by at most one percent.
     *
     * @param tickNs length of a tick in nanoseconds
     */
    public static long safeLeaseNs(final long electionTicks, final long tickNs) {
        // A voter's timeout can end two ticks early. One tick is lost if the first tick comes directly after the
        // leader's message. Up to one more is lost if that tick was late, because the second then follows sooner.
        return (long) (Math.max(0, electionTicks - 2) * tickNs * 0.99);
    }

    /** Returns a builder that starts with these settings. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    private static void require(final boolean holds, final String rule, final long found) {
        if (!holds) {
            throw new IllegalArgumentException(rule + ": found=" + found);
        }
    }

    /** Builds the settings. Each method has the name of the setting that it changes. */
    public static final class Builder {
        private final int nodeId;
        private int electionTicks = 10;
        private int maxElectionTicks = 20;
        private int heartbeatTicks = 1;
        private boolean preVote = true;
        private boolean checkQuorum = true;
        private int priority;
        private int maxEntriesPerAppend = 4096;
        private int maxInflightAppends = 256;
        private long maxInflightBytes = Long.MAX_VALUE;
        private int maxUncommittedEntries = 1 << 20;
        private long maxUncommittedBytes = Long.MAX_VALUE;
        private boolean eagerCommit = true;
        private int maxApplyAheadEntries;
        private long leaseDurationNs;
        private boolean quietStart;
        private boolean stepDownOnRemoval = true;
        private long firstReadId = 1;
        private long seed;

        private Builder(final int nodeId) {
            this.nodeId = nodeId;
            this.seed = nodeId * 0x9E3779B97F4A7C15L;
        }

        private Builder(final RaftConfig from) {
            nodeId = from.nodeId;
            electionTicks = from.electionTicks;
            maxElectionTicks = from.maxElectionTicks;
            heartbeatTicks = from.heartbeatTicks;
            preVote = from.preVote;
            checkQuorum = from.checkQuorum;
            priority = from.priority;
            maxEntriesPerAppend = from.maxEntriesPerAppend;
            maxInflightAppends = from.maxInflightAppends;
            maxInflightBytes = from.maxInflightBytes;
            maxUncommittedEntries = from.maxUncommittedEntries;
            maxUncommittedBytes = from.maxUncommittedBytes;
            eagerCommit = from.eagerCommit;
            maxApplyAheadEntries = from.maxApplyAheadEntries;
            leaseDurationNs = from.leaseDurationNs;
            quietStart = from.quietStart;
            stepDownOnRemoval = from.stepDownOnRemoval;
            firstReadId = from.firstReadId;
            seed = from.seed;
        }

        /**
         * Sets the election timeout and the heartbeat interval, in ticks. The election timeout is a random value in [election, 2 ×
         * election).
         */
        public Builder ticks(final int election, final int heartbeat) {
            return ticks(election, 2 * election, heartbeat);
        }

        /**
         * Sets the election timeout and the heartbeat interval, in ticks. The election timeout is a random value in [election,
         * maxElection).
         */
        public Builder ticks(final int election, final int maxElection, final int heartbeat) {
            electionTicks = election;
            maxElectionTicks = maxElection;
            heartbeatTicks = heartbeat;
            return this;
        }

        /** Sets {@link RaftConfig#preVote}. */
        public Builder preVote(final boolean value) {
            preVote = value;
            return this;
        }

        /** Sets {@link RaftConfig#checkQuorum}. */
        public Builder checkQuorum(final boolean value) {
            checkQuorum = value;
            return this;
        }

        /** Sets {@link RaftConfig#priority}. */
        public Builder priority(final int value) {
            priority = value;
            return this;
        }

        /** Sets {@link RaftConfig#maxEntriesPerAppend}. */
        public Builder maxEntriesPerAppend(final int value) {
            maxEntriesPerAppend = value;
            return this;
        }

        /** Sets {@link RaftConfig#maxInflightAppends}. */
        public Builder maxInflightAppends(final int value) {
            maxInflightAppends = value;
            return this;
        }

        /** Sets {@link RaftConfig#maxInflightBytes}. */
        public Builder maxInflightBytes(final long value) {
            maxInflightBytes = value;
            return this;
        }

        /** Sets {@link RaftConfig#maxUncommittedEntries}. */
        public Builder maxUncommittedEntries(final int value) {
            maxUncommittedEntries = value;
            return this;
        }

        /** Sets {@link RaftConfig#maxUncommittedBytes}. */
        public Builder maxUncommittedBytes(final long value) {
            maxUncommittedBytes = value;
            return this;
        }

        /** Sets {@link RaftConfig#eagerCommit}. */
        public Builder eagerCommit(final boolean value) {
            eagerCommit = value;
            return this;
        }

        /** Sets {@link RaftConfig#maxApplyAheadEntries}. */
        public Builder maxApplyAheadEntries(final int value) {
            maxApplyAheadEntries = value;
            return this;
        }

        /** Sets {@link RaftConfig#leaseDurationNs}. */
        public Builder leaseDurationNs(final long value) {
            leaseDurationNs = value;
            return this;
        }

        /** Sets {@link RaftConfig#quietStart}. */
        public Builder quietStart(final boolean value) {
            quietStart = value;
            return this;
        }

        /** Sets {@link RaftConfig#stepDownOnRemoval}. */
        public Builder stepDownOnRemoval(final boolean value) {
            stepDownOnRemoval = value;
            return this;
        }

        /** Sets {@link RaftConfig#firstReadId}. */
        public Builder firstReadId(final long value) {
            firstReadId = value;
            return this;
        }

        /** Sets {@link RaftConfig#seed}. */
        public Builder seed(final long value) {
            seed = value;
            return this;
        }

        /** Returns the checked settings. */
        public RaftConfig build() {
            return new RaftConfig(
                    nodeId,
                    electionTicks,
                    maxElectionTicks,
                    heartbeatTicks,
                    preVote,
                    checkQuorum,
                    priority,
                    maxEntriesPerAppend,
                    maxInflightAppends,
                    maxInflightBytes,
                    maxUncommittedEntries,
                    maxUncommittedBytes,
                    eagerCommit,
                    maxApplyAheadEntries,
                    leaseDurationNs,
                    quietStart,
                    stepDownOnRemoval,
                    firstReadId,
                    seed);
        }
    }
}
