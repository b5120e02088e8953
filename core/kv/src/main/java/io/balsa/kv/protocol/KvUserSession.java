package io.balsa.kv.protocol;

import io.balsa.kv.KvStatus;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends requests with the rights of a user. Logs in again when the token is no longer valid.
 *
 * <p>Threading: any thread.
 */
public final class KvUserSession {
    private final UnaryOperator<byte[]> commands;
    private final UnaryOperator<byte[]> queries;
    private final String name;
    private final String password;
    private volatile byte[] token;

    public KvUserSession(
            final UnaryOperator<byte[]> commands,
            final UnaryOperator<byte[]> queries,
            final String name,
            final String password) {
        this.commands = commands;
        this.queries = queries;
        this.name = name;
        this.password = password;
        token = KvLogins.token(commands, queries, name, password);
    }

    /** Returns a function that sends commands with the rights of the user. */
    public UnaryOperator<byte[]> commands() {
        return through(commands);
    }

    /**
     * Returns a function that sends queries with the rights of the user. If the answering node is behind and does not know the login yet,
     * the query is repeated as a linearizable query.
     *
     * @param way the function that sends the first attempt of each query
     */
    public UnaryOperator<byte[]> reader(final UnaryOperator<byte[]> way) {
        final UnaryOperator<byte[]> newest = through(queries);
        return request -> {
            final byte[] response = way.apply(KvLogins.asUser(token, request));
            return isInvalidToken(response) ? newest.apply(request) : response;
        };
    }

    private UnaryOperator<byte[]> through(final UnaryOperator<byte[]> way) {
        return request -> {
            final byte[] used = token;
            final byte[] response = way.apply(KvLogins.asUser(used, request));
            return isInvalidToken(response) ? way.apply(KvLogins.asUser(renewed(used), request)) : response;
        };
    }

    private static boolean isInvalidToken(final byte[] response) {
        return KvResponseLayout.status(new UnsafeBuffer(response), 0) == KvStatus.INVALID_TOKEN.code();
    }

    @SuppressWarnings("ReferenceEquality")
    private synchronized byte[] renewed(final byte[] invalid) {
        if (token == invalid) {
            token = KvLogins.token(commands, queries, name, password);
        }
        return token;
    }
}
