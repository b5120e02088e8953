package io.balsa.consensus.explorer;

/**
 * An event at one node.
 *
 * @param argument number of the message for a delivery; target for a transfer; for other kinds as described there, otherwise 0
 */
record Event(Kind kind, int nodeId, int argument) {
    /** Kinds of events. */
    enum Kind {
        /** A message arrives. */
        DELIVER,
        /** A message arrives, and will arrive once more. */
        DUPLICATE,
        /** Only in a prologue: the newest message from the node in the argument arrives before the older ones. */
        OVERTAKE,
        /** The oldest pending write becomes durable. */
        PERSIST,
        /** The node loses everything that is not durable, and restarts. */
        CRASH,
        /** Like {@link #CRASH}, but the operating system has already written the log. */
        CRASH_WITH_LOG_WRITTEN,
        /** The node restarts with an empty disk, and is told that it had data. */
        LOSE_DISK,
        /** Only in a prologue: the node restarts with the {@link OldDisk} in the argument, and uses origins from then on. */
        RESTORE,
        /** Only in a prologue: the node's log is copied. */
        COPY_LOG,
        /** The node restarts with that copy, keeps its newer membership mark, and is then told of the loss. */
        REVERT_LOG,
        /** Like {@link #REVERT_LOG}, but the loss is known at the start, and an older release wrote the mark without a term. */
        REPAIR_LOG,
        /** A node without committed entries completes an earlier transfer of a snapshot of the {@link OldDisk} in the argument. */
        INSTALL,
        /** Only in a prologue: node 3 connects as a later member, with the {@link OldDisk} in the argument. */
        MEET,
        /** Only in a prologue: the node stops respecting leases. */
        IGNORE_LEASES,
        /** Only in a prologue: the node learns that a member ignores leases, and a query asks for a lease afterwards. */
        FORBID_LEASE,
        /** Only in a prologue: the node lets learners rejoin with a majority, as a host does. */
        ALLOW_REJOIN,
        /** The node is told to campaign. */
        CAMPAIGN,
        /** An election timeout passes at the node, so any lease ends. */
        TIMEOUT,
        /** A node that is not leader counts one tick, as early as its clock allows. */
        TICK,
        /** An entry is proposed. */
        PROPOSE,
        /** The node proposes the next membership change of the plan. */
        CHANGE,
        /** The node stops applying entries, and tells its core that it waits for a leader. */
        AWAIT_LEADER,
        /** A node that waits for a leader applies entries again. */
        APPLY_AGAIN,
        /** The node is told to transfer its leadership. */
        TRANSFER,
        /** Like {@link #TRANSFER}, but the node does not wait for an answer of the target. */
        TRANSFER_WITHOUT_TAIL,
        /** The node gets a read; the argument is the index that it must reflect. */
        READ,
        /** The node gets a read that may use the lease; the argument is the index that it must reflect. */
        LEASE_READ,
        /** Only in a prologue: the node may rest from now on, and messages follow the rules of {@link Links}. */
        ALLOW_REST,
        /** Only in a prologue: the node and the node in the argument allow lasting rests, on this link and on all later ones. */
        ALLOW_LASTING,
        /** A resting leader announces its commit index. */
        ANNOUNCE,
        /** Two parts of a long message from the leader arrive. */
        LONG_MESSAGE,
        /** The next heartbeat of a leader is due. */
        BEAT,
        /** A leader tries to rest before its heartbeat is due. */
        REST_EARLY,
        /** A leader steps down by itself. */
        STEP_DOWN,
        /** A follower gets a read; the argument is the index that it must reflect. */
        FOLLOWER_READ,
        /** The node loses its link to the node in the argument, with all messages. */
        CUT,
        /** The node notices that the node in the argument has lost their link. */
        NOTICE_CUT,
        /** The link to the node in the argument opens again, at both ends. */
        RELINK,
        /** The beats from the host in the argument stop, or arrive again. */
        SILENCE,
        /** The queue for the node in the argument fills up, or has room again. */
        CLOG,
        /** Only in a prologue: the node follows the rules of {@code Failover}, and wants no lease until a read asks for one. */
        ALLOW_FAILOVER,
        /** Only in a prologue: the node has many entries to apply. */
        BACKLOG,
        /** The leader loses all its links for good. Its process is dead, or a firewall pretends so. */
        KILL,
        /** The node is refused a connection to its leader, which may be healthy. */
        REFUSED
    }

    private static final Kind[] KINDS = Kind.values();

    /** Encodes the event as one number. */
    long packed() {
        return (long) argument << 16 | (long) nodeId << 8 | kind.ordinal();
    }

    static Event unpacked(final long packed) {
        return new Event(KINDS[(int) (packed & 0xFF)], (int) (packed >>> 8 & 0xFF), (int) (packed >>> 16));
    }
}
