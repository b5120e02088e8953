package io.balsa.ranges.simulation;

import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.register.Register;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.TimedStateMachine;
import org.agrona.DirectBuffer;

/** The real register, which shows its commands to the overseer. */
final class WatchedRegister implements TimedStateMachine {
    private final Register register = new Register();
    private final Overseer overseer;

    WatchedRegister(final Overseer overseer) {
        this.overseer = overseer;
    }

    @Override
    public int commandVersion() {
        return register.commandVersion();
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        final byte[] answer = Answer.of(writer -> register.apply(command, writer));
        if (overseer.isFirst(Route.REGISTER_GROUP, command.index(), answer, 0)) {
            overseer.onRegister(
                    In.copyOf(command.buffer(), command.offset(), command.length()), new In(answer), command.timeMs());
        }
        Answer.pass(answer, response);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        register.query(query, offset, length, response);
    }

    @Override
    public StateSnapshot beginSnapshot() {
        return register.beginSnapshot();
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        register.loadSnapshot(source);
    }

    @Override
    public int timeStepMs() {
        return register.timeStepMs();
    }

    @Override
    public void onTimer(final long timerId, final long expiryMs) {
        register.onTimer(timerId, expiryMs);
    }

    @Override
    public void close() {
        register.close();
    }
}
