/**
 * Counts the exact cost of a request: messages, sent and copied bytes, syncs, sleeps and allocated bytes. Unlike times, these numbers are
 * the same in each run and on each machine. So any change is visible at once, and it must be reviewed as a change of
 * {@code results/counters.txt}.
 *
 * <pre>
 *   Scenario              a fixed load on a healthy cluster
 *   Replay                runs complete nodes ({@link io.balsa.node.RaftNode}) in simulated time, from a fixed seed:
 *     ReplayNode          runs the agents of one node
 *     ReplayEnvironment   the environment of a node: ReplayDisk, ReplayNetwork and ReplayLoad, which count
 *   Meter                 counts the bytes that agents allocate and copy, and their sleeps
 *   CountingLoader        adds a call to the meter before each copy and sleep in Balsa and Agrona
 *   CounterRun            repeats a replay until the JVM has warmed up
 *   CounterTable          the file, and the comparison of two files
 * </pre>
 *
 * <p>The gateway and the sockets are not included. Their own tests show what they copy and allocate.
 */
@NullMarked
package io.balsa.counters;

import org.jspecify.annotations.NullMarked;
