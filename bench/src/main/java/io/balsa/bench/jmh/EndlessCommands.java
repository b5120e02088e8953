package io.balsa.bench.jmh;

import io.balsa.codec.EntryType;
import io.balsa.codec.sbe.entry.CommandEntryEncoder;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryEncoder;
import io.balsa.codec.sbe.entry.TimeEntryEncoder;
import io.balsa.log.LogCursor;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An endless log that is generated while it is read. It contains one entry that opens a session, and the commands of that
 * session. It can also contain a time entry before each command. That entry advances the clock by one millisecond.
 *
 * <p>Threading: one thread.
 */
final class EndlessCommands implements LogCursor {
    static final long GATEWAY_ID = 1;

    private static final int WINDOW = 1024;
    private static final int UNACKNOWLEDGED = 256;
    private static final int HEAD_BYTES = 64;

    private final UnsafeBuffer buffer;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CommandEntryEncoder command = new CommandEntryEncoder();
    private final SessionOpenEntryEncoder open = new SessionOpenEntryEncoder();
    private final TimeEntryEncoder time = new TimeEntryEncoder();
    private final int payloadBytes;
    /** Number of log entries for each command: 2 if each command has an extra entry that holds the time, otherwise 1. */
    private final int step;

    private long index;
    private int type;
    private int length;

    /** @param payloadBytes size of each command */
    EndlessCommands(final int payloadBytes) {
        this(payloadBytes, 1);
    }

    private EndlessCommands(final int payloadBytes, final int step) {
        this.payloadBytes = payloadBytes;
        this.step = step;
        buffer = new UnsafeBuffer(new byte[payloadBytes + HEAD_BYTES]);
    }

    /** Returns a log with two entries for each command. The first entry sets the clock, and the second entry contains the command. */
    static EndlessCommands withClock(final int payloadBytes) {
        return new EndlessCommands(payloadBytes, 2);
    }

    @Override
    public void seek(final long nextIndex) {
        index = nextIndex - 1;
    }

    @Override
    public boolean next(final long lastIndex) {
        if (index >= lastIndex) {
            return false;
        }
        index++;
        final long sequence = (index - 1) / step;
        if (index == 1) {
            type = EntryType.SESSION_OPEN;
            open.wrapAndApplyHeader(buffer, 0, header)
                    .gatewayId(GATEWAY_ID)
                    .connectionId(1)
                    .correlationId(1)
                    .window(WINDOW)
                    .maxSessions(1)
                    .maxReplyBytes(0)
                    .maxResponseBytes(0);
            length = open.limit();
        } else if ((index - 1) % step != 0) {
            type = EntryType.TIME;
            time.wrapAndApplyHeader(buffer, 0, header).timeMs(index / step);
            length = time.limit();
        } else {
            type = EntryType.COMMAND;
            // The session id is 1, the index of the entry that opened the session.
            command.wrapAndApplyHeader(buffer, 0, header)
                    .sessionId(1)
                    .sequence(sequence)
                    .ackedSequence(Math.max(0, sequence - UNACKNOWLEDGED));
            length = command.limit() + payloadBytes;
        }
        return true;
    }

    @Override
    public long index() {
        return index;
    }

    @Override
    public long term() {
        return 1;
    }

    @Override
    public int type() {
        return type;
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
        return length;
    }
}
