/**
 * Shows how long commands spend in each stage on the leader, and how the slowest commands differ.
 *
 * <pre>
 *   leader                                      bench
 *   data directory / stages  --StageFile-->  {@link io.balsa.bench.stages.StageBreakdown}
 *                                               |  parts of each command: {@link io.balsa.bench.stages.StagePart}
 *                                               v
 *                                            stages.json, hlog/NAME.stages.hlog
 * </pre>
 *
 * <p>While a load is measured, the nodes record the times of every n-th command, where n is {@code stages.every}. These times do not
 * include the path between the client and the ingress ring. The time for that path is the latency that the client measures,
 * minus the sum of the stages.
 */
@NullMarked
package io.balsa.bench.stages;

import org.jspecify.annotations.NullMarked;
