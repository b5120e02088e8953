package io.balsa.testkit;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Passes commands and queries to a typed state machine, and encodes its answers with a {@link CheckedCodec}. */
record CheckedAnswers<C, Q, R>(TypedStateMachine<C, Q, R> machine, Consumer<String> onProblem)
        implements TypedStateMachine<C, Q, R> {

    /** Returns the receiver for the commands and queries of a machine. That is the machine itself if it writes its own responses. */
    static StateMachine of(final StateMachine machine, final Consumer<String> onProblem) {
        final boolean writesResponses = Arrays.stream(machine.getClass().getMethods())
                .filter(method -> List.of(method.getParameterTypes()).contains(ResponseWriter.class))
                .anyMatch(method -> !method.getDeclaringClass().isAssignableFrom(TypedStateMachine.class));
        return machine instanceof TypedStateMachine<?, ?, ?> typed && !writesResponses
                ? new CheckedAnswers<>(typed, onProblem)
                : machine;
    }

    @Override
    public Codecs<C, Q, R> codecs() {
        final Codecs<C, Q, R> own = machine.codecs();
        return new Codecs<>(
                own.commands(),
                own.queries(),
                new CheckedCodec<>(own.results(), "an answer", onProblem),
                own.neededVersion());
    }

    @Override
    public R apply(final C command, final CommittedCommand entry) {
        return machine.apply(command, entry);
    }

    @Override
    public R query(final Q query) {
        return machine.query(query);
    }

    @Override
    public byte[] save() {
        return machine.save();
    }

    @Override
    public void load(final byte[] state) {
        machine.load(state);
    }
}
