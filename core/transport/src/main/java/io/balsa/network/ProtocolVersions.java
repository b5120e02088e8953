package io.balsa.network;

import io.balsa.codec.sbe.peer.MessageHeaderDecoder;

/**
 * The range of protocol versions that a node supports. The schema {@code peer.xml} defines the versions. Two nodes use the newest version
 * that both support. A release also supports the version of the release before it, so a cluster can be upgraded node by node.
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
    /** The oldest version that this release supports. */
    public static final int FIRST = 11;

    /** From this version on, a node can apply the entries that release events. */
    public static final int EVENT_RELEASES = 12;

    /** What an operator must do with a node whose release has only versions below {@link #FIRST}. */
    public static final String UPGRADE_ADVICE =
            "upgrade the whole cluster to 1f54746 first, and remove peer.version from its settings";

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
