/**
 * Decides when a node takes a snapshot, and transfers snapshots between nodes and to clients. {@code io.balsa.snapshot} contains the files.
 *
 * <p>{@link io.balsa.node.snapshot.SnapshotWork} connects the parts. A separate thread writes, sends, receives and loads snapshots:
 *
 * <pre>
 *   consensus thread                          snapshot thread
 *   SnapshotKeeper    -- current state ---->  SnapshotAgent       writes it, with a limited speed
 *                     -- received file ---->  SnapshotLoader      loads it
 *                     -- full disk -------->  OldSnapshots        deletes all except the newest
 *                     <---- free space -----  SnapshotSpace       limits the log, so that the next snapshot fits
 *   SnapshotExchange  -- SnapshotRing ----->  SnapshotTransfer    sends and receives files
 *                     <---- SnapshotRing ---
 *   SnapshotRequests  -- requests --------->  SnapshotReads       reads parts of files for clients
 *                     <---- parts ----------
 * </pre>
 *
 * <p><b>Taking.</b> Each member takes its snapshots at different indexes than the others. The consensus thread only creates a view of the
 * state, which is cheap. The node keeps the log after its oldest snapshot.
 *
 * <p><b>Receiving.</b> The leader offers a snapshot to a follower that needs deleted entries. The follower requests the parts, from any
 * member that has the file. It applies no entries while the state is loaded.
 *
 * <p><b>Sending.</b> Besides members, a client can request a snapshot that includes all earlier acknowledged commands
 * ({@link io.balsa.node.snapshot.SnapshotRequests}). This is a backup.
 */
@NullMarked
package io.balsa.node.snapshot;

import org.jspecify.annotations.NullMarked;
