package io.balsa.kv.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvPassword;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvDenials;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvPasswordKeys;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.statemachine.StateGuard.Denial;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The users that a node knows at one version of the rights, and their logins. This class is internal. It answers the questions of a
 * gateway without a request, for example before each change that a watch delivers.
 *
 * <p>Threading: any thread. The rights are fixed, and the logins are those of the moment.
 */
public final class KvCallers {
    private final KvRights rights;
    private final long version;
    private final KvTokens tokens;
    private final int[] iterations;

    private final Map<String, byte[]> gatewayTokens = new HashMap<>();
    private final Map<ByteBuffer, String> gatewayUsers = new HashMap<>();

    /** @param secret the source of the gateway tokens; empty for none */
    KvCallers(final KvRights rights, final long version, final KvTokens tokens, final byte[] secret) {
        this.rights = rights;
        this.version = version;
        this.tokens = tokens;
        iterations = rights.users().values().stream()
                .map(KvRights.User::password)
                .filter(Objects::nonNull)
                .mapToInt(KvPassword::iterations)
                .distinct()
                .toArray();
        if (secret.length > 0) {
            rights.users().forEach((name, user) -> addGatewayToken(secret, name, user.password()));
        }
    }

    /** The token depends on the password, so that a new password ends it like any other token. */
    private void addGatewayToken(final byte[] secret, final String name, final @Nullable KvPassword password) {
        final byte[] verifier = password == null ? new byte[0] : password.verifier();
        final ByteBuffer source = ByteBuffer.allocate(secret.length + KvPasswordKeys.KEY_LENGTH + verifier.length)
                .put(secret)
                .put(KvPasswordKeys.hash(name.getBytes(UTF_8)))
                .put(verifier);
        final byte[] token = KvLogins.gatewayToken(source.array());
        gatewayTokens.put(name, token);
        gatewayUsers.put(ByteBuffer.wrap(token), name);
    }

    /** Returns the gateway token of a user, see {@link KvLogins}. Returns null if the user is unknown, or the store has no secret. */
    public byte @Nullable [] gatewayToken(final String user) {
        return gatewayTokens.get(user);
    }

    /** Returns the gateway token of some user with the role root, or null. Never use it for a request of a client. */
    public byte @Nullable [] rootToken() {
        return rights.users().keySet().stream()
                .filter(rights::isRoot)
                .findFirst()
                .map(gatewayTokens::get)
                .orElse(null);
    }

    /** Returns the user that a token belongs to, or null if the token is not valid. */
    @Nullable
    String userOf(final byte[] token, final long nowMs) {
        final String user = tokens.userOf(token, nowMs);
        return user == null ? gatewayUsers.get(ByteBuffer.wrap(token)) : user;
    }

    /** Like {@link #userOf(byte[], long)}. A client whose certificate names a user is not a gateway. */
    @Nullable
    String userOf(final String certified, final byte[] token, final long nowMs) {
        return certified.isEmpty() ? userOf(token, nowMs) : tokens.userOf(token, nowMs);
    }

    /** Returns the user of a token that is still stored, or null. */
    private @Nullable String userOf(final byte @Nullable [] token) {
        return token == null ? null : userOf(token, Long.MIN_VALUE);
    }

    /** Returns the callers of a store. They are at least as new as the state that any answered query has seen. */
    public static KvCallers of(final KvStateMachine store) {
        return store.callers();
    }

    /** Returns whether clients must log in. */
    public boolean isEnabled() {
        return rights.isEnabled();
    }

    /** Returns how often the rights were changed. */
    public long version() {
        return version;
    }

    /** Returns the stored password of a user, or null. */
    public @Nullable KvPassword passwordOf(final String user) {
        return KvLogins.passwordOf(rights, user);
    }

    KvRights rights() {
        return rights;
    }

    /** Returns whether a token belongs to a user, and was last extended before a time, in milliseconds since 1970. */
    public boolean isUnusedSince(final byte[] token, final long timeMs) {
        return knows(token) && userOf(token, timeMs + KvTokens.LIFETIME_MS) == null;
    }

    private boolean knows(final byte[] token) {
        return userOf(token) != null;
    }

    /**
     * Returns whether a client may read a range.
     *
     * @param token null if the client has none
     */
    public boolean mayRead(final byte @Nullable [] token, final KvRange range) {
        if (!isEnabled()) {
            return true;
        }
        final String user = userOf(token);
        return user != null && rights.allows(user, range, false);
    }

    /** Returns whether a client may do everything. {@code token} is null if the client has none. */
    public boolean isRoot(final byte @Nullable [] token) {
        final String user = userOf(token);
        return !isEnabled() || (user != null && rights.isRoot(user));
    }

    /** Returns the response to a command of a client without a certificate if that client is unknown, and otherwise null. */
    public byte @Nullable [] refusalOf(final byte[] command) {
        final Denial denial = KvDenials.of(identify("", new UnsafeBuffer(command), 0, command.length));
        return denial == null
                ? null
                : bytes(denial.response(), 0, denial.response().capacity());
    }

    /**
     * Returns why the sender of a command is unknown, or {@link KvStatus#OK}. This grants nothing: {@code KvAccess} decides when the command
     * is applied.
     *
     * @param certified the user name from the client's certificate; may be empty
     * @param command any bytes
     */
    KvStatus identify(final String certified, final DirectBuffer command, final int offset, final int length) {
        if (!isEnabled()) {
            return KvStatus.OK;
        }
        final int body = offset + KvRequestLayout.HEADER_LENGTH;
        final int bodyLength = length - KvRequestLayout.HEADER_LENGTH;
        return switch (bodyLength < 0 ? 0 : KvRequestLayout.operation(command, offset)) {
            case KvRequestLayout.AS_USER ->
                userOf(certified, bytes(command, body, Math.min(bodyLength, KvLogins.TOKEN_LENGTH)), Long.MIN_VALUE)
                                != null
                        ? KvStatus.OK
                        : KvStatus.INVALID_TOKEN;
            case KvRequestLayout.LOGIN ->
                provenUser(certified, command, body, bodyLength) != null ? KvStatus.OK : KvStatus.WRONG_PASSWORD;
            default -> isUser(certified) ? KvStatus.OK : KvStatus.USER_REQUIRED;
        };
    }

    /** Returns the iterations to report for an unknown user. A fixed number would reveal the users that were imported from etcd. */
    int plausibleIterations(final byte random) {
        return iterations.length == 0
                ? KvPasswordKeys.DEFAULT_ITERATIONS
                : iterations[Math.floorMod(random, iterations.length)];
    }

    boolean isUser(final String name) {
        return !name.isEmpty() && rights.users().containsKey(name);
    }

    /** Returns the user whose password the value of a login proves, or null; see {@link KvLogins}. */
    @Nullable
    String provenUser(final String certified, final DirectBuffer login, final int offset, final int length) {
        final int nameOffset = KvLogins.TOKEN_LENGTH + KvPasswordKeys.KEY_LENGTH;
        if (length <= nameOffset) {
            return null;
        }
        final String name = new String(bytes(login, offset + nameOffset, length - nameOffset), UTF_8);
        final KvPassword password = passwordOf(name);
        final byte[] key = bytes(login, offset + KvLogins.TOKEN_LENGTH, KvPasswordKeys.KEY_LENGTH);
        // Only a gateway checks an imported password. Its key proves less, because a backup reveals it.
        return password != null
                        && (password.iterations() >= 0 || certified.isEmpty())
                        && KvPasswordKeys.accepts(password, key)
                ? name
                : null;
    }

    static byte[] bytes(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }
}
