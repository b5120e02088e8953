/**
 * Snapshots. A snapshot contains the whole state at one log index. It replaces the log up to this index (Raft paper, section 7).
 *
 * <pre>
 *   SnapshotStore       manages the snapshots in the directory
 *     SnapshotFile      a complete snapshot in the directory; SnapshotId identifies it for other nodes
 *     SnapshotWriter    writes a snapshot: a {@link io.balsa.snapshot.SnapshotSink} for the state
 *     SnapshotDraft     keeps a small snapshot in memory, so that it can become a record of a shared log
 *     SnapshotReader    reads a snapshot: a {@link io.balsa.snapshot.SnapshotSource} of the state
 *   SnapshotInspector   checks all snapshots of a node without changing them
 *   SnapshotCopy        makes backups, and puts a backup into the directory of a new node
 *   SnapshotSender      sends parts of a file to other nodes, limited by their requests and by the bandwidth
 *   SnapshotReceiver    builds a file from received parts, and continues after a restart
 *   SnapshotHead, ChunkLayout, SnapshotEnd, SnapshotShape    define the bytes of the file
 * </pre>
 *
 * <h2>Snapshots in other packages</h2>
 *
 * <p>This package handles the files, and {@code node.snapshot} makes all decisions. The following packages each handle one aspect:
 *
 * <pre>
 *   node.snapshot   when a snapshot is taken, and from and to which node it is sent; all work of the snapshot thread
 *   statemachine    StateSnapshot: the state of a service, which the service writes itself
 *   kv.store        StoreSnapshot, SnapshotLayout: the StateSnapshot of the key-value store
 *   apply           AppliedSnapshot: the content of a file, which is the timers, the sessions and the StateSnapshot
 *   consensus       SnapshotVerdict: whether a follower needs the snapshot that its leader offers
 *   log             NewestSnapshot: the entry after which the log must continue
 *   network         SnapshotPublisher, SnapshotMessageHandler: the messages between nodes
 *   client          SnapshotRequest, SnapshotPromise, SnapshotPiece: a client requests a snapshot, and downloads it
 * </pre>
 *
 * <h2>The file</h2>
 *
 * <pre>
 *   0       512                                                        length
 *   +-------+---------------+---------------+-- ... --+---------+------+
 *   | head  | chunk 1       | chunk 2       |         | chunk n | end  |
 *   +-------+---------------+---------------+-- ... --+---------+------+
 *   part 0    part 1          part 2                    part n    part n + 1
 * </pre>
 *
 * <p>Each part has its own checksum, and starts and ends at a sector boundary. The last record contains a checksum over all these
 * checksums. So a mix of parts from two different files is never a valid file. The checksums cover every byte of the file.
 *
 * <p>All copies of the file have the same bytes on all nodes. So any node that has the file can send its parts exactly as they are on disk.
 * The receiver checks the original checksums. The head names the node that created the file. A node accepts files from all nodes of its
 * cluster.
 *
 * <h2>Snapshots with files</h2>
 *
 * <p>The state of a state machine on disk is a <em>checkpoint</em>: files that never change. The content of its snapshot begins with a
 * {@code FileList}, which has a checksum for each <em>piece</em> of each file. In a data directory, the files are hard links in a folder beside
 * the snapshot. In a transfer, their pieces are the parts after the end record. A backup is <em>packed</em> into one file:
 *
 * <pre>
 *   +------+--------+-----+--------+-- ... --+--------+-----------+
 *   | head | chunks | end | file 1 |         | file n | end again |
 *   +------+--------+-----+--------+-- ... --+--------+-----------+
 * </pre>
 *
 * <p>{@code CheckpointScan} or {@code IncomingFiles} syncs the files. {@code SnapshotFolders} links them into the folder and syncs it. Only then
 * does the snapshot get its name. A folder without a snapshot is deleted.
 *
 * <h2>Atomic changes</h2>
 *
 * <p>A snapshot is first written under a temporary name. It is then synced and renamed, and the directory is synced. Older snapshots are
 * deleted only after that. So after a crash at any time, the old or the new snapshot is complete.
 *
 * <p>If a file with its final name is incomplete, it was damaged after the rename. The node then reports the damage. It uses the previous
 * snapshot if the log still contains all entries after that snapshot. Otherwise the node does not start.
 *
 * <p>A node that finds damage while it runs takes another snapshot at once, and keeps the damaged file until the new snapshot is complete.
 * The disk may be able to read the file later, and without a snapshot the node would be unable to start.
 *
 * <h2>Low load on the disk</h2>
 *
 * <p>Snapshots are on the same file system as the log, and clients wait for syncs of the log. So a snapshot is written at a limited speed
 * and synced after each megabyte. An old snapshot is deleted in small steps ({@link io.balsa.disk.Disk#deleteInPieces}).
 *
 * <p>A node that is sending or copying an old snapshot can still read all of it after the snapshot is deleted. The file system releases the
 * space when the file is closed. The sender closes the file if the receiver has requested nothing for ten minutes. If the next snapshot may
 * need the space, the sender waits only ten seconds.
 */
@NullMarked
package io.balsa.snapshot;

import org.jspecify.annotations.NullMarked;
