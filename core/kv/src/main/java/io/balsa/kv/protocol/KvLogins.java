package io.balsa.kv.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvPassword;
import io.balsa.kv.KvRights;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates a client. After a login, each request contains a token, see {@link #asUser}.
 *
 * <pre>
 *   request      value                         response after its header
 *   SALT         name                          salt, iterations (int32, big endian)
 *   LOGIN        token, key, name              - (the flag of the header asks for REPLACE_KEY)
 *   REPLACE_KEY  new salt, hash of its key     -
 *   AS_USER      a request; its key is the token
 * </pre>
 *
 * <p>The leader <em>conceals</em> each command before it enters the log: it replaces tokens and keys by their hashes. The state contains
 * only hashes, too. A hash from a backup gives no access, because the leader would hash it again.
 *
 * <p>A gateway checks certificates and imported passwords itself. To act for their users, it uses <em>gateway tokens</em>. Each node derives
 * them from a random key in its memory, which only its peers learn. They need no login and do not expire. A gateway rejects such a token
 * from any client, and the store rejects it from a client whose certificate names a user.
 *
 * <p>Before {@link KvRequestLayout#CONCEALED_SINCE}, nothing is concealed, and gateway tokens come from a secret in the state.
 *
 * <p>Threading: stateless.
 */
public final class KvLogins {
    /** Length of a token in bytes. */
    public static final int TOKEN_LENGTH = 16;
    /** Token that gives a query all rights. Only the nodes that run in this process accept it. */
    public static final byte[] OF_THIS_PROCESS = newToken();

    /** Gateway tokens begin with this number, so a node that does not know the secret yet can recognize them. */
    private static final int GATEWAY_MARK = 0x6761_7465;

    private KvLogins() {}

    /** See {@link io.balsa.kv.KvLogin#token}. */
    public static byte[] token(
            final UnaryOperator<byte[]> commands,
            final UnaryOperator<byte[]> queries,
            final String name,
            final String password) {
        return tokenForKey(
                commands, queries, name, (salt, iterations) -> KvPasswordKeys.key(password, salt, iterations));
    }

    /** Logs in with the key that a function derives from the salt and the iterations. */
    public static byte[] tokenForKey(
            final UnaryOperator<byte[]> commands,
            final UnaryOperator<byte[]> queries,
            final String name,
            final BiFunction<byte[], Integer, byte[]> key) {
        final byte[] salt = new byte[KvPasswordKeys.SALT_LENGTH];
        final int iterations = readSalt(queries, name, salt);
        final byte[] token = newToken();
        final byte[] proof = proof(token, key.apply(salt, iterations), name);
        if (KvResultLayout.isThen(KvResponses.checked(commands.apply(request(KvRequestLayout.LOGIN, proof))))) {
            new SecureRandom().nextBytes(salt);
            final byte[] replacement = ByteBuffer.allocate(salt.length + KvPasswordKeys.KEY_LENGTH)
                    .put(salt)
                    .put(KvPasswordKeys.hash(key.apply(salt, iterations)))
                    .array();
            // If the store rejects this, it asks again at the next login.
            final byte[] unused = commands.apply(asUser(token, request(KvRequestLayout.REPLACE_KEY, replacement)));
        }
        return token;
    }

    /** Returns the value of a login, without sending it. It serves as the credentials of an administrator while no write can commit. */
    public static byte[] proof(final UnaryOperator<byte[]> queries, final String name, final String password) {
        final byte[] salt = new byte[KvPasswordKeys.SALT_LENGTH];
        final int iterations = readSalt(queries, name, salt);
        return proof(new byte[TOKEN_LENGTH], KvPasswordKeys.key(password, salt, iterations), name);
    }

    private static byte[] proof(final byte[] token, final byte[] key, final String name) {
        final byte[] nameBytes = name.getBytes(UTF_8);
        return ByteBuffer.allocate(TOKEN_LENGTH + KvPasswordKeys.KEY_LENGTH + nameBytes.length)
                .put(token)
                .put(key)
                .put(nameBytes)
                .array();
    }

    /** Fills {@code salt}, and returns the iterations. */
    private static int readSalt(final UnaryOperator<byte[]> queries, final String name, final byte[] salt) {
        final DirectBuffer response =
                KvResponses.checked(queries.apply(request(KvRequestLayout.SALT, name.getBytes(UTF_8))));
        response.getBytes(KvResultLayout.HEADER_LENGTH, salt);
        return response.getInt(KvResultLayout.HEADER_LENGTH + salt.length, ByteOrder.BIG_ENDIAN);
    }

    /**
     * Returns the data to store for a user's password. If the user already has this password, the data stays the same, so the user's logins
     * continue. Tools that set the same password again and again would otherwise end them.
     */
    public static KvPassword password(final KvRights rights, final String name, final String password) {
        final KvPassword old = passwordOf(rights, name);
        return old != null
                        && old.iterations() > 0
                        && KvPasswordKeys.accepts(
                                old.verifier(), KvPasswordKeys.key(password, old.salt(), old.iterations()))
                ? old
                : KvPassword.of(password);
    }

    /** Wraps a command or query, so that it is executed with the rights of the token's user. */
    public static byte[] asUser(final byte[] token, final byte[] request) {
        final byte[] wrapped = new byte[KvRequestLayout.HEADER_LENGTH + token.length + request.length];
        final UnsafeBuffer buffer = new UnsafeBuffer(wrapped);
        KvRequestLayout.putHeader(buffer, 0, KvRequestLayout.AS_USER, token.length, request.length, 0);
        buffer.putBytes(KvRequestLayout.HEADER_LENGTH, token);
        buffer.putBytes(KvRequestLayout.HEADER_LENGTH + token.length, request);
        return wrapped;
    }

    /**
     * Wraps a query, so that any node in this process executes it with all rights. Never use this for a request of a
     * client.
     */
    public static byte[] asThisProcess(final byte[] query) {
        return asUser(OF_THIS_PROCESS, query);
    }

    /** Returns whether a valid request comes from {@link #asThisProcess}. */
    public static boolean isOfThisProcess(final DirectBuffer request, final int offset) {
        final byte[] token = new byte[TOKEN_LENGTH];
        if (KvRequestLayout.operation(request, offset) == KvRequestLayout.AS_USER) {
            request.getBytes(offset + KvRequestLayout.HEADER_LENGTH, token);
        }
        return Arrays.equals(token, OF_THIS_PROCESS);
    }

    public static byte[] request(final int operation, final byte[] value) {
        return request(operation, 0, value);
    }

    public static byte[] request(final int operation, final long argument, final byte[] value) {
        final byte[] request = new byte[KvRequestLayout.HEADER_LENGTH + value.length];
        final UnsafeBuffer buffer = new UnsafeBuffer(request);
        KvRequestLayout.putHeader(buffer, 0, operation, 0, value.length, argument);
        buffer.putBytes(KvRequestLayout.HEADER_LENGTH, value);
        return request;
    }

    /** Returns a random token, which belongs to no user yet. */
    public static byte[] newToken() {
        final byte[] token = new byte[TOKEN_LENGTH];
        new SecureRandom().nextBytes(token);
        return isOfGateway(token) ? newToken() : token;
    }

    /** Returns the gateway token for secret bytes. */
    public static byte[] gatewayToken(final byte[] source) {
        return ByteBuffer.allocate(TOKEN_LENGTH)
                .putInt(GATEWAY_MARK)
                .put(KvPasswordKeys.hash(source), 0, TOKEN_LENGTH - Integer.BYTES)
                .array();
    }

    /** Returns whether a token has the form of a gateway token. */
    public static boolean isOfGateway(final byte[] token) {
        return ByteBuffer.wrap(token).getInt() == GATEWAY_MARK;
    }

    /** Returns the password of a user, or null if the user has none or does not exist. */
    public static @Nullable KvPassword passwordOf(final KvRights rights, final String userName) {
        final KvRights.User user = rights.users().get(userName);
        return user == null ? null : user.password();
    }
}
