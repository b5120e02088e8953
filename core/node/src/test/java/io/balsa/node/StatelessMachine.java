package io.balsa.node;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import org.agrona.DirectBuffer;

/** Answers each command with eight bytes, and keeps nothing. */
final class StatelessMachine implements StateMachine {
    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        response.length(Long.BYTES);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

    @Override
    public void close() {}
}
