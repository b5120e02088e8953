package io.balsa.kv.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvPassword;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvDenials;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvPasswordKeys;
import io.balsa.kv.protocol.KvRequest;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResultLayout;
import io.balsa.kv.protocol.KvRightsCodec;
import io.balsa.kv.store.BPlusTree;
import io.balsa.kv.store.RevisionStore;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.Timers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a request may be executed, and keeps the users, their rights and their tokens.
 *
 * <p>While the rights are not enabled, this decision costs only a few comparisons per request.
 *
 * <p>Threading: the state machine's thread.
 */
public final class KvAccess {
    private static final UnsafeBuffer RIGHTS = new UnsafeBuffer("rights".getBytes(UTF_8));
    /** Key in the store's system map. It exists while the strict policy is on. */
    private static final UnsafeBuffer STRICT = new UnsafeBuffer("strict".getBytes(UTF_8));

    /** Key in the store's system map for the secret of the gateway tokens. It exists only until secrets are concealed. */
    private static final UnsafeBuffer SECRET = new UnsafeBuffer("secret".getBytes(UTF_8));
    /**
     * Id of the timer that removes expired tokens. Without it, the clock of an idle cluster would stand still, and reads could use a token
     * forever. If a client chooses this id for a lease, the lease has the timer until it ends.
     */
    private static final long TOKEN_TIMER = Long.MIN_VALUE + 0x746f6b656e73L;

    private final RevisionStore store;
    private final KvRequest request;
    private final KvReads reads;
    private final KvTokens tokens;
    private final KvLoginKeys loginKeys;
    private final GatewayKeys keys;
    private final KvPermits permits;
    private final @Nullable Timers timers;
    private KvCallers callers;
    private boolean isStrict;
    private boolean isConcealing;
    /** Whether the current request has a gateway token. */
    private boolean hasGatewayToken;
    /** The user of the current request; empty if the request needs no user. */
    private String currentUser = "";

    KvAccess(
            final RevisionStore store,
            final KvRequest request,
            final KvReads reads,
            final @Nullable Timers timers,
            final GatewayKeys keys) {
        this.keys = keys;
        this.timers = timers;
        this.store = store;
        this.request = request;
        this.reads = reads;
        tokens = new KvTokens(store.system());
        permits = new KvPermits(store, request);
        loginKeys = new KvLoginKeys(store.system());
        callers = new KvCallers(
                KvRights.NONE, 0, tokens, loginKeys, new GatewayTokens(KvRights.NONE, keys, false, new byte[0]));
    }

    /** Reads the rights from the store. Called after a snapshot was loaded. */
    public void reload(final boolean isConcealed) {
        isConcealing = isConcealed;
        final byte[] bytes = stored(RIGHTS);
        tokens.reload();
        publish(bytes.length == 0 ? KvRights.NONE : KvRightsCodec.decode(ByteBuffer.wrap(bytes)));
        loginKeys.reload(callers.rights());
        isStrict = store.system().seek(STRICT, 0, STRICT.capacity());
    }

    private void publish(final KvRights rights) {
        callers = new KvCallers(
                rights, version(), tokens, loginKeys, new GatewayTokens(rights, keys, isConcealing, stored(SECRET)));
    }

    /** Takes all further commands as {@linkplain KvGuard#conceal concealed}. */
    void expectConcealed() {
        isConcealing = true;
        publish(callers.rights());
    }

    /** Removes the secrets of older command versions from the state, and starts to replace them. */
    void retireSecrets() {
        tokens.retireAll();
        loginKeys.exposeAll(callers.rights());
        removeSecret();
    }

    private void removeSecret() {
        if (store.system().seek(SECRET, 0, SECRET.capacity())) {
            store.system().remove();
        }
    }

    public KvCallers callers() {
        return callers;
    }

    /**
     * Decides whether the current request may be executed. If the request contains a token, first unwraps the inner request.
     *
     * @param certified the user name from the client's certificate; used if there is no token; may be empty
     * @param version the active command version
     * @return {@link KvStatus#OK}, or the reason for the rejection
     */
    public KvStatus admit(final String certified, final int version, final long nowMs, final boolean isQuery) {
        if (request.operation() == KvRequestLayout.REFUSED) {
            return KvDenials.statusOf(request.argument(), version);
        }
        final boolean hasToken = request.operation() == KvRequestLayout.AS_USER;
        hasGatewayToken = false;
        if (!hasToken && !callers.isEnabled()) {
            return KvStatus.OK;
        }
        currentUser = "";
        if (!hasToken) {
            return switch (request.operation()) {
                case KvRequestLayout.LOGIN, KvRequestLayout.SALT, KvRequestLayout.ALARMS -> KvStatus.OK;
                default -> callers.isUser(certified) ? permit(certified, version) : KvStatus.USER_REQUIRED;
            };
        }
        final byte[] token = new byte[request.keyLength()];
        request.buffer().getBytes(request.keyOffset(), token);
        final KvStatus shape = request.wrap(request.buffer(), request.valueOffset(), request.valueLength(), version);
        if (shape != KvStatus.OK) {
            return shape;
        }
        if (request.operation() == KvRequestLayout.AS_USER) {
            return KvStatus.MALFORMED;
        }
        if (!isQuery && version >= KvRequestLayout.STRICT_ACCESS_SINCE) {
            tokens.extend(token, nowMs);
            keepTimer();
        }
        if (!callers.isEnabled() || (isQuery && Arrays.equals(token, KvLogins.OF_THIS_PROCESS))) {
            return KvStatus.OK;
        }
        final byte[] stored = isQuery ? callers.stored(token) : token;
        hasGatewayToken = callers.isOfGateway(stored);
        final @Nullable String user = callers.userOf(certified, stored, nowMs);
        if (user == null) {
            return KvStatus.INVALID_TOKEN;
        }
        // Otherwise a token from an old backup could set a key that never expires, and lock the user out.
        if (request.operation() == KvRequestLayout.REPLACE_KEY && tokens.isRetired(stored)) {
            return KvStatus.PERMISSION_DENIED;
        }
        return permit(user, version);
    }

