package io.balsa.protobuf;

import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.Message;
import io.balsa.consensus.raw.MessageType;
import io.balsa.consensus.raw.Snapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The fields of a {@link Message}. */
final class MessageLayout {
    private static final MessageType[] TYPES = MessageType.values();

    private MessageLayout() {}

    static void write(final FieldWriter out, final WireFormat format, final Message m) throws IOException {
        out.number(2, m.toId());
        out.number(3, m.fromId());
        out.number(4, m.term());
        out.number(5, m.logTerm());
        out.number(6, m.index());
        for (final Entry entry : m.entries()) {
            out.nested(7, nested -> EntryLayout.write(nested, format, entry));
        }
        out.number(8, m.commit());
        final Snapshot snapshot = m.snapshot();
        if (snapshot != null) {
            out.nested(9, nested -> SnapshotLayout.write(nested, snapshot));
        }
        out.flag(10, m.reject());
        out.number(11, m.rejectHint());
        out.bytes(12, m.context());
        if (format == WireFormat.ERAFTPB) {
            out.number(13, m.requestSnapshot());
            out.number(14, Math.max(0, m.priority()));
            out.number(15, m.commitTerm());
            out.number(16, m.priority());
        } else {
            out.number(100, m.requestSnapshot());
            out.number(101, m.commitTerm());
            out.number(102, m.priority());
        }
        // The type is last, so that a truncated message has none. Otherwise a rejection could arrive as a vote.
        out.number(1, numberOf(m.type()));
    }

    static Message read(final FieldReader in, final WireFormat format) throws IOException {
        final Message.Builder m = Message.builder(MessageType.PROPOSE);
        final List<Entry> entries = new ArrayList<>();
        final boolean isRaftRs = format == WireFormat.ERAFTPB;
        long type = 0;
        long priority = 0;
        long oldPriority = 0;
        while (in.next()) {
            switch (in.field()) {
                case 1 -> type = in.number();
                case 2 -> m.to(in.number());
                case 3 -> m.from(in.number());
                case 4 -> m.term(in.number());
                case 5 -> m.logTerm(in.number());
                case 6 -> m.index(in.number());
                case 7 -> entries.add(in.nested(nested -> EntryLayout.read(nested, format)));
                case 8 -> m.commit(in.number());
                case 9 -> m.snapshot(in.nested(SnapshotLayout::read).toSnapshotIfAny());
                case 10 -> m.reject(in.flag());
                case 11 -> m.rejectHint(in.number());
                case 12 -> m.context(in.bytes());
                default -> {
                    if (in.field() == (isRaftRs ? 13 : 100)) {
                        m.requestSnapshot(in.number());
                    } else if (in.field() == (isRaftRs ? 15 : 101)) {
                        m.commitTerm(in.number());
                    } else if (in.field() == (isRaftRs ? 16 : 102)) {
                        priority = in.number();
                    } else if (isRaftRs && in.field() == 14) {
                        final long unsigned = in.number();
                        oldPriority = unsigned < 0 ? Long.MAX_VALUE : unsigned;
                    }
                }
            }
        }
        return m.type(typeOf(type))
                .entries(entries)
                .priority(clamped(priority == 0 ? oldPriority : priority))
                .build();
    }

    private static int clamped(final long priority) {
        return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, priority));
    }

    private static MessageType typeOf(final long number) {
        for (final MessageType type : TYPES) {
            if (numberOf(type) == number) {
                return type;
            }
        }
        throw new IllegalArgumentException(
                "the type is missing, unknown, or local to its node: type=" + number + ", expected=2..9 or 13..18");
    }

    private static int numberOf(final MessageType type) {
        return switch (type) {
            case PROPOSE -> 2;
            case APPEND -> 3;
            case APPEND_RESPONSE -> 4;
            case VOTE -> 5;
            case VOTE_RESPONSE -> 6;
            case SNAPSHOT -> 7;
            case HEARTBEAT -> 8;
            case HEARTBEAT_RESPONSE -> 9;
            case TRANSFER_LEADER -> 13;
            case TIMEOUT_NOW -> 14;
            case READ_INDEX -> 15;
            case READ_INDEX_RESPONSE -> 16;
            case PRE_VOTE -> 17;
            case PRE_VOTE_RESPONSE -> 18;
        };
    }
}
