/**
 * One log and one sync for all groups of a loop. {@link io.balsa.log.shared.SharedLog} is the entrance.
 *
 * <h2>Records</h2>
 *
 * <p>The log is an ordinary {@link io.balsa.log.segment.SegmentedLog} that is never cut. Its entries are called <em>records</em> here, and
 * their indexes <em>positions</em>. A crash leaves a prefix of the records, so each group returns to a state that it once had.
 *
 * <pre>
 *            0                            24      28
 *   run      | length, 101, 1, position   | group | entry | entry | ...     | seal |
 *   state    | length, 102, 1, position   | group | GroupState, storage.xml | seal |
 *   snapshot | length, 103, 1, position   | group | index | term | file     | seal |
 * </pre>
 *
 * <p>A <em>run</em> holds new entries of one group, or copies of old ones. A <em>state</em> holds everything else: term, vote, marks, first
 * members, and both ends of the group's log. It replaces the previous state, and removes the entries outside these ends. So a state also
 * records a creation, a cut, a compaction and a reset. A <em>tombstone</em> is the state of a removed group. It is kept for ever.
 *
 * <p>A <em>snapshot</em> record holds the bytes of a small snapshot file, and replaces the group's previous one. It follows the entries that it
 * covers, and precedes the state that removes them. So it needs no sync of its own. Each later state names it, until the group's log no longer
 * continues from it. An older release refuses a log with such a record.
 *
 * <p>An entry in a run is an {@link io.balsa.codec.EntryFrame} whose seal is XORed with the lower half of the position. Without this, all
 * entries of one length would add the same value to the record's checksum. A torn write to a reused file could then leave an old entry
 * inside a valid record. Entries begin 4 bytes off the alignment of records, so recovery never takes an entry for a record. A snapshot has
 * checksums of its own, too, so each of its words is XORed in the same way.
 *
 * <h2>Memory and disk space</h2>
 *
 * <p>Each entry has an address of 8 bytes outside the heap. Recovery rebuilds the addresses while it verifies the segments. No checkpoint
 * exists: before the {@code Collector} frees a segment, it copies all that is still needed. After a removal, an {@code Erasure} replaces
 * all files of the log.
 *
 * <p>On a full disk, the log rejects entries while it still has room for votes and for some copies. If votes use up that room too, further
 * records wait in memory, and no sync completes until the disk has room.
 */
@NullMarked
package io.balsa.log.shared;

import org.jspecify.annotations.NullMarked;
