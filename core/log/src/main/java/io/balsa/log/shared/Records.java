package io.balsa.log.shared;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.sbe.storage.GroupStateDecoder;
import io.balsa.codec.sbe.storage.GroupStateEncoder;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.disk.SnapshotRecord;
import io.balsa.log.state.CommitMark;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The layout of the records in a shared log, as drawn in the description of this package. Threading: one owner. */
final class Records {
    /** The types of records. They differ from the types of entries. */
    static final int RUN = 101;

    static final int STATE = 102;
    static final int SNAPSHOT = 103;
    /** The term in the frame of each record. */
    static final long TERM = 1;
    /** Offset in a record's payload of the content after the group id. */
    static final int CONTENT_OFFSET = Integer.BYTES;

    static final int MAX_ENTRY_PAYLOAD = EntryFrame.longestPayload(EntryFrame.MAX_PAYLOAD_LENGTH - CONTENT_OFFSET);
    /** About the length of a state record with three members. */
    static final int STATE_BYTES = 256;

    // The offsets in the payload of a snapshot record.
    private static final int SNAPSHOT_INDEX_OFFSET = CONTENT_OFFSET;
    private static final int SNAPSHOT_TERM_OFFSET = SNAPSHOT_INDEX_OFFSET + Long.BYTES;
    private static final int SNAPSHOT_OFFSET = SNAPSHOT_TERM_OFFSET + Long.BYTES;

    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final MessageHeaderDecoder headerDecoder = new MessageHeaderDecoder();
    private final GroupStateEncoder encoder = new GroupStateEncoder();
    private final GroupStateDecoder decoder = new GroupStateDecoder();

    static int frameBytes(final DirectBuffer buffer, final int offset) {
        return EntryFrame.align(EntryFrame.length(buffer, offset));
    }

    /** Mixes the position of a record into the seal of the entry that ends at {@code endOffset}. A second call restores the seal. */
    static void salt(final MutableDirectBuffer buffer, final int endOffset, final long position) {
        final int at = endOffset - Integer.BYTES;
        buffer.putInt(at, buffer.getInt(at, EntryFrame.BYTE_ORDER) ^ (int) position, EntryFrame.BYTE_ORDER);
    }

