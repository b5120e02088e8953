package io.balsa.consensus.raw;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The work that a node asks of its owner: to send, to store and to apply. These three may run in any order, or at the same time, except
 * that a snapshot is stored before the state machine loads it. Store and apply the batches in the order of their numbers.
 *
 * @param number number of this batch, for {@link RawNode#onPersisted}
 * @param messages messages to send. They need not wait for the disk: a vote or an acknowledgement comes in a later batch than its write
 * @param hardState the state to store, or null if it is unchanged
 * @param snapshot a snapshot to store and to load, or null. It replaces the <em>whole</em> log, in one atomic step
 * @param entries entries to store, after the snapshot. They replace all stored entries from the index of the first one on
 * @param mustSync whether the node waits until these writes are durable. If false, at most the commit index has changed, and the
 *     storage may skip the batch
 * @param committedEntries entries to apply. Pass each change of the members to {@link RawNode#applyConfChange} or
 *     {@link RawNode#rejectConfChange}
 * @param readStates reads that are confirmed
 * @param droppedReads contexts of the reads that will never be confirmed, because the leader has changed; ask again
 * @param softState the role and the leader, or null if neither they nor the term have changed
 */
public record Ready(
        long number,
        List<Message> messages,
        @Nullable HardState hardState,
        @Nullable Snapshot snapshot,
        List<Entry> entries,
        boolean mustSync,
        List<Entry> committedEntries,
        List<ReadState> readStates,
        List<byte[]> droppedReads,
        @Nullable SoftState softState) {}
