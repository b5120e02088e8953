/**
 * Recovers a replica whose state machine keeps its own state, see {@link io.balsa.statemachine.DiskStateMachine}.
 *
 * <p>Sessions, responses, timers, events and the clock are the <em>node's side</em> of the state. They stay in memory, and only snapshots
 * contain them. After each batch of entries, the state machine stores a <em>record</em> of what its calls did to the node's side, in one
 * atomic write with its own changes. So the records end exactly where the state ends, whatever a crash has lost.
 *
 * <pre>
 *   log:   ... newest snapshot ............... index of the state ............... last entry
 *              node's side is loaded | replayed from log and records | applied once committed
 * </pre>
 *
 * <p>The snapshot contains a durable checkpoint, and the log is compacted only up to a snapshot. So the node can always rebuild the state.
 * It does so if the state is older than the snapshot, is ahead of the log, contains other entries, or comes from another data directory.
 * A leader's state can be ahead after a power cut, because a leader applies committed entries before its own disk has them. A newer state of
 * another cluster is refused and left as it is. So is a state from another data directory that is ahead of the log.
 *
 * <ul>
 *   <li>A batch is written only between two entries. One entry may expire many timers, over many duty cycles.
 *   <li>A batch is not written while an exception of the state machine is in doubt. If the node has thrown alone, it stops, and its restart
 *       must apply the entry again.
 *   <li>If the disk has no room for a batch or a received state, the replica applies nothing more, and repeats that call until it succeeds.
 *   <li>The folder {@code state-invalid} exists while the state is being replaced. A start that finds it discards the state.
 *   <li>Records before the newest snapshot are deleted. If records grow faster than the log, they make the next snapshot due.
 * </ul>
 */
@NullMarked
package io.balsa.apply.disk;

import org.jspecify.annotations.NullMarked;
