package io.balsa.network;

/**
 * The features of the peer protocol: the version that brings each one, and whether a disconnected member delays it.
 *
 * <p>The release of a disconnected member is not known. A feature waits for such a member if an older release would silently do something
 * else. It does not wait if the cluster needs the feature while a member is down, or if the feature concerns only one connection.
 */
public enum Feature {
    /** A follower asks its leader to confirm reads. */
    FOLLOWER_READS(2, Absent.IGNORED),
    /** Nodes send the origin (random id) of their logs. */
    LOG_ORIGINS(3, Absent.AWAITED),
    /** A node reads the maximum response length from the log. An older node would store different responses. */
    RESPONSE_LIMIT(3, Absent.AWAITED),
    /** A node reads the command version from the log and from snapshots. */
    COMMAND_VERSIONS(3, Absent.AWAITED),
    /** The log has entries that set the clock. An older node stops when it applies one. */
    TIME_ENTRIES(3, Absent.IGNORED),
    /** A voter respects the lease of a leader. An older voter may help to elect another leader during a lease. */
    LEASES(3, Absent.IGNORED),
    /** Nodes send hashes of their states. */
    STATE_HASHES(4, Absent.IGNORED),
    /** Nodes announce their addresses. */
    ANNOUNCEMENTS(5, Absent.IGNORED),
    /** Nodes report their zones, and understand entries and snapshots that contain the two-zone rule for commits. */
    ZONES(6, Absent.AWAITED),
    /** A leader recognizes witnesses, and follows the rules for changing a membership that has witnesses. */
    WITNESSES(7, Absent.AWAITED),
    /** A node whose state machine has thrown an exception asks whether the others threw it too. */
    EXCEPTION_COUNTS(8, Absent.IGNORED),
    /** A node tells the others while its state machine is behind or hangs. */
    LAG_REPORTS(8, Absent.IGNORED),
    /** The announcement for a learner that has not started yet may carry a label. */
    LEARNER_LABELS(8, Absent.IGNORED),
    /** A node receives snapshots that list the files of a state on disk. */
    SNAPSHOT_FILES(8, Absent.IGNORED),
    /** State hashes are compared. The JSON codec of older releases encodes the same state as other bytes, which give another hash. */
    COMPARABLE_HASHES(8, Absent.IGNORED),
    /** A node skips unknown fields at the end of a message's block. */
    GROWING_MESSAGES(8, Absent.IGNORED),
    /** A connection carries the messages of many groups. */
    GROUPS(8, Absent.IGNORED),
    /** A node also tells the others while its disk is full, or while it is paused. */
    IMPAIRMENT_REPORTS(9, Absent.IGNORED),
    /** A replica reports whether its host has the child of a split. */
    SPLIT_REPORTS(9, Absent.IGNORED),
    /** A host tells another one that it lacks a replica, or has one of a dissolved group. Hosts place replicas by themselves. */
    GROUP_NOTICES(9, Absent.IGNORED),
    /** A follower keeps resting while it stores entries. */
    LASTING_RESTS(9, Absent.IGNORED),
    /** The short messages with which groups link, rest and report travel as rows of a list. */
    MESSAGE_LISTS(9, Absent.IGNORED),
    /** A learner reports how far it has applied its log. An older one becomes a voter as soon as it has stored the log. */
    APPLY_REPORTS(10, Absent.IGNORED),
    /** A split waits for a verdict in the log. An older host would store the child of a refused split. */
    SPLIT_VERDICTS(10, Absent.AWAITED),
    /** The number of a read round shows whether it may give the leader a lease. An older leader may have a lease at any time. */
    MARKED_LEASES(10, Absent.IGNORED),
    /** A leader says where its last terms began. The snapshot of an older one may hide that it has another history. */
    TERM_HISTORY(11, Absent.IGNORED),
    /** A witness that has lost its disk and its setting learns what it is. An older one only gets no entries. */
    WITNESS_NOTICES(11, Absent.IGNORED),
    /** A node reports the longest lease that it respects. An older one must have the election timeout of its leader. */
    LEASE_LIMITS(11, Absent.IGNORED),
    /** Hosts exchange the list of the replicas that should exist. */
    INVENTORY(11, Absent.IGNORED),
    /** A follower that is behind reports its progress. An older one never slows its leader down. */
    PACE_REPORTS(11, Absent.IGNORED);

    private enum Absent {
        AWAITED,
        IGNORED
    }

    private final int sinceVersion;
    private final Absent absent;

    Feature(final int sinceVersion, final Absent absent) {
        this.sinceVersion = sinceVersion;
        this.absent = absent;
    }

    /** Returns the first protocol version with this feature. */
    public int sinceVersion() {
        return sinceVersion;
    }

    /** Returns whether a protocol version has this feature; false for {@link ProtocolVersions#NONE}. */
    public boolean isIn(final int version) {
        return version >= sinceVersion;
    }

    /** Returns whether a member keeps this feature off. The version of a disconnected member is {@link ProtocolVersions#NONE}. */
    public boolean isBlockedBy(final int version) {
        return version == ProtocolVersions.NONE ? absent == Absent.AWAITED : !isIn(version);
    }
}
