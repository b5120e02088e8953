package io.balsa.node.settings;

import java.nio.file.Path;

/**
 * What placement needs of the settings of its host.
 *
 * @param electionMs the minimum election timeout
 * @param replaceMs how long a host may be silent before its replicas are replaced
 * @param moves how many replicas may move at a time
 */
public record PlacementConfig(int nodeId, Path dataDirectory, long electionMs, long replaceMs, int moves) {
    /** A <em>look</em> is the tick of placement. */
    public static final int LOOKS_PER_ELECTION = 4;

    /** Returns the time between two looks. */
    public long lookMs() {
        return Math.max(1, electionMs / LOOKS_PER_ELECTION);
    }
}
