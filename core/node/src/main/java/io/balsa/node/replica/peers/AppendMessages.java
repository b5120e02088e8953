package io.balsa.node.replica.peers;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.FrameChecksum;
import io.balsa.codec.sbe.peer.AppendRequestDecoder;
import io.balsa.codec.sbe.peer.TermHistoryDecoder;
import io.balsa.consensus.History;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftStatus;
import io.balsa.log.LogRange;
import io.balsa.log.LogStore;
import io.balsa.monitoring.Logs;
import io.balsa.network.NetworkCounter;
import io.balsa.network.NetworkCounters;
import io.balsa.network.PeerMessage;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes an append request, checks its entries, and passes the request to the core. If the core accepts entries, this class writes them to
 * the log. The caller has already checked the message header.
 *
 * <p>Threading: the transport's thread. Ownership: buffers are borrowed for the call; entries are copied once, to the log. Allocates
 * nothing in steady state.
 */
final class AppendMessages {
    private static final Logger LOGGER = Logs.named("io.balsa.network");

    private final Raft raft;
    private final OriginHandler origins;
    private final LogStore log;
    private final NetworkCounters counters;
    private final PeerCodecs codecs;
    private final AppendEntries entries;

    /** Null unless this node is a witness. */
    private @Nullable WitnessEntries witnessEntries;
    /** Detects that a term had two leaders. Null if this node does not check this. */
    private @Nullable TermStamps stamps;

    private long reportedConflictTerm;

    AppendMessages(
            final Raft raft,
            final OriginHandler origins,
            final LogStore log,
            final NetworkCounters counters,
            final PeerCodecs codecs) {
        this.codecs = codecs;
        entries = codecs.entries;
        this.raft = raft;
        this.origins = origins;
        this.log = log;
        this.counters = counters;
    }

    /** Switches to witness mode: payloads are removed from entries before the entries are written to the log. */
    void storeNoPayloads() {
        witnessEntries = codecs.storedByWitness;
    }

    void compareStamps(final TermStamps newStamps) {
        stamps = newStamps;
    }

    /** Handles an append request. Returns a description of the error if the request is invalid, otherwise null. */
    @Nullable
    String onRequest(
            final int from,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final FrameChecksum checksum) {
        final AppendRequestDecoder message = codecs.appendRequestIn.wrap(
                buffer, offset + PeerMessage.BLOCK_OFFSET, AppendRequestDecoder.BLOCK_LENGTH, 0);
        final long term = message.term();
        final long prevIndex = message.prevIndex();
        final long prevTerm = message.prevTerm();
        final long entriesTerm = message.entriesTerm();
        final int entryCount = message.entryCount();
        final long commitIndex = message.commitIndex();
        final long readRound = message.readRound();
        if (PeerMessage.isOutOfRange(term, prevIndex, prevTerm)
                || PeerMessage.isOutOfRange(entriesTerm, entryCount, commitIndex)
                || readRound < 0) {
            return "number out of range";
        }
        if (prevTerm > term || (entryCount > 0 && (entriesTerm < prevTerm || entriesTerm > term))) {
            return "the message does not satisfy prevTerm <= entriesTerm <= term";
        }
        final int headLength = PeerMessage.BLOCK_OFFSET + PeerMessage.blockLength(buffer, offset);
        final String fault = entries.wrap(buffer, offset + headLength, length - headLength)
                .check(prevIndex + 1, entryCount, entriesTerm, log.maxPayloadLength(), checksum);
        if (fault != null) {
            return fault;
        }
        if (witnessEntries != null) {
            entries.replaceWith(witnessEntries);
        } else if (entries.isAnyWithheld()) {
            return "an entry has no payload, but this node is not a witness";
        }
        // Always accept empty entries, even if the disk is full. Only leaders create them, so clients cannot fill the
        // disk with them. One message can contain several empty entries.
        final boolean hasRoom = entries.areEmpty() || log.canTake(entries.length());
        final int takenCount = hasRoom ? entryCount : heldCount(prevIndex, entriesTerm, entryCount);
        if (takenCount < entryCount && log.isFull(entries.length())) {
            // The log has no room for the new entries. Ignore them, as if the message were lost. The leader sends them
            // again, and there may be space by then.
            counters.increment(NetworkCounter.APPENDS_WITHOUT_ROOM);
        }
        if (entryCount > 0 && entriesTerm != prevTerm && removeOtherTerm(from, term, prevTerm, takenCount)) {
            // Entries were removed from the log, so the check for room above is out of date. Ignore this message; the
            // leader sends the entries again.
            return null;
        }
        if (takenCount == 0 && entryCount > 0) {
            raft.onAppendWithoutRoom(from, term, prevIndex, prevTerm, commitIndex, readRound);
            return null;
        }
        final long writeFrom =
                raft.onAppendRequest(from, term, prevIndex, prevTerm, entriesTerm, takenCount, commitIndex, readRound);
        if (writeFrom > 0) {
            write(writeFrom, prevIndex, takenCount);
            if (stamps != null && entriesTerm != prevTerm && writeFrom == prevIndex + 1) {
                stamps.onTermStart(entries.buffer(), entries.offsetAfter(0));
            }
        } else if (takenCount > 0 && prevIndex < raft.history().committedIndex()) {
            reportConflict(
                    from, term, Math.min(prevIndex + takenCount, raft.history().committedIndex()), entriesTerm);
        }
        return null;
    }

