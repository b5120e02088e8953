package io.balsa.node.replica.peers;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.FrameChecksum;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The entry frames at the end of an append request, exactly as they were received.
 *
 * <p>{@link #check} must succeed before any other method is called. After the core has accepted the message, its entries are written to the
 * log and acknowledged.
 *
 * <p>Threading: one thread. Ownership: the buffer is borrowed from {@link #wrap} until the message has been handled.
 */
final class AppendEntries {
    private static final DirectBuffer NONE = new org.agrona.concurrent.UnsafeBuffer(0, 0);

    private DirectBuffer buffer = NONE;
    private int offset;
    private int length;
    private boolean membershipHeld;
    private boolean areEmpty;
    private boolean isAnyWithheld;

    /** Uses the bytes between the fixed-length SBE block and the end of the message. */
    AppendEntries wrap(final DirectBuffer buffer, final int offset, final int length) {
        this.buffer = buffer;
        this.offset = offset;
        this.length = length;
        return this;
    }

    /**
     * Checks that the bytes are exactly the frames that the head of the message describes. The frames must be complete, undamaged and
     * aligned. Their indexes must be consecutive, and all must have the same term. None may be larger than the log accepts.
     *
     * @return a description of the error, or null
     */
    @Nullable
    String check(
            final long firstIndex,
            final int entryCount,
            final long entriesTerm,
            final int maxPayloadLength,
            final FrameChecksum checksum) {
        membershipHeld = false;
        isAnyWithheld = false;
        areEmpty = length <= entryCount * EntryFrame.alignedLength(0);
        if (length > 0 && !EntryFrame.areSealed(buffer, offset, length, checksum)) {
            return "an entry is damaged or incomplete";
        }
        final int end = offset + length;
        int frameOffset = offset;
        for (int i = 0; i < entryCount; i++) {
            final int frameLength = EntryFrame.wholeLength(buffer, frameOffset, end - frameOffset);
            if (frameLength == EntryFrame.INVALID) {
                return "entry is incomplete";
            }
            if (EntryFrame.index(buffer, frameOffset) != firstIndex + i) {
                return "entry has an unexpected index";
            }
            if (EntryFrame.term(buffer, frameOffset) != entriesTerm) {
                return "the term of an entry differs from the term that the message states for its entries";
            }
            if (frameLength - EntryFrame.HEADER_LENGTH > maxPayloadLength) {
                return "entry is longer than the log accepts";
            }
            final int type = EntryFrame.type(buffer, frameOffset);
            membershipHeld |= type == EntryType.MEMBERSHIP;
            isAnyWithheld |= type == EntryType.WITHHELD;
            frameOffset += EntryFrame.align(frameLength);
        }
        return frameOffset == end ? null : "the message has extra bytes after its last entry";
    }

    /** Replaces the frames with copies that have no payloads. The frames must have been checked. */
    void replaceWith(final WitnessEntries copies) {
        length = copies.copy(buffer, offset, length).remaining();
        buffer = copies.buffer();
        offset = 0;
    }

    /** Returns the length of all frames in bytes. */
    int length() {
        return length;
    }

    /** Returns the offset of the frame that is {@code count} frames after the first. The frames must have been checked. */
    int offsetAfter(final int count) {
        int frameOffset = offset;
        for (int i = 0; i < count; i++) {
            frameOffset += EntryFrame.align(EntryFrame.length(buffer, frameOffset));
        }
        return frameOffset;
    }

    /** Returns whether any entry changes the membership. The entries must have been checked. */
    boolean holdMembership() {
        return membershipHeld;
    }

    /**
     * Returns whether all entries are empty in the leader's log. An entry whose payload was removed for a witness does not count as empty.
     * The entries must have been checked.
     */
    boolean areEmpty() {
        return areEmpty && !isAnyWithheld;
    }

    /** Returns whether the payload of any entry was removed for a witness. The entries must have been checked. */
    boolean isAnyWithheld() {
        return isAnyWithheld;
    }

    /** Returns the end of the last frame, with its padding. */
    int endOffset() {
        return offset + length;
    }

    DirectBuffer buffer() {
        return buffer;
    }
}
