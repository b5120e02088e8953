/**
 * The harness that measures a cluster of any system. Every command that sends load uses it.
 *
 * <pre>
 *   {@link io.balsa.bench.measure.LoadSpec}        a closed or an open loop, and its length
 *   {@link io.balsa.bench.measure.LoadSender}      sends it: LocalSender from this JVM, or LoadProcesses from others
 *   {@link io.balsa.bench.measure.LoadMeter}       reads the {@link io.balsa.bench.measure.Usage} before and after, and runs an event in between
 *   {@link io.balsa.bench.measure.MeasuredLoad}    the figures: rate, latencies and costs
 *   {@link io.balsa.bench.measure.FailoverTrial}   kills the leader under a load
 * </pre>
 *
 * <p>A system provides only its clients, as {@link io.balsa.bench.load.CommandPort}s, and its usage.
 */
@NullMarked
package io.balsa.bench.measure;

import org.jspecify.annotations.NullMarked;
