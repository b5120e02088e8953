package io.balsa.simulation.scale;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import org.agrona.DirectBuffer;

/** Answers every request with no bytes. */
public final class NoState implements StateMachine {
    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {}

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

    @Override
    public void close() {}
}
