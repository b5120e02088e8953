package io.balsa.testkit;

import io.balsa.statemachine.StateMachine;
import io.balsa.typed.Codecs;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A service, its requests, and the expected results.
 *
 * @param machines creates the state machine of a node
 * @param previous creates the state machine of a node that is not upgraded yet, or null
 * @param isTyped whether the clients send the version of a command before its bytes, see the description of {@link io.balsa.typed}
 * @param commands creates a random command
 * @param queries creates a random query; null if there are no queries
 * @param model creates a function that returns the expected result of each command; null if there is no model
 */
record Service<C, Q, R>(
        Supplier<? extends StateMachine> machines,
        @Nullable Supplier<? extends StateMachine> previous,
        Codecs<C, Q, R> codecs,
        boolean isTyped,
        Function<? super Random, ? extends C> commands,
        @Nullable Function<? super Random, ? extends Q> queries,
        @Nullable Supplier<? extends BiFunction<? super C, Long, ? extends R>> model) {

    /** Returns the same service with other queries. */
    Service<C, Q, R> withQueries(final Function<? super Random, ? extends Q> newQueries) {
        return new Service<>(machines, previous, codecs, isTyped, commands, newQueries, model);
    }

    /** Returns the same service with another model. */
    Service<C, Q, R> withModel(final Supplier<? extends BiFunction<? super C, Long, ? extends R>> newModel) {
        return new Service<>(machines, previous, codecs, isTyped, commands, queries, newModel);
    }

    /** Returns a copy in which nodes use the state machine of an older build until they are upgraded. */
    Service<C, Q, R> upgradedFrom(final Supplier<? extends StateMachine> newPrevious) {
        return new Service<>(machines, newPrevious, codecs, isTyped, commands, queries, model);
    }

    Service<C, Q, R> withTyped(final boolean newIsTyped) {
        return new Service<>(machines, previous, codecs, newIsTyped, commands, queries, model);
    }

    /** Returns a copy that reports each command and query that its codec changes. Only a typed state machine decodes with these codecs. */
    Service<C, Q, R> withCheckedRequests(final Consumer<String> onProblem) {
        final Codecs<C, Q, R> checked = new Codecs<>(
                new CheckedCodec<>(codecs.commands(), "a command", onProblem),
                new CheckedCodec<>(codecs.queries(), "a query", onProblem),
                codecs.results(),
                codecs.neededVersion());
        return isTyped ? new Service<>(machines, previous, checked, true, commands, queries, model) : this;
    }

    /** Returns a command as its client sends it. */
    byte[] encode(final C command) {
        final byte[] encoded = codecs.commands().encode(command);
        return isTyped
                ? ByteBuffer.allocate(Short.BYTES + encoded.length)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putShort((short) neededVersion(command))
                        .put(encoded)
                        .array()
                : encoded;
    }

    /** Returns the command version that must be active for a command. All nodes reject the command until that version is active. */
    int neededVersion(final C command) {
        return isTyped ? codecs.neededVersion().applyAsInt(command) : 0;
    }
}
