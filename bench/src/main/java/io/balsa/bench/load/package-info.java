/**
 * Sends load to a cluster and measures the answers.
 *
 * <p>A {@link io.balsa.bench.load.ClosedLoop} keeps a fixed number of commands outstanding: it sends a new one when one is answered. A
 * closed loop shows the highest throughput of a cluster. It also measures the latency that callers see if they wait for each answer.
 *
 * <p>An {@link io.balsa.bench.load.OpenLoop} sends commands at fixed times, whether or not earlier ones were answered. Independent users
 * behave like this. The gaps between commands are equal or random ({@link io.balsa.bench.load.Arrivals}). A command's latency counts from
 * the time at which it should have been sent. So a stall of the cluster or of the generator is included in the latency of every command
 * that it delayed. If the cluster cannot keep up with the rate, the load fails, because the percentiles would be meaningless.
 *
 * <p>Both loops send through a {@link io.balsa.bench.load.CommandPort}, on one thread that blocks while it waits. On a machine with few
 * cores, a spinning generator would take processor time away from the nodes. A {@link io.balsa.bench.load.RunningLoad} gives each loop
 * its thread.
 */
@NullMarked
package io.balsa.bench.load;

import org.jspecify.annotations.NullMarked;
