/**
 * The files of a run: raw data and one summary. Every table and chart is derived from them.
 *
 * <pre>
 *   results/runs/20261123T084000Z-quick-86efc49/
 *     run.json            the results, {@link io.balsa.bench.result.RunRecord}; docs/internals/result-files.md lists every field
 *     env.json            the environment, {@link io.balsa.compare.environment.Environment}
 *     stages.json         time of commands in each stage, {@link io.balsa.bench.result.StagesRecord}; only if recorded
 *     hlog/NAME.hlog      raw latencies of each load, per interval
 *     jmh.json            raw results of the benchmarks
 *     nodes/              output of the nodes
 *     flames/             flame graphs, if any were drawn: scripts/bench flame --into
 *     report/index.html   the page
 * </pre>
 *
 * <p>{@code run.json} and {@code stages.json} are replaced after each part of a run, so a run that is killed keeps its results.
 */
@NullMarked
package io.balsa.bench.result;

import org.jspecify.annotations.NullMarked;
