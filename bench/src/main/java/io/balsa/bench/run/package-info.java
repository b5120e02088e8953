/**
 * A complete run: machine probes, loads, leader kills, benchmarks and the report.
 *
 * <pre>
 *   {@link io.balsa.bench.run.BenchRun}
 *     MachineLooks     probes, several times
 *     WarmLoads        warms the cluster up for each load
 *     NodeObserver     measures a load with measure/, and adds what the nodes report
 *     KneeSweep        open loops at increasing rates, until an objective is missed
 *     CheckedFailover  kills the leader, and checks the store
 *     jmh/             benchmarks of single stages
 *     result/, report/ files and page
 * </pre>
 */
@NullMarked
package io.balsa.bench.run;

import org.jspecify.annotations.NullMarked;
