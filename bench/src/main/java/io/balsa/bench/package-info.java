/**
 * The performance suite. It measures Balsa on this machine, compares the results with the speed of the hardware alone, and writes an HTML
 * report.
 *
 * <pre>
 *   {@link io.balsa.bench.Main}   command line
 *     run/                        a complete run
 *       profile/                  settings of a run and of its nodes
 *       probe/                    measurements of the machine
 *       cluster/, load/           nodes and clients
 *       measure/                  measures a load or a failover; also for turns/ and peers/
 *       machine/                  runs processes here or through ssh, and delays their connections
 *       jmh/                      benchmarks of single stages
 *     compare/                    compares two branches, a build with itself, or a build with a baseline
 *     turns/                      lets warm clusters take turns under load
 *     tune/                       searches for the best settings on this machine
 *     profiling/                  flame graphs of processor time, allocations and waits, for one branch or two
 *     doctor/                     checks whether this machine is fit for measurements
 *     history/                    all figures by commit
 *     peers/                      compares Balsa with other replicated systems
 *     election/                   reproduces the Raft paper's election times
 *     tls/                        compares plain and encrypted connections
 *     store/                      cost of each request to a small and a large store
 *     log/                        compares the log with minimal loops
 *       stages/                   time of a command in each stage on the leader
 *       stats/, result/           histograms and result files
 *       report/                   tables and the HTML page
 * </pre>
 *
 * <p>A separate module compares builds, decides whether a difference is significant, and keeps the history of the results. That module does
 * not depend on Balsa: {@link io.balsa.compare}.
 *
 * <p>The load uses the public client and its protocol, so it measures the performance that users see.
 */
@NullMarked
package io.balsa.bench;

import org.jspecify.annotations.NullMarked;
