package io.balsa.typed;

import java.util.function.ToIntFunction;

/**
 * The codecs for the commands, queries and results of a service. Keep one instance in a constant, and use it in both the state machine and
 * the clients.
 *
 * @param <C> commands, which change the state
 * @param <Q> queries, which only read the state
 * @param <R> results of commands and queries
 * @param neededVersion function that returns, for a command, the lowest
 *     {@link io.balsa.statemachine.StateMachine#commandVersion commandVersion} that the service needs to apply it
 */
public record Codecs<C, Q, R>(
        Codec<C> commands, Codec<Q> queries, Codec<R> results, ToIntFunction<? super C> neededVersion) {

    /** Creates the codecs of a service that is in its first version. */
    public Codecs(final Codec<C> commands, final Codec<Q> queries, final Codec<R> results) {
        this(commands, queries, results, command -> 0);
    }

    /**
     * Returns a copy of these codecs that knows which version each command needs. Use it when the commands of a service change.
     *
     * <p>For example, version 1 of a service adds a note to transfers. During a rolling upgrade, old nodes would ignore the note or fail,
     * and the replicas would differ. So a transfer with a note needs version 1:
     *
     * <pre>{@code
     * codecs.needing(command -> command instanceof Transfer transfer && transfer.note() != null ? 1 : 0)
     * }</pre>
     *
     * <p>All nodes reject such a transfer until each member runs a build whose {@code commandVersion} is at least 1. Transfers without a
     * note are always applied.
     */
    public Codecs<C, Q, R> needing(final ToIntFunction<? super C> version) {
        return new Codecs<>(commands, queries, results, version);
    }
}
