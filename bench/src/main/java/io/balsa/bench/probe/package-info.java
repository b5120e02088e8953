/**
 * Measures the speed of the machine itself, before, between and after the loads. From these values, the suite computes the <em>limit</em>:
 * the time that the hardware alone needs for a durable commit. The latencies of the loads are compared with the limit.
 *
 * <pre>
 *   client            leader                follower
 *     | --- command ---&gt; |                     |
 *     |                  | --- append --------&gt; |
 *     |                sync                   sync       the three nodes share one disk
 *     |                  | &lt;-- persisted ------ |
 *     | &lt;-- response --- |
 *
 *   limit = client round trip + the second shortest of (leader's sync, round trip + sync of each follower)
 * </pre>
 *
 * <p>{@link io.balsa.bench.probe.CommitLimit} explains this limit. The limit is computed from the disk's sync latency
 * ({@link io.balsa.bench.probe.SyncProbe}, {@link io.balsa.bench.probe.SharedSyncProbe}) and the round trip of a blocking socket
 * ({@link io.balsa.bench.probe.RoundTripProbe}).
 *
 * <p>{@link io.balsa.bench.probe.HiccupProbe} measures how late an idle machine wakes a thread. Such a delay is called a <em>hiccup</em>.
 * {@link io.balsa.bench.probe.HiccupWatch} measures hiccups during every load. {@link io.balsa.bench.probe.ProcessorTime} shows how much
 * processor time was withheld from the machine during a load.
 */
@NullMarked
package io.balsa.bench.probe;

import org.jspecify.annotations.NullMarked;
