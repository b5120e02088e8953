/**
 * The log, the hard state and the data directory that contains them. This package has the interfaces. The subpackages build on each
 * other: {@code format}, {@code state}, {@code segment}, {@code directory}, and {@code shared} for hosts with many groups.
 *
 * <p>{@code DataDirectory} opens everything. {@code SegmentedLog} is the log. {@code LogSyncAgent}
 * syncs it, while a {@link io.balsa.log.segment.SegmentAgent} prepares its next segment. {@link io.balsa.log.directory.LogInspector} and
 * {@code DirectoryInspector} inspect the files without changing them. {@code LogRepair} repairs a damaged log.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>segment</em> is one file of the log. The <em>active</em> segment is the last one with entries, and the <em>spare</em> is the
 *       prepared file for the next one.
 *   <li>The <em>manifest</em> is the small file named {@code marker}. It records which segments belong to the log and how many entries are
 *       durable.
 *   <li>To <em>cut</em> the log is to remove its last entries.
 *   <li>A <em>mark</em> is a fact about the log in a small file of its own: lost entries, the last membership, or the origin; see
 *       {@link io.balsa.log.state.ReplicaState}.
 *   <li>Bytes of a file are <em>cold</em> if they are not in memory. {@link io.balsa.log.segment.ColdReads} keeps the duty cycle from them.
 *   <li>A <em>torn</em> write is one that a power cut interrupted.
 * </ul>
 *
 * <h2>Both ends of the log</h2>
 *
 * <p>The log grows at the end of the active segment, through an {@code AppendBuffer}. A {@code SuffixCut} removes
 * entries at the end. Entries at the start are removed in whole segments. The thread that appends entries (the <em>appender</em>) stops
 * using the removed segments at once. The segment agent first updates the {@code LogManifest}, and then reuses or deletes the
 * files, one step at a time. After a snapshot is installed, a single durable write of the manifest replaces the log. The manifest then
 * names a new, empty segment as the first one. If the manifest is lost, the newest snapshot shows which segments belong to the log
 * ({@link io.balsa.log.directory.NewestSnapshot}).
 *
 * <p>A new file is expensive, because it must first be filled with zeroes. Recovery needs the zeroes to recognize sectors that were never
 * written. To avoid the cost of the zeroes, the log reuses old files without clearing them. It stores checksums of their old sectors
 * instead ({@link io.balsa.log.format.StaleSectors}). The log computes them while it writes, so it rarely reads an old file.
 * They need 1/128 of the file's size. If a sector still matches its checksum,
 * recovery reads it as zeroes ({@code SegmentImage}). An old entry has a lower index, so it cannot be mistaken for a new
 * entry. After recovery, readers never see the old bytes, because they stop at the end of the written entries.
 *
 * <p>Segments have the configured size. A segment is longer if a single message or entry needs more room. This can happen because other
 * nodes may allow longer entries or messages. If the next segment cannot be created, the log tries again later. A typical cause is a full
 * disk. Until that segment exists, the log accepts entries as long as the active segment has room.
 *
 * <h2>Threads that sync</h2>
 *
 * <p>The thread of the {@code LogSyncAgent} syncs the hard state and the entries, one sync at a time. The duty cycle of a
 * node never syncs: its {@code QueuedLog} passes cuts, resets, marks and overdue segments to that thread, in their order.
 * Other threads sync files, too, so two syncs of one file can overlap:
 *
 * <ul>
 *   <li>The header of a segment is written after the previous segment is durable. A reader, or an appender without that queue, may write
 *       the header while the sync thread is still syncing the previous segment.
 *   <li>The segment agent syncs the manifest each second. A cut or a reset may change and sync the manifest at the same time.
 * </ul>
 *
 * <p>Linux reports a write error only once to each file descriptor. With a shared descriptor, only the sync that ends first would get the
 * error. The other sync would report lost bytes as durable. So these files have two descriptors ({@link io.balsa.disk.TwoDescriptorFile}).
 *
 * <h2>Order of durable changes</h2>
 *
 * <pre>
 *   sync             sync the entries; then set the last durable entry in the manifest, without a sync
 *   next segment     zeroes, synced step by step, or checksums of a reused file; name and directory; manifest; header, before
 *                    the first entry
 *   cut              record of the cut; manifest; empty the next file, and delete the later ones; zeroes; clear the record: each
 *                    step durable before the next
 *   compact          manifest; then reuse or delete the files, without a sync
 *   reset            next segment as above; manifest; then delete the files, without a sync
 *   restart          cut all entries; remove the header; manifest: each step durable before the next. Only if a full disk has no space
 *                    for a reset
 *   each second      sync the manifest
 *   recovery         finish interrupted changes; remove a torn tail; write again what the manifest does not know to be durable;
 *                    manifest; then delete files that do not belong to the log
 * </pre>
 *
 * <p>Recovery rewrites the entries that follow the manifest's durable index, because their sync may have failed. After a failed sync, the
 * page cache of Linux may hold bytes that are marked as saved, but are not on the disk. The restarted node would read these bytes from the
 * cache, but a sync alone would not write them to the disk.
 *
 * <p>The manifest is updated after each sync, before the sync is reported. The update is a single write to memory that is shared with the
 * page cache ({@link io.balsa.disk.DiskWord}). The alternatives are slower: a {@code write} system call would delay the next sync, and
 * syncing the manifest each time would double the number of syncs.
 *
 * <h2>How bytes reach the disk</h2>
 *
 * <p>Entries never extend a file; they only overwrite bytes that were written before. The benchmark {@code WriteWayBenchmark} compares the
 * ways to write:
 *
 * <ul>
 *   <li>On ext4 and XFS, a batch goes directly to the device, in one call that also syncs it. That takes the least processor time. Readers
 *       find the newest entries in the {@code AppendBuffer}.
 *   <li>While a member is away, or a reader needs older entries, batches go through the page cache, and {@code fdatasync} follows. So do
 *       all batches on other file systems.
 *   <li>A memory-mapped file with {@code msync} would be much slower. It also reports a full or broken disk only later, as an
 *       {@code InternalError}.
 * </ul>
 *
 * <h2>What recovery can and cannot detect</h2>
 *
 * <ul>
 *   <li>If the process has ended but the machine kept running, the durable index in the manifest is exact. Every entry up to that index
 *       must be valid; otherwise the node does not start. Invalid bytes after that index were never acknowledged.
 *   <li>After a power cut, the manifest is at most a second old. Every entry up to its durable index must be valid, too. After that index,
 *       valid entries are kept. The first invalid entry is removed if no valid entry follows it, or if a piece of it was never written
 *       ({@link io.balsa.log.format.TornTail}). Otherwise, the node does not start.
 *   <li>So recovery cannot always distinguish damage from a torn write. This affects the entries that were written in the last second
 *       before a power cut. A damaged entry from that second counts as torn if it is the last entry, or if a piece of it contains only
 *       zeroes. In a reused file, it also counts as torn if one of its sectors still has the old content. The node reports what it removed
 *       ({@link io.balsa.log.segment.CutTail}).
 *   <li>A payload may itself contain a valid log entry. In a reused file, recovery could mistake such an old payload for the next entry.
 *       This happens only if the entry in the payload has the next index and term, and lies exactly at the place of a torn write. This can
 *       only affect applications whose commands contain entries of a Balsa log.
 *   <li>Recovery ignores damage in the unused bytes of a header page. If a cut later turns the file into the spare, the next start reports
 *       the damage. The repair then loses no entry.
 *   <li>If a disk confirms a sync but loses the data, recovery notices the loss only if the disk has kept the update of the
 *       manifest.
 * </ul>
 *
 * <p>Recovery verifies every byte of every entry at each start. It could skip the entries that an earlier start has verified, but then
 * damage would remain undetected until the entry is read.
 */
@NullMarked
package io.balsa.log;

import org.jspecify.annotations.NullMarked;
