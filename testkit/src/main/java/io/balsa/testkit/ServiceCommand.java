package io.balsa.testkit;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateSnapshot;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A command of the service. It takes its index, term, session and time from a command that the simulator has sent.
 *
 * @param entry the command of the simulator
 * @param bytes the encoded command of the service
 * @param machine adds its own state to the part of a split
 */
record ServiceCommand(CommittedCommand entry, byte[] bytes, ServiceMachine machine) implements CommittedCommand {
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

    @Override
    public void split(final int groupId, final StateSnapshot part, final long... timerIds) {
        machine.split(entry, groupId, timerIds, () -> entry.split(groupId, machine.withHead(part), timerIds));
    }

    @Override
    public void splitFiles(final int groupId, final DiskStateMachine.Part part, final long... timerIds) {
        final DiskStateMachine.Part files =
                machine instanceof DiskServiceMachine onDisk ? onDisk.inRealFolder(part, index()) : part;
        machine.split(entry, groupId, timerIds, () -> entry.splitFiles(groupId, files, timerIds));
    }
}
