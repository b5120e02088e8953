package io.balsa.bench.probe;

import java.util.Arrays;
import java.util.function.IntToLongFunction;

/**
 * The time of a typical durable command on this machine, if the software itself took no time. This time is a round trip from the client to
 * the leader, plus the syncs of a majority of the nodes. With three nodes, the second fastest sync decides the time.
 * For a follower's sync, a round trip between leader and follower is added.
 *
 * <p>This time is called the limit. It is computed from medians. The round trips are measured between threads that sleep until a message
 * arrives. So the limit is a typical time, and not a strict lower bound. A single command can be faster if its syncs were faster than the
 * median, or if a thread was already awake.
 *
 * @param ownDiskNs limit if each node had its own disk like this one, in nanoseconds
 * @param sharedDiskNs limit with all nodes on this disk, as in a cluster on one machine, in nanoseconds; reports show latencies as
 *     multiples of this limit
 */
public record CommitLimit(long ownDiskNs, long sharedDiskNs) {
    /**
     * Computes the limit.
     *
     * @param roundTripNs median duration of a blocking round trip over loopback; the client and the nodes use the same loopback network
     * @param syncNs median duration of a sync while no other writer uses the disk
     * @param sharedQuorumNs median time that a commit waits when all nodes sync the same disk; see
     *     {@link SharedSyncProbe#quorumLatencies}
     * @param addedNs added round trip from the leader to each follower
     */
    public static CommitLimit of(
            final long roundTripNs, final long syncNs, final long sharedQuorumNs, final long[] addedNs) {
        return new CommitLimit(
                roundTripNs + quorumNs(node -> syncNs, roundTripNs, addedNs), roundTripNs + sharedQuorumNs);
    }

    /** Returns the time until the leader knows that a majority has synced. The leader is node 0. */
    static long quorumNs(final IntToLongFunction syncNs, final long roundTripNs, final long[] addedNs) {
        final long[] knownNs = new long[addedNs.length + 1];
        Arrays.setAll(knownNs, node -> syncNs.applyAsLong(node) + (node == 0 ? 0 : roundTripNs + addedNs[node - 1]));
        Arrays.sort(knownNs);
        return knownNs[knownNs.length / 2];
    }
}
