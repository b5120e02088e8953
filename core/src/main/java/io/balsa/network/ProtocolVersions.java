package io.balsa.network;

import io.balsa.codec.sbe.peer.MessageHeaderDecoder;
import io.balsa.consensus.membership.Membership;

/**
 * The range of protocol versions that a node supports. The schema {@code peer.xml} defines the versions. Two nodes use the newest version
 * that both support. A new release also supports the versions of earlier releases, so a cluster can be upgraded node by node.
 *
 * <p>A message that needs a newer version is not sent to a node that uses an older version. {@link Transport#version}
 * returns the version that is used with another node.
 *
 * @param oldest oldest supported version, inclusive; at least 1
 * @param newest newest supported version, inclusive
 */
public record ProtocolVersions(int oldest, int newest) {
    /** No version. */
    public static final int NONE = 0;
    /** The first version. */
    public static final int FIRST = 1;
    /** From this version on, a follower can ask its leader to confirm reads. */
    public static final int FOLLOWER_READS = 2;
    /** From this version on, nodes send the origin (random id) of their logs. */
    public static final int LOG_ORIGINS = 3;
    /** From this version on, a node reads the maximum response length from the log. */
    public static final int RESPONSE_LIMIT = 3;
    /** From this version on, a node reads the command version from the log and from snapshots. */
    public static final int COMMAND_VERSIONS = 3;
    /** From this version on, a voter respects the lease of a leader. */
    public static final int LEASES = 3;
    /** From this version on, nodes send hashes of their states. */
    public static final int STATE_HASHES = 4;
    /** From this version on, nodes announce their addresses. */
    public static final int ANNOUNCEMENTS = 5;
    /**
     * From this version on, nodes report their zones. They also understand log entries and snapshots that contain the
     * two-zone rule for commits.
     */
    public static final int ZONES = 6;
    /** From this version on, a leader recognizes witnesses, and follows the rules for changing a membership that has witnesses. */
    public static final int WITNESSES = 7;
    /** From this version on, a node whose state machine has thrown an exception asks whether the others threw it too. */
    public static final int EXCEPTION_COUNTS = 8;
    /**
     * State hashes are compared only from this version on. The JSON codec of older releases encodes the same state as other bytes, and
     * services compute their hashes from these bytes.
     */
    public static final int COMPARABLE_HASHES = 8;

    /** The versions that this release supports. */
    public static final ProtocolVersions SPOKEN = new ProtocolVersions(FIRST, MessageHeaderDecoder.SCHEMA_VERSION);

    /**
     * Returns the versions of this release up to a limit.
     *
     * @param newest one of {@link #SPOKEN}, or {@link #NONE} for no limit
     */
    public static ProtocolVersions upTo(final int newest) {
        return newest == NONE ? SPOKEN : new ProtocolVersions(SPOKEN.oldest, newest);
    }

    /** Returns the oldest protocol version that supports all features of a membership, such as witnesses or zones. */
    public static int neededFor(final Membership membership) {
        if (membership.witnessMask() != 0) {
            return WITNESSES;
        }
        return membership.needsTwoZones() ? ZONES : FIRST;
    }

    /** Returns the newest version that is in both ranges, or {@link #NONE}. */
    public int highestCommon(final ProtocolVersions other) {
        final int highest = Math.min(newest, other.newest);
        return highest >= Math.max(oldest, other.oldest) ? highest : NONE;
    }

    /** Returns whether a version is in this range. */
    public boolean contain(final int version) {
        return version >= oldest && version <= newest;
    }

    @Override
    public String toString() {
        return oldest + " to " + newest;
    }
}
