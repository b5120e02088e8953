/**
 * Simulates whole clusters of cores in one thread, with all faults of networks, disks and power supplies.
 *
 * <p>A seed determines everything: the settings, the size of the cluster, and the clock errors. It decides which message is delivered,
 * dropped, repeated or reordered. It also decides when a node ticks, drains, syncs, applies, crashes and restarts, and which of its
 * unsynced writes survive. Finally, it chooses the membership changes, snapshots, transfers and reads. The network can deliver messages
 * after a restart; the core must handle that, even if a real transport never does it.
 *
 * <p>In some seeds, disks of a minority are emptied or replaced by an older copy. The node knows this at its start, or another node reports it
 * later. Messages from before the loss never arrive after it, as {@link io.balsa.consensus.RaftOutput#sendReadRequest} requires.
 *
 * <ul>
 *   <li>{@link io.balsa.consensus.simulation.Weather} makes the random choices, {@link io.balsa.consensus.simulation.SimulatedCluster} runs
 *       the storm, and {@link io.balsa.consensus.simulation.Calm} then waits for agreement,
 *   <li>{@link io.balsa.consensus.simulation.SimulatedNode} processes the output of a core,
 *   <li>{@link io.balsa.consensus.simulation.SimulatedDisk} keeps track of what is durable,
 *   <li>{@link io.balsa.consensus.simulation.SafetyChecker} checks the safety properties (Raft paper, figure 3).
 * </ul>
 */
@NullMarked
package io.balsa.consensus.simulation;

import org.jspecify.annotations.NullMarked;
