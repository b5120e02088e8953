package io.balsa.testkit;

import io.balsa.statemachine.CommittedCommand;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A command of the service. It has the log position of a simulator command.
 *
 * @param entry the other one
 * @param bytes the command
 */
record ServiceCommand(CommittedCommand entry, byte[] bytes) implements CommittedCommand {
    @Override
    public long index() {
        return entry.index();
    }

    @Override
    public long term() {
        return entry.term();
    }

    @Override
    public long sessionId() {
        return entry.sessionId();
    }

    @Override
    public int version() {
        return entry.version();
    }

    @Override
    public long timeMs() {
        return entry.timeMs();
    }

    @Override
    public DirectBuffer buffer() {
        return new UnsafeBuffer(bytes);
    }

    @Override
    public int offset() {
        return 0;
    }

    @Override
    public int length() {
        return bytes.length;
    }
}
