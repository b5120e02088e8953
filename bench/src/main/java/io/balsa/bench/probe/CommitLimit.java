package io.balsa.bench.probe;

/**
 * The time of a typical durable command on this machine, if the software itself took no time. This time is a round trip from the client to
 * the leader, plus the second fastest of three syncs. The second fastest sync decides the time, because a commit waits for
 * two disks out of three. For a follower's sync, a round trip between leader and follower is added.
 *
 * <p>This time is called the limit. It is computed from medians. The round trips are measured between threads that sleep until a message
 * arrives. So the limit is a typical time, and not a strict lower bound. A single command can be faster if its syncs were faster than the
 * median, or if a thread was already awake.
 *
 * @param ownDiskNs limit if each node had its own disk like this one, in nanoseconds
 * @param sharedDiskNs limit with three nodes on this disk, as in a cluster on one machine, in nanoseconds; reports show latencies as
 *     multiples of this limit
 */
public record CommitLimit(long ownDiskNs, long sharedDiskNs) {
    /**
     * Computes the limit.
     *
     * @param roundTripNs median duration of a blocking round trip over loopback; the client and the nodes use the same loopback network
     * @param syncNs median duration of a sync while no other writer uses the disk
     * @param sharedQuorumNs median time that a commit waits when three nodes sync the same disk; see
     *     {@link SharedSyncProbe#quorumLatencies}
     */
    public static CommitLimit of(final long roundTripNs, final long syncNs, final long sharedQuorumNs) {
        // With separate disks, the leader's sync finishes first. So a commit waits for a follower, which takes a round
        // trip plus a sync. The client's request and the answer add a second round trip.
        return new CommitLimit(roundTripNs + roundTripNs + syncNs, roundTripNs + sharedQuorumNs);
    }
}
