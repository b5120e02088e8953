/**
 * The archive: a copy of a node's committed log, and snapshots from which that log can be replayed. With the archive, you can restore the state
 * at any point in time.
 *
 * <pre>
 *   Archiver          keeps the archive of a running node; decides when to copy a snapshot, and handles failures
 *     EntryCopier     copies new entries, with an EntryFileWriter
 *     ArchiveFolder   knows the files, rejects those of another cluster, and deletes the oldest ones
 *   ArchiveCheck      reads all files, and describes them in an ArchiveReport with its ArchiveSpans
 *   EntryFile, EntryFileHead, TimeMark    define the bytes of a file with entries
 * </pre>
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>base</em> is a state from which entries can be replayed: a snapshot, or the empty state before the first entry.
 *   <li>A <em>span</em> is a base and all entries that follow it without a gap. The archive can restore each state in a span.
 * </ul>
 *
 * <h2>Files</h2>
 *
 * <pre>
 *   node-1/                               each node has its own folder, so all nodes can use the same mount
 *     00000000000000004711.snapshot       a snapshot of the node, unchanged; the name contains its index
 *     00000000000000004712.entries        the name contains the index of the first entry
 *     lock
 *
 *   0       512                                                 lengthBytes
 *   +-------+------+-------+-------+-- ... --+------+-------+-----------+
 *   | head  | mark | entry | entry |         | mark | entry | ignored   |
 *   +-------+------+-------+-------+-- ... --+------+-------+-----------+
 * </pre>
 *
 * <p>The archive contains entries instead of whole segments. One reason is that a segment may end with entries that were never committed. Also,
 * in a cluster with few writes, the last segment takes a long time to fill.
 *
 * <h2>Crashes</h2>
 *
 * <p>A file gets its final name only after its head is durable. Entries are synced before the length in the head is updated, and the head fits
 * into one sector. So every byte up to {@code lengthBytes} is valid after any crash. An invalid byte in that range means damage. After a crash,
 * the node copies the entries beyond {@code lengthBytes} again from its log.
 *
 * <h2>Time</h2>
 *
 * <p>If the state machine uses the clock of the cluster, the log itself contains the times. For other state machines, a time mark before
 * each batch of entries says when the node applied that batch. The head records the time up to which the archive is complete. This time
 * distinguishes a cluster without recent writes from an archive that is no longer updated.
 *
 * <h2>The node never waits</h2>
 *
 * <p>The node deletes old entries from its log even if they are not archived yet. If that happens, the archive gets a gap: it skips the
 * deleted entries and continues with the newest snapshot. The archive also gets a gap when a follower receives a snapshot instead of
 * entries.
 */
@NullMarked
package io.balsa.archive;

import org.jspecify.annotations.NullMarked;