    private KvStatus permit(final String user, final int version) {
        currentUser = user;
        return permits.allows(callers.rights(), user, isStrict, version) ? KvStatus.OK : KvStatus.PERMISSION_DENIED;
    }

    /** Returns whether the sender of the current request may read all keys. */
    boolean seesEverything() {
        return !callers.isEnabled()
                || currentUser.isEmpty()
                || callers.rights().allows(currentUser, KvRange.all(), false);
    }

    /** Returns the owner for a lease that the current command creates, 0 for none. */
    long owner(final int version) {
        return callers.isEnabled() && version >= KvRequestLayout.STRICT_ACCESS_SINCE
                ? KvPermits.ownerId(currentUser)
                : 0;
    }

    /** Handles an expired timer. Returns false if it is not the timer of the tokens. */
    public boolean tryExpire(final long timerId, final long nowMs) {
        if (timerId != TOKEN_TIMER || store.leases().exists(timerId)) {
            return false;
        }
        tokens.removeExpired(nowMs);
        keepTimer();
        return true;
    }

    private void keepTimer() {
        if (timers != null
                && timers.expiryMs(TOKEN_TIMER) == Timers.NOT_SCHEDULED
                && tokens.nextExpiryMs() != Timers.NOT_SCHEDULED) {
            timers.schedule(TOKEN_TIMER, tokens.nextExpiryMs());
        }
    }

    /**
     * Checks whether a client may administer the cluster. The client is identified by a token, by the proof of a password, or by its
     * certificate. The client's user needs the role root.
     */
    public void checkAdministrator(final String certified, final byte[] token, final long nowMs) {
        if (!callers.isEnabled()) {
            return;
        }
        final String user = callers.userOfCredentials(certified, token, nowMs);
        if (user == null) {
            throw new CommandRejectedException(
                    "administration needs a user with the role " + KvRights.ROOT + "; log in, for example with --user");
        }
        if (!callers.rights().isRoot(user)) {
            throw new CommandRejectedException(
                    "administration needs a user with the role " + KvRights.ROOT + ": user=" + user);
        }
    }

    void login(final CommittedCommand command, final ResponseWriter response) {
        final boolean isFromGateway =
                isConcealing ? hasGatewayToken : command.user().isEmpty();
        final String name = callers.provenUser(isFromGateway, value(), isConcealing, command.timeMs());
        if (name == null) {
            reads.answer(response, KvStatus.WRONG_PASSWORD);
            return;
        }
        tokens.add(Arrays.copyOf(value(), KvLogins.TOKEN_LENGTH), name, command.timeMs());
        if (command.version() >= KvRequestLayout.STRICT_ACCESS_SINCE) {
            keepTimer();
        }
        KvResultLayout.putHeader(
                response.buffer(), KvStatus.OK, callers.isEnabled() && loginKeys.isExposed(name), 0, store.revision());
        response.length(KvResultLayout.HEADER_LENGTH);
    }

    void replaceKey(final CommittedCommand command, final ResponseWriter response) {
        if (callers.isEnabled()) {
            loginKeys.replace(currentUser, value(), command.timeMs());
        }
        reads.answer(response, KvStatus.OK);
    }

    void setSecret(final ResponseWriter response) {
        if (!isConcealing && (request.argument() == 1 || !callers.isEnabled() || stored(SECRET).length == 0)) {
            store.system()
                    .put(
                            SECRET,
                            0,
                            SECRET.capacity(),
                            request.buffer(),
                            request.valueOffset(),
                            request.valueLength(),
                            1);
            publish(callers.rights());
        }
        reads.answer(response, KvStatus.OK);
    }

    /** Turns the strict policy on or off. It is stored apart from the rights, because clients that do not know it replace all rights. */
    void setStrict(final ResponseWriter response) {
        isStrict = request.argument() == 1;
        if (isStrict) {
            store.system().put(STRICT, 0, STRICT.capacity(), STRICT, 0, 0, 1);
        } else if (store.system().seek(STRICT, 0, STRICT.capacity())) {
            store.system().remove();
        }
        reads.answer(response, KvStatus.OK);
    }