    /** Handles the history that comes before an append or a snapshot. Returns the same as {@link #onRequest}. */
    @Nullable
    String onHistory(final int from, final DirectBuffer buffer, final int offset) {
        final int block = offset + PeerMessage.BLOCK_OFFSET;
        final TermHistoryDecoder message =
                new TermHistoryDecoder().wrap(buffer, block, TermHistoryDecoder.BLOCK_LENGTH, 0);
        final int room = PeerMessage.blockLength(buffer, offset) - TermHistoryDecoder.BLOCK_LENGTH;
        if (PeerMessage.isOutOfRange(message.term(), message.commitIndex(), message.startsLength())
                || message.startsLength() > Math.min(room, History.MAX_BYTES)) {
            return "number out of range";
        }
        final byte[] starts = new byte[message.startsLength()];
        buffer.getBytes(block + TermHistoryDecoder.BLOCK_LENGTH, starts);
        if (stamps != null) {
            final long fromIndex = raft.onTermHistory(from, message.term(), message.commitIndex(), starts);
            if (stamps.remove(from, fromIndex) != 0) {
                origins.beforeEntriesWritten(fromIndex, buffer, offset, offset);
            }
        }
        return null;
    }

    /** Warns once per term if the leader has another entry at a committed index. The core ignores such entries. */
    private void reportConflict(final int from, final long term, final long index, final long entryTerm) {
        final RaftStatus status = raft.status();
        if (term == raft.term()
                && term != reportedConflictTerm
                && index >= status.baseIndex()
                && status.termAt(index) != entryTerm) {
            reportedConflictTerm = term;
            LOGGER.log(
                    Level.WARNING,
                    "the leader lacks a committed entry, so this node ignores its entries: node="
                            + status.config().nodeId() + ", index=" + index + ", leaderId=" + from + ", term=" + term
                            + "; unless a new leader takes over, disks were replaced by old copies:"
                            + " see docs/operate/failures.md#an-old-copy-of-a-disk");
        }
    }

    /**
     * Checks whether the first entry of the message shows that a term had two leaders, see {@code TermStamps}. If so, removes the other
     * leader's entries from the log. Returns whether entries were removed.
     */
    private boolean removeOtherTerm(final int from, final long term, final long prevTerm, final int takenCount) {
        final int offset = entries.offsetAfter(0);
        final long fromIndex =
                stamps == null ? 0 : stamps.removeOtherTerm(from, term, prevTerm, takenCount, entries.buffer(), offset);
        if (fromIndex != 0) {
            origins.beforeEntriesWritten(fromIndex, entries.buffer(), offset, offset);
        }
        return fromIndex != 0;
    }

    /**
     * Returns how many entries at the start of the message are already in the log, and so need not be written. If the last of these entries
     * has the same term in the log, the earlier ones match, too (paper, 5.3). While that entry is cold, none counts.
     */
    private int heldCount(final long prevIndex, final long entriesTerm, final int entryCount) {
        final long lastHeld = Math.min(prevIndex + entryCount, log.lastIndex());
        if (lastHeld > prevIndex && lastHeld >= log.firstIndex()) {
            if (!log.isReadable(lastHeld)) {
                return 0;
            }
            final LogRange held = codecs.heldRange;
            log.map(lastHeld, 1, 1, held);
            return EntryFrame.term(held.buffer(), held.offset()) == entriesTerm ? (int) (lastHeld - prevIndex) : 0;
        }
        return (int) Math.max(0, lastHeld - prevIndex);
    }

    /**
     * Appends the message's entries from {@code firstIndex} on. Any existing entries from that index on come from another leader, and are
     * removed.
     */
    private void write(final long firstIndex, final long prevIndex, final int entryCount) {
        if (firstIndex <= log.lastIndex()) {
            log.truncateSuffix(firstIndex);
        }
        final int skippedCount = (int) (firstIndex - prevIndex - 1);
        final int from = entries.offsetAfter(skippedCount);
        origins.beforeEntriesWritten(firstIndex, entries.buffer(), from, entries.endOffset());
        log.appendFrames(firstIndex, entryCount - skippedCount, entries.buffer(), from, entries.endOffset() - from);
        if (entries.holdMembership()) {
            tellMemberships(firstIndex, from);
        }
    }

    private void tellMemberships(final long firstIndex, final int from) {
        long index = firstIndex;
        int offset = from;
        while (offset < entries.endOffset()) {
            if (EntryFrame.type(entries.buffer(), offset) == EntryType.MEMBERSHIP) {
                raft.onMembershipEntry(index);
            }
            offset += EntryFrame.align(EntryFrame.length(entries.buffer(), offset));
            index++;
        }
    }
}
