package io.balsa.testkit;

import io.balsa.statemachine.CommittedCommand;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A command of the service. It takes its index, term, session and time from a command that the simulator has sent.
 *
 * @param entry the command of the simulator
 * @param bytes the encoded command of the service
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