    /**
     * Answers with the password salt of a user. A salt is also returned for an unknown user, so the response does not reveal which users
     * exist.
     */
    void salt(final ResponseWriter response) {
        final byte[] name = value();
        final KvPassword password = KvLogins.passwordOf(callers.rights(), new String(name, UTF_8));
        final byte[] salt = password == null
                ? KvPasswordKeys.hash(ByteBuffer.allocate(KvPasswordKeys.KEY_LENGTH + name.length)
                        .put(KvPasswordKeys.hash(stored(RIGHTS)))
                        .put(name)
                        .array())
                : loginKeys.saltOf(new String(name, UTF_8), password);
        final int at = KvResultLayout.HEADER_LENGTH;
        reads.answer(response, KvStatus.OK);
        response.buffer().putBytes(at, salt, 0, KvPasswordKeys.SALT_LENGTH);
        response.buffer()
                .putInt(
                        at + KvPasswordKeys.SALT_LENGTH,
                        password == null
                                ? callers.plausibleIterations(salt[KvPasswordKeys.SALT_LENGTH])
                                : password.iterations(),
                        ByteOrder.BIG_ENDIAN);
        response.length(at + KvPasswordKeys.SALT_LENGTH + Integer.BYTES);
    }

    /**
     * Replaces the rights if the request's argument equals the current version of the rights. Users whose password has changed must
     * log in again.
     */
    void change(final ResponseWriter response) {
        if (request.argument() != version()) {
            KvResultWriter.answer(response, KvStatus.MISMATCH, version());
            return;
        }
        final KvRights changed;
        try {
            changed = KvRightsCodec.decode(ByteBuffer.wrap(value()));
        } catch (final IllegalArgumentException e) {
            reads.answer(response, KvStatus.MALFORMED);
            return;
        }
        final KvRights old = callers.rights();
        final Predicate<String> hasOtherPassword =
                name -> !Objects.equals(passwordOf(old, name), passwordOf(changed, name));
        tokens.removeUsers(hasOtherPassword);
        old.users().keySet().stream().filter(hasOtherPassword).forEach(loginKeys::forget);
        store.system()
                .put(
                        RIGHTS,
                        0,
                        RIGHTS.capacity(),
                        request.buffer(),
                        request.valueOffset(),
                        request.valueLength(),
                        version() + 1);
        // While the rights are not enabled, any client can set or back up the secret.
        if (!changed.isEnabled()) {
            removeSecret();
        }
        publish(changed);
        KvResultWriter.answer(response, KvStatus.OK, version());
    }

    /** Answers with the rights and their version. The flag of the header says whether the policy is strict. */
    void describe(final ResponseWriter response) {
        describe(stored(RIGHTS), response);
    }

    /**
     * Responds with the rights of the user who sent the current request. While access control is disabled, requests have no user, so the
     * response contains no users or roles.
     */
    void describeOwn(final ResponseWriter response) {
        final KvRights own = callers.isEnabled() ? ownRights(callers.rights(), currentUser) : KvRights.NONE;
        describe(KvRightsCodec.encode(own), response);
    }

    private void describe(final byte[] bytes, final ResponseWriter response) {
        if (bytes.length > response.capacity() - KvResultLayout.HEADER_LENGTH) {
            throw new CommandRejectedException("the rights do not fit into a response: length=" + bytes.length
                    + "; raise max.response.bytes on all nodes");
        }
        KvResultLayout.putHeader(response.buffer(), KvStatus.OK, isStrict, 0, version());
        response.buffer().putBytes(KvResultLayout.HEADER_LENGTH, bytes);
        response.length(KvResultLayout.HEADER_LENGTH + bytes.length);
    }

    private static @Nullable DirectBuffer passwordOf(final KvRights rights, final String name) {
        final KvPassword password = KvLogins.passwordOf(rights, name);
        return password == null ? null : new UnsafeBuffer(password.verifier());
    }

    /** Returns the version of the rights, which counts how often they were changed. */
    private long version() {
        final BPlusTree system = store.system();
        system.seek(RIGHTS, 0, RIGHTS.capacity());
        return system.version();
    }

    private byte[] stored(final UnsafeBuffer name) {
        final BPlusTree system = store.system();
        system.seek(name, 0, name.capacity());
        final byte[] bytes = new byte[system.valueLength()];
        if (bytes.length > 0) {
            system.copyValue(0, new UnsafeBuffer(bytes), 0, bytes.length);
        }
        return bytes;
    }

    private byte[] value() {
        return KvTokens.bytes(request.buffer(), request.valueOffset(), request.valueLength());
    }

    /** Returns a copy that contains only the given user and that user's roles. The password is omitted. */
    private static KvRights ownRights(final KvRights rights, final String userName) {
        final KvRights.User user = rights.users().get(userName);
        if (user == null) {
            return KvRights.NONE;
        }
        final Map<String, List<KvRights.Permission>> own = new TreeMap<>(rights.roles());
        own.keySet().retainAll(user.roles());
        return new KvRights(rights.isEnabled(), Map.of(userName, new KvRights.User(null, user.roles())), own);
    }
}
