package io.balsa.protobuf;

import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.HardState;
import io.balsa.consensus.raw.Message;
import io.balsa.consensus.raw.MessageCodec;
import io.balsa.consensus.raw.Snapshot;
import java.io.IOException;

/**
 * Encodes messages and stored state with Protocol Buffers. Between nodes of Balsa, both formats keep every value.
 *
 * <p>All nodes of a group must use the same format. The bytes do not name it, and the formats give different meanings to the same change
 * of the members. The bytes also have no length and no checksum: the transport or the storage adds them.
 *
 * <p>Threading: thread-safe. Ownership: results share no array with arguments. Errors: decoding throws an
 * {@link IllegalArgumentException} for malformed bytes, and for a type of message that must not leave its node. It skips unknown
 * fields.
 */
public enum WireFormat implements MessageCodec {
    /** The format of raft-rs. */
    ERAFTPB,
    /** The format of etcd's Raft. */
    RAFTPB;

    @Override
    public byte[] encode(final Message message) {
        return FieldWriter.bytesOf(out -> MessageLayout.write(out, this, message));
    }

    @Override
    public Message decode(final byte[] bytes) {
        return parse("a message", bytes, in -> MessageLayout.read(in, this));
    }

    /** Returns the bytes of an entry, for a storage. */
    public byte[] encodeEntry(final Entry entry) {
        return FieldWriter.bytesOf(out -> EntryLayout.write(out, this, entry));
    }

    /** Reverses {@link #encodeEntry}. */
    public Entry decodeEntry(final byte[] bytes) {
        return parse("an entry", bytes, in -> EntryLayout.read(in, this));
    }

    /** Returns the bytes of a hard state, for a storage. {@link HardState#EMPTY} has no bytes. */
    public byte[] encodeHardState(final HardState state) {
        return FieldWriter.bytesOf(out -> HardStateLayout.write(out, state));
    }

    /** Reverses {@link #encodeHardState}. */
    public HardState decodeHardState(final byte[] bytes) {
        return parse("a hard state", bytes, HardStateLayout::read);
    }

    /** Returns the bytes of a snapshot, for a storage. */
    public byte[] encodeSnapshot(final Snapshot snapshot) {
        return FieldWriter.bytesOf(out -> SnapshotLayout.write(out, snapshot));
    }

    /** Reverses {@link #encodeSnapshot}. Rejects the snapshot with index 0, which the other libraries use for "none". */
    public Snapshot decodeSnapshot(final byte[] bytes) {
        return parse("a snapshot", bytes, in -> SnapshotLayout.read(in).toSnapshot());
    }

    private <T> T parse(final String kind, final byte[] bytes, final FieldReader.Parser<T> parser) {
        final FieldReader in = new FieldReader(bytes);
        try {
            return parser.read(in);
        } catch (final IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "cannot decode " + kind + ": format=" + this + ", lengthBytes=" + bytes.length + ", offset="
                            + in.offset() + ", problem=[" + e.getMessage()
                            + "]; check that the bytes are complete, and written in this format",
                    e);
        }
    }
}
