package io.balsa.bench.probe;

/**
 * The time of a typical durable command on this machine, if the software itself took no time. It is a round trip from the client to the
 * leader, plus the second fastest of three syncs. The second fastest sync counts because a commit waits for two disks out of three. A
 * follower's sync starts half a round trip later, and its result needs another half round trip.
 *
 * <p>The limit is computed from medians, and from round trips between threads that sleep until a message arrives. So it is typical, but not
 * a strict lower bound. A single command can be faster if its syncs were faster, or if a thread was already awake.
 *
 * @param ownDiskNs limit if each node had its own disk like this one, in nanoseconds
 * @param sharedDiskNs limit with three nodes on this disk, as in a cluster on one machine, in nanoseconds; results are given as multiples
 *     of it
 */
public record CommitLimit(long ownDiskNs, long sharedDiskNs) {
    /**
     * Computes the limit.
     *
     * @param roundTripNs median of a blocking loopback round trip; the client and the nodes use the same loopback network
     * @param syncNs median of a sync without other writers
     * @param sharedQuorumNs median wait of a commit over rounds of three syncs: {@link SharedSyncProbe#quorumLatencies}
     */
    public static CommitLimit of(final long roundTripNs, final long syncNs, final long sharedQuorumNs) {
        // The leader's sync finishes first, and a follower's second.
        return new CommitLimit(roundTripNs + roundTripNs + syncNs, roundTripNs + sharedQuorumNs);
    }
}
