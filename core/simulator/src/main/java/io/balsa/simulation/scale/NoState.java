package io.balsa.simulation.scale;

import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import org.agrona.DirectBuffer;

/** Answers every request with no bytes. */
public final class NoState implements StateMachine {
    /** The command that stops each replica of its group. */
    static final String POISON = "poison";

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        if (command.length() == POISON.length()
                && POISON.equals(command.buffer().getStringWithoutLengthAscii(command.offset(), command.length()))) {
            throw new ApplyException("the command is poison", new IllegalStateException());
        }
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

    @Override
    public void close() {}
}
