package io.balsa.apply;

import io.balsa.codec.EntryType;
import io.balsa.codec.sbe.entry.CommandEntryEncoder;
import io.balsa.codec.sbe.entry.EventsReleaseEntryEncoder;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.SessionCloseEntryEncoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryEncoder;
import io.balsa.codec.sbe.entry.TimeEntryEncoder;
import io.balsa.codec.sbe.entry.VersionEntryEncoder;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.log.LogCursor;
import io.balsa.statemachine.StateMachine;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A log in memory. Calls append entries in order, and any number of cursors read them. */
final class TestLog {
    /** Ignores membership entries. */
    static final MembershipHandler NO_MEMBERSHIPS = (index, buffer, offset, length) -> {};

    /** Id of the gateway that requests all sessions by default. */
    static final long GATEWAY_ID = 77;

    private record Entry(int type, long term, byte[] payload) {}

    private final List<Entry> entries = new ArrayList<>();
    private final ExpandableArrayBuffer scratch = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CommandEntryEncoder commandEntry = new CommandEntryEncoder();
    private final SessionOpenEntryEncoder openEntry = new SessionOpenEntryEncoder();
    private final SessionCloseEntryEncoder closeEntry = new SessionCloseEntryEncoder();
    private long term = 1;

    long lastIndex() {
        return entries.size();
    }

    void term(final long newTerm) {
        term = newTerm;
    }

    long append(final int type, final byte... payload) {
        entries.add(new Entry(type, term, payload));
        return lastIndex();
    }

    long open(final int window, final int maxSessions) {
        return open(GATEWAY_ID, window, maxSessions, 0);
    }

    /** Requested by connection 5 with the number 50 plus the index of the entry. */
    long open(final long gatewayId, final int window, final int maxSessions, final long maxReplyBytes) {
        return open(gatewayId, window, maxSessions, maxReplyBytes, 0);
    }

    /** Sets the limit for responses in bytes, or no limit if it is 0. */
    long open(
            final long gatewayId,
            final int window,
            final int maxSessions,
            final long maxReplyBytes,
            final int maxResponseBytes) {
        openEntry
                .wrapAndApplyHeader(scratch, 0, header)
                .gatewayId(gatewayId)
                .connectionId(5)
                .correlationId(50 + lastIndex() + 1)
                .window(window)
                .maxSessions(maxSessions)
                .maxReplyBytes(maxReplyBytes)
                .maxResponseBytes(maxResponseBytes);
        return append(EntryType.SESSION_OPEN, encoded(openEntry.limit()));
    }

    /** Requested by connection 6 with the number 60 plus the index of the entry. */
    long close(final long gatewayId, final long sessionId) {
        closeEntry
                .wrapAndApplyHeader(scratch, 0, header)
                .sessionId(sessionId)
                .gatewayId(gatewayId)
                .connectionId(6)
                .correlationId(60 + lastIndex() + 1);
        return append(EntryType.SESSION_CLOSE, encoded(closeEntry.limit()));
    }

    long command(final long sessionId, final long sequence, final long acked, final String command) {
        return command(sessionId, sequence, acked, command.getBytes(StandardCharsets.UTF_8));
    }

    long command(final long sessionId, final long sequence, final long acked, final byte[] command) {
        commandEntry
                .wrapAndApplyHeader(scratch, 0, header)
                .sessionId(sessionId)
                .sequence(sequence)
                .ackedSequence(acked);
        scratch.putBytes(commandEntry.limit(), command);
        return append(EntryType.COMMAND, encoded(commandEntry.limit() + command.length));
    }

    long version(final int commandVersion) {
        return append(
                EntryType.VERSION,
                encoded(new VersionEntryEncoder()
                        .wrapAndApplyHeader(scratch, 0, header)
                        .commandVersion(commandVersion)
                        .limit()));
    }

    /** @param pairs the id of a session, and the number of its first event that stays */
    long release(final long... pairs) {
        final EventsReleaseEntryEncoder entry = new EventsReleaseEntryEncoder().wrapAndApplyHeader(scratch, 0, header);
        final EventsReleaseEntryEncoder.QueuesEncoder queues = entry.queuesCount(pairs.length / 2);
        for (int i = 0; i < pairs.length; i += 2) {
            queues.next().sessionId(pairs[i]).firstNumber(pairs[i + 1]);
        }
        return append(EntryType.EVENTS_RELEASE, encoded(entry.limit()));
    }

    long time(final long timeMs) {
        return append(
                EntryType.TIME,
                encoded(new TimeEntryEncoder()
                        .wrapAndApplyHeader(scratch, 0, header)
                        .timeMs(timeMs)
                        .limit()));
    }

    /** Returns an agent that applies this log, for tests that read no responses. */
    ApplyAgent agent(final StateMachine machine, final int batchLimit) {
        return new ApplyAgent(
                cursor(),
                machine,
                new SessionTable(0),
                NO_MEMBERSHIPS,
                new ReadQueue(1024, 32),
                new EgressRing(4096),
                GATEWAY_ID,
                batchLimit,
                100);
    }

    LogCursor cursor() {
        return new Cursor();
    }

    private byte[] encoded(final int length) {
        final byte[] bytes = new byte[length];
        scratch.getBytes(0, bytes);
        return bytes;
    }

    private final class Cursor implements LogCursor {
        private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
        private Entry entry = new Entry(0, 0, new byte[0]);
        private long index;

        @Override
        public void seek(final long nextIndex) {
            index = nextIndex - 1;
        }

        @Override
        public boolean next(final long lastIndex) {
            if (index >= lastIndex) {
                return false;
            }
            entry = entries.get((int) index++);
            buffer.wrap(entry.payload());
            return true;
        }

        @Override
        public long index() {
            return index;
        }

        @Override
        public long term() {
            return entry.term();
        }

        @Override
        public int type() {
            return entry.type();
        }

        @Override
        public DirectBuffer buffer() {
            return buffer;
        }

        @Override
        public int payloadOffset() {
            return 0;
        }

        @Override
        public int payloadLength() {
            return buffer.capacity();
        }
    }
}
