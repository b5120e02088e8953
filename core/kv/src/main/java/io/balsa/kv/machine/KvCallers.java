package io.balsa.kv.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.access.Login;
import io.balsa.kv.KvPassword;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvDenials;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvPasswordKeys;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.statemachine.StateGuard.Denial;
import java.util.Arrays;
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
    private static final int NAME_OFFSET = KvLogins.TOKEN_LENGTH + KvPasswordKeys.KEY_LENGTH;

    private final KvRights rights;
    private final long version;
    private final KvTokens tokens;
    private final int[] iterations;

    private final KvLoginKeys loginKeys;
    private final GatewayTokens gateways;

    KvCallers(
            final KvRights rights,
            final long version,
            final KvTokens tokens,
            final KvLoginKeys loginKeys,
            final GatewayTokens gateways) {
        this.loginKeys = loginKeys;
        this.gateways = gateways;
        this.rights = rights;
        this.version = version;
        this.tokens = tokens;
        iterations = rights.users().values().stream()
                .map(KvRights.User::password)
                .filter(Objects::nonNull)
                .mapToInt(KvPassword::iterations)
                .distinct()
                .toArray();
    }

    /** Returns whether secrets stay out of the log and the state, see {@link KvLogins}. */
    public boolean isConcealing() {
        return gateways.isConcealing();
    }

    /** Returns this node's gateway token for a user, see {@link KvLogins}, or null if there is none. */
    public byte @Nullable [] gatewayToken(final String user) {
        return gateways.tokenOf(user);
    }

    /** Returns whether tokens from the time before secrets were concealed can still be valid. */
    public boolean hasOldTokens() {
        return !isConcealing() || tokens.hasRetired();
    }

    /** Returns whether a token belongs to a user. */
    public boolean knows(final byte[] token) {
        return userOf(token) != null;
    }

    /** For a valid token from the time before secrets were concealed, returns its user's gateway token for the time after. Otherwise null. */
    public byte @Nullable [] successorOf(final byte[] token) {
        final boolean isOld = !isConcealing() || (tokens.hasRetired() && tokens.isRetired(stored(token)));
        final String user = isOld ? userOf(token) : null;
        return user == null ? null : gateways.ownTokenOf(user);
    }

    /** Returns the form that the token of a client has in the log and in the state. */
    byte[] stored(final byte[] token) {
        if (!isConcealing()) {
            return token;
        }
        final byte[] alias = gateways.aliasOf(token);
        return alias == null ? KvTokens.hash(token) : alias;
    }

    /** Returns whether a stored token stands for a gateway token. */
    boolean isOfGateway(final byte[] stored) {
        return gateways.userOf(stored) != null;
    }

    /** Returns the gateway token of some user with the role root, or null. Never use it for a request of a client. */
    public byte @Nullable [] rootToken() {
        return rights.users().keySet().stream()
                .filter(rights::isRoot)
                .findFirst()
                .map(gateways::tokenOf)
                .orElse(null);
    }

    /** Returns the user of a {@link #stored} token, or null if it is not valid. A client whose certificate names a user is not a gateway. */
    @Nullable
    String userOf(final String certified, final byte[] stored, final long nowMs) {
        final String user = tokens.userOf(stored, nowMs);
        return user == null && certified.isEmpty() ? gateways.userOf(stored) : user;
    }

    /** Returns the user of a client's token, of a {@link KvLogins#proof}, or without either of its certificate; null if there is none. */
    @Nullable
    String userOfCredentials(final String certified, final byte[] credentials, final long nowMs) {
        if (credentials.length == 0 && isUser(certified)) {
            return certified;
        }
        return credentials.length > NAME_OFFSET
                ? provenUser(false, credentials, false, nowMs)
                : userOf(certified, stored(credentials), nowMs);
    }

    /** Returns what the users say about a client, see {@link #userOfCredentials}. */
    public Login loginOf(final String certified, final byte[] credentials, final long nowMs) {
        if (!isEnabled()) {
            return Login.NO_USERS;
        }
        final String user = userOfCredentials(certified, credentials, nowMs);
        return user == null
                ? new Login(Login.Kind.OTHER, "")
                : new Login(rights.isRoot(user) ? Login.Kind.ROOT : Login.Kind.OTHER, user);
    }

    /** Returns the credentials with which a gateway acts as a member, even over a plain connection. Never give them to a client. */
    public byte[] memberToken() {
        return gateways.memberToken();
    }

    /** Returns the user of a token that is still stored, or null. */
    private @Nullable String userOf(final byte @Nullable [] token) {
        return token == null ? null : userOf("", stored(token), Long.MIN_VALUE);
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
        final byte[] stored = stored(token);
        return tokens.userOf(stored, Long.MIN_VALUE) != null
                && tokens.userOf(stored, timeMs + KvTokens.LIFETIME_MS) == null;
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
                : KvTokens.bytes(denial.response(), 0, denial.response().capacity());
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
                userOf(
                                        certified,
                                        stored(KvTokens.bytes(
                                                command, body, Math.min(bodyLength, KvLogins.TOKEN_LENGTH))),
                                        Long.MIN_VALUE)
                                != null
                        ? KvStatus.OK
                        : KvStatus.INVALID_TOKEN;
            case KvRequestLayout.LOGIN ->
                isProven(!isConcealing() && certified.isEmpty(), command, body, bodyLength)
                        ? KvStatus.OK
                        : KvStatus.WRONG_PASSWORD;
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

    /** Returns the command that a gateway sends for a login. If the gateway has checked an imported password, it adds its token. */
    public byte[] vouched(final String user, final byte[] login) {
        final KvPassword password = passwordOf(user);
        final byte[] token = gatewayToken(user);
        final int body = KvRequestLayout.HEADER_LENGTH;
        return token != null
                        && password != null
                        && password.iterations() < 0
                        && isProven(true, new UnsafeBuffer(login), body, login.length - body)
                ? KvLogins.asUser(token, login)
                : login;
    }

    private boolean isProven(
            final boolean isFromGateway, final DirectBuffer login, final int offset, final int length) {
        return length > NAME_OFFSET
                && provenUser(isFromGateway, KvTokens.bytes(login, offset, length), false, Long.MIN_VALUE) != null;
    }

    /** Returns the user whose password the value of a login proves, or null; see {@link KvLogins}. */
    @Nullable
    String provenUser(final boolean isFromGateway, final byte[] login, final boolean isConcealed, final long nowMs) {
        final String name = new String(login, NAME_OFFSET, login.length - NAME_OFFSET, UTF_8);
        final KvPassword password = passwordOf(name);
        final byte[] key = Arrays.copyOfRange(login, KvLogins.TOKEN_LENGTH, NAME_OFFSET);
        // Only a gateway checks an imported password. Its key proves nothing, because a backup reveals it.
        return password != null
                        && (password.iterations() >= 0 || isFromGateway)
                        && loginKeys.accepts(name, password, isConcealed ? key : KvPasswordKeys.hash(key), nowMs)
                ? name
                : null;
    }
}
