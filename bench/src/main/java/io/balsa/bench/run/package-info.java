/**
 * A complete run: machine probes, loads, leader kills, benchmarks and the report.
 *
 * <pre>
 *   {@link io.balsa.bench.run.BenchRun}
 *     MachineLooks     probes, several times
 *     LoadPhases       warm-up, closed loops, open loops
 *       LoadMeter      measures one; also for the turns of a comparison, and for other systems
 *       LoadSender     sends them: LocalSender in this JVM, or LoadProcesses in others
 *     KneeSweep        open loops at increasing rates, until an objective is missed
 *     failover/        kills the leader
 *     jmh/             benchmarks of single stages
 *     result/, report/ files and page
 * </pre>
 */
@NullMarked
package io.balsa.bench.run;

import org.jspecify.annotations.NullMarked;
