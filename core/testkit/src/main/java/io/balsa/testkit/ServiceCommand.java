package io.balsa.testkit;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateSnapshot;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A command of the service. It takes its index, term, session and time from a command that the simulator has sent, and works until it is closed. */
final class ServiceCommand implements CommittedCommand, AutoCloseable {
    private final CommittedCommand entry;
    private final ServiceMachine machine;
    private final Loan loan;
    private DirectBuffer buffer = new UnsafeBuffer();
    private boolean isTooNew;
    private boolean hasSplit;

    /** @param machine adds its own state to the part of a split */
    ServiceCommand(final CommittedCommand entry, final ServiceMachine machine, final Replicas<?, ?, ?> replicas) {
        this.entry = entry;
        this.machine = machine;
        loan = new Loan(
                "CommittedCommand",
                "a node reuses that object when apply returns; keep its values instead, such as index() or sessionId()",
                replicas);
    }

    void wrap(final DirectBuffer bytes) {
        buffer = bytes;
    }

    /** Returns whether the service has asked for a version that is not active. */
    boolean isTooNew() {
        return isTooNew;
    }

    boolean hasSplit() {
        return hasSplit;
    }

    @Override
    public void close() {
        loan.close();
    }

    private CommittedCommand entry() {
        loan.check();
        return entry;
    }

    @Override
    public String user() {
        return entry().user();
    }

    @Override
    public void requireVersion(final int neededVersion) {
        isTooNew |= neededVersion > version();
        entry().requireVersion(neededVersion);
    }

    @Override
    public long index() {
        return entry().index();
    }

    @Override
    public long term() {
        return entry().term();
    }

    @Override
    public long sessionId() {
        return entry().sessionId();
    }

    @Override
    public int version() {
        return entry().version();
    }

    @Override
    public long timeMs() {
        return entry().timeMs();
    }

    @Override
    public DirectBuffer buffer() {
        loan.check();
        return buffer;
    }

    @Override
    public int offset() {
        loan.check();
        return 0;
    }

    @Override
    public int length() {
        return buffer().capacity();
    }

    @Override
    public void split(final int groupId, final StateSnapshot part, final long... timerIds) {
        machine.split(entry(), groupId, timerIds, () -> entry.split(groupId, machine.withHead(part), timerIds));
        hasSplit = true;
    }

    @Override
    public void splitFiles(final int groupId, final DiskStateMachine.Part part, final long... timerIds) {
        final DiskStateMachine.Part files =
                machine instanceof DiskServiceMachine onDisk ? onDisk.inRealFolder(part, index()) : part;
        machine.split(entry(), groupId, timerIds, () -> entry.splitFiles(groupId, files, timerIds));
        hasSplit = true;
    }
}
