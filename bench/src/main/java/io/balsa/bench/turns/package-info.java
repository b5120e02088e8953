/**
 * Lets warm clusters take turns under the same load. A <em>turn</em> is a short load on one cluster, and a <em>round</em> has one turn of
 * each cluster. Changes in the speed of the machine then affect all clusters alike.
 *
 * <pre>
 *   {@link io.balsa.bench.turns.TurnEngine}       starts clusters of any system, warms them up, and runs the rounds
 *   {@link io.balsa.bench.turns.ClusterTurns}     the engine for Balsa under the workload of a profile
 *     {@link io.balsa.bench.turns.StartedArm}     one start of a {@link io.balsa.bench.turns.ClusterArm}: nodes and client
 *       measure.LoadProcesses   the client's JVM, with the classes of the arm
 * </pre>
 */
@NullMarked
package io.balsa.bench.turns;

import org.jspecify.annotations.NullMarked;
