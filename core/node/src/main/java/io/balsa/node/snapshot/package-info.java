/**
 * Decides when a node takes a snapshot, and transfers snapshots between nodes and to clients. {@code io.balsa.snapshot} reads and writes
 * the files.
 *
 * <p>{@link io.balsa.node.snapshot.SnapshotWork} connects the parts, and builds each at its first use. These parts decide:
 *
 * <pre>
 *   SnapshotSchedule    when a snapshot is due; EarlySnapshot and LastSnapshots add one for an idle or stopping replica
 *   SnapshotKeeper      waits for a permit, and takes it
 *   LogRelease          which entries the log deletes, also when a shared log asks for them
 *   FullDisk            what the node gives up if it has no room
 *   SnapshotInstaller   when a received snapshot replaces log and state
 * </pre>
 *
 * <p>A separate thread writes, sends, receives and loads snapshots:
 *
 * <pre>
 *   consensus thread                          snapshot thread
 *   SnapshotKeeper    -- current state ---->  SnapshotAgent       writes it, with a limited speed
 *   SnapshotInstaller -- received file ---->  SnapshotLoader      loads it
 *   FullDisk          -- full disk -------->  OldSnapshots        deletes all except the newest
 *   SnapshotSchedule  <---- free space -----  SnapshotSpace       limits the log, so that the next snapshot fits
 *                     <---- snapshot due ---  StaleFiles          limits the files that only checkpoints use
 *   SnapshotExchange  -- SnapshotQueue ---->  SnapshotTransfer    sends and receives files
 *                     <---- SnapshotQueue --  PartRequests        decides when to request which parts
 *   SnapshotRequests  -- requests --------->  SnapshotReads       reads parts of files for clients
 *                     <---- parts ----------
 * </pre>
 *
 * <p><b>Sharing.</b> All replicas of a host share one {@link io.balsa.node.snapshot.SnapshotThread} and one {@code SnapshotBudget}. The right
 * column above forms a replica's {@code SnapshotJobs}. Splits have their own threads, see {@link io.balsa.node.snapshot.SplitThread}.
 *
 * <p><b>Taking.</b> The members take their snapshots at different indexes. The consensus thread only creates a view of the
 * state. That is cheap, except for a {@code TypedStateMachine}, whose {@code save} method encodes the whole state on that thread. The node
 * keeps all log entries after its oldest snapshot. On a host, a small snapshot returns to the consensus thread as bytes, and becomes a record
 * of the shared log.
 *
 * <p><b>Receiving.</b> The leader offers a snapshot to a follower that needs entries which the leader has already deleted. The follower
 * requests the file in parts, from any member that has it. While the follower loads the snapshot, it applies no entries.
 * For a state on disk, {@code CatchUps} keeps the log until the follower has caught up.
 *
 * <p><b>Sending.</b> A client can request a snapshot, too. That snapshot includes all earlier acknowledged commands
 * ({@link io.balsa.node.snapshot.SnapshotRequests}). Backups are made in this way.
 */
@NullMarked
package io.balsa.node.snapshot;

import org.jspecify.annotations.NullMarked;