    /** Returns the payload of a snapshot record. */
    static DirectBuffer encodeSnapshot(final int groupId, final SnapshotRecord snapshot, final long position) {
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[SNAPSHOT_OFFSET + snapshot.bytes().length]);
        payload.putInt(0, groupId, EntryFrame.BYTE_ORDER);
        payload.putLong(SNAPSHOT_INDEX_OFFSET, snapshot.index(), EntryFrame.BYTE_ORDER);
        payload.putLong(SNAPSHOT_TERM_OFFSET, snapshot.term(), EntryFrame.BYTE_ORDER);
        payload.putBytes(SNAPSHOT_OFFSET, snapshot.bytes());
        saltWords(payload, SNAPSHOT_OFFSET, position);
        return payload;
    }

    /** Describes the snapshot record that begins at an offset of its segment. */
    static StoredSnapshot describeSnapshot(final DirectBuffer buffer, final int frameOffset) {
        final int payload = frameOffset + EntryFrame.HEADER_LENGTH;
        return new StoredSnapshot(
                buffer.getLong(payload + SNAPSHOT_INDEX_OFFSET, EntryFrame.BYTE_ORDER),
                buffer.getLong(payload + SNAPSHOT_TERM_OFFSET, EntryFrame.BYTE_ORDER),
                EntryFrame.length(buffer, frameOffset) - EntryFrame.HEADER_LENGTH - SNAPSHOT_OFFSET,
                EntryFrame.index(buffer, frameOffset),
                frameOffset,
                null);
    }

    static SnapshotRecord decodeSnapshot(final DirectBuffer frame) {
        final StoredSnapshot stored = describeSnapshot(frame, 0);
        final byte[] bytes = new byte[stored.lengthBytes()];
        frame.getBytes(EntryFrame.HEADER_LENGTH + SNAPSHOT_OFFSET, bytes);
        saltWords(new UnsafeBuffer(bytes), 0, stored.position());
        return new SnapshotRecord(stored.index(), stored.term(), bytes);
    }

    private static void saltWords(final MutableDirectBuffer buffer, final int offset, final long position) {
        for (int end = offset + Integer.BYTES; end <= buffer.capacity(); end += Integer.BYTES) {
            salt(buffer, end, position);
        }
    }

    /**
     * Writes the payload of a state record, and returns its length. A short buffer gets new memory.
     *
     * @param eraseBefore the boundary of the log's {@link Erasure}
     */
    int encode(final StoredGroup group, final long eraseBefore, final MutableDirectBuffer payload) {
        final byte[] starts = group.isRemoved ? CommitMark.NONE.termStarts() : group.termStarts;
        final int mostBytes =
                STATE_BYTES + starts.length + (group.firstMembers.length + group.peers.length) * Long.BYTES;
        if (payload.capacity() < mostBytes) {
            payload.wrap(new byte[mostBytes]);
        }
        payload.putInt(0, group.id, EntryFrame.BYTE_ORDER);
        final Origin origin = group.origin.origin();
        encoder.wrapAndApplyHeader(payload, CONTENT_OFFSET, headerEncoder)
                .term(group.term)
                .baseIndex(group.baseIndex)
                .baseTerm(group.baseTerm)
                .lastIndex(group.lastIndex)
                .lostIndex(group.lostIndex)
                .membershipIndex(group.membershipIndex)
                .membershipTerm(group.membershipTerm)
                .origin(origin.number())
                .originIndex(origin.index())
                .originTerm(origin.term())
                .votedFor(group.votedFor)
                .originAwaited(group.origin.isAwaited() ? 1 : 0)
                .removed(group.isRemoved ? 1 : 0)
                .snapshotIndex(group.snapshotIndex())
                .commitIndex(group.isRemoved ? 0 : group.commitIndex)
                .commitTerm(group.isRemoved ? 0 : group.commitTerm)
                .startsLength(starts.length)
                .eraseBefore(eraseBefore);
        final GroupStateEncoder.FirstMembersEncoder members = encoder.firstMembersCount(group.firstMembers.length);
        for (final int memberId : group.firstMembers) {
            members.next().memberId(memberId);
        }
        final GroupStateEncoder.PeersEncoder peers = encoder.peersCount(group.peers.length / 2);
        for (int i = 0; i < group.peers.length; i += 2) {
            peers.next().peerId((int) group.peers[i]).heldIndex(group.peers[i + 1]);
        }
        payload.putBytes(encoder.limit(), starts);
        return encoder.limit() + starts.length;
    }

    /** Applies a state record to its group. */
    void decode(final DirectBuffer buffer, final int payloadOffset, final StoredGroup group) {
        decoder.wrapAndApplyHeader(buffer, payloadOffset + CONTENT_OFFSET, headerDecoder);
        group.keep(decoder.baseIndex(), decoder.baseTerm(), decoder.lastIndex());
        group.term = decoder.term();
        group.votedFor = decoder.votedFor();
        group.lostIndex = decoder.lostIndex();
        group.membershipIndex = decoder.membershipIndex();
        group.membershipTerm = decoder.membershipTerm();
        group.origin = new OriginMark(
                new Origin(decoder.origin(), decoder.originIndex(), decoder.originTerm()),
                decoder.originAwaited() != 0);
        group.isRemoved = decoder.removed() != 0;
        final long snapshotIndex = headerDecoder.blockLength() > GroupStateDecoder.snapshotIndexEncodingOffset()
                ? decoder.snapshotIndex()
                : 0;
        if (snapshotIndex != group.snapshotIndex()) {
            // A copy of the record may follow.
            group.snapshot = snapshotIndex == 0 ? null : StoredSnapshot.missing(snapshotIndex);
        }
        final GroupStateDecoder.FirstMembersDecoder members = decoder.firstMembers();
        group.firstMembers = new int[members.count()];
        Arrays.setAll(group.firstMembers, i -> members.next().memberId());
        group.peers = StoredGroup.NO_PEERS;
        for (final GroupStateDecoder.PeersDecoder peer : decoder.peers()) {
            group.setPeer(peer.peerId(), peer.heldIndex());
        }
        final boolean hasCommit = headerDecoder.blockLength() > GroupStateDecoder.commitIndexEncodingOffset();
        group.commitIndex = hasCommit ? decoder.commitIndex() : 0;
        group.commitTerm = hasCommit ? decoder.commitTerm() : 0;
        group.termStarts = new byte[hasCommit ? decoder.startsLength() : 0];
        buffer.getBytes(decoder.limit(), group.termStarts);
    }

    /** Returns the boundary of the log's {@link Erasure} in the state that {@link #decode} has just read. */
    long eraseBefore() {
        return headerDecoder.blockLength() > GroupStateDecoder.eraseBeforeEncodingOffset() ? decoder.eraseBefore() : 0;
    }
}
