package io.balsa.kv;

import io.balsa.kv.protocol.KvLogins;
import java.util.function.UnaryOperator;

/**
 * Logs a user in without a {@link KvClient}: for a pipelined client, or for the credentials of an administrator.
 *
 * <p>Threading: stateless.
 */
public final class KvLogin {
    private KvLogin() {}

    /**
     * Logs a user in, and returns a token for {@link #asUser}. The call takes about a tenth of a second, to make guessing passwords slow.
     *
     * @param commands executes a command and returns its response
     * @param queries executes a linearizable query and returns its response
     * @throws KvException with {@link KvStatus#WRONG_PASSWORD} if there is no such user, or the password is wrong
     */
    public static byte[] token(
            final UnaryOperator<byte[]> commands,
            final UnaryOperator<byte[]> queries,
            final String name,
            final String password) {
        return KvLogins.token(commands, queries, name, password);
    }

    /** Wraps a command or query, so that it is executed with the rights of the token's user. */
    public static byte[] asUser(final byte[] token, final byte[] request) {
        return KvLogins.asUser(token, request);
    }

    /** Wraps a query, so that any node in this process executes it with all rights. Never use this for a request of a client. */
    public static byte[] asThisProcess(final byte[] query) {
        return KvLogins.asThisProcess(query);
    }
}
