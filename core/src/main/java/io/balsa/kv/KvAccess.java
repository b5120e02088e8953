package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.store.BPlusTree;
import io.balsa.kv.store.RevisionStore;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.ResponseWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a request may be executed, and keeps the users, their rights and their tokens.
 *
 * <p>While the rights are not enabled, this decision costs only one comparison per request.
 *
 * <p>Threading: the state machine's thread.
 */
final class KvAccess {
    private static final UnsafeBuffer RIGHTS = new UnsafeBuffer("rights".getBytes(UTF_8));

    private final RevisionStore store;
    private final KvRequest request;
    private final KvReads reads;
    private final KvTokens tokens;
    private final KvPermits permits;
    private KvRights rights = KvRights.NONE;
    /** The user of the current request; empty if the request needs no user. */
    private String currentUser = "";

    KvAccess(final RevisionStore store, final KvRequest request, final KvReads reads) {
        this.store = store;
        this.request = request;
        this.reads = reads;
        tokens = new KvTokens(store.system());
        permits = new KvPermits(store, request);
    }

    /** Reads the rights from the store. Called after a snapshot was loaded. */
    void reload() {
        final byte[] bytes = storedRights();
        rights = bytes.length == 0 ? KvRights.NONE : KvRights.decode(ByteBuffer.wrap(bytes));
    }

    /**
     * Decides whether the current request may be executed. If the request contains a token, first unwraps the inner request.
     *
     * @param certified the user name from the client's certificate; used if there is no token; may be empty
     * @param version the active command version
     * @return {@link KvStatus#OK}, or the reason for the rejection
     */
    KvStatus admit(final String certified, final int version, final long nowMs, final boolean isQuery) {
        final boolean hasToken = request.operation() == KvRequestLayout.AS_USER;
        if (!hasToken && !rights.isEnabled()) {
            return KvStatus.OK;
        }
        currentUser = "";
        if (!hasToken) {
            return switch (request.operation()) {
                case KvRequestLayout.LOGIN, KvRequestLayout.SALT, KvRequestLayout.ALARMS -> KvStatus.OK;
                default -> admit(certified);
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
        if (!rights.isEnabled() || (isQuery && Arrays.equals(token, KvLogin.OF_THIS_PROCESS))) {
            return KvStatus.OK;
        }
        final @Nullable String user = tokens.userOf(token, nowMs);
        if (user == null) {
            return KvStatus.INVALID_TOKEN;
        }
        return permit(user);
    }

    private KvStatus admit(final String certified) {
        return isUser(certified) ? permit(certified) : KvStatus.USER_REQUIRED;
    }

    private KvStatus permit(final String user) {
        currentUser = user;
        return permits.allows(rights, user) ? KvStatus.OK : KvStatus.PERMISSION_DENIED;
    }

    private boolean isUser(final String name) {
        return !name.isEmpty() && rights.users().containsKey(name);
    }

    /** Returns the user that a token belongs to, or null if the token is not valid. */
    @Nullable
    String userOf(final byte[] token, final long nowMs) {
        return tokens.userOf(token, nowMs);
    }

    /**
     * Checks whether a client may administer the cluster. The client is identified by a token or by its certificate. The client's user
     * needs the role root.
     */
    void checkAdministrator(final String certified, final byte[] token, final long nowMs) {
        if (!rights.isEnabled()) {
            return;
        }
        final String user = token.length == 0 && isUser(certified) ? certified : tokens.userOf(token, nowMs);
        if (user == null) {
            throw new CommandRejectedException(
                    "administration needs a user with the role " + KvRights.ROOT + "; log in, for example with --user");
        }
        if (!rights.isRoot(user)) {
            throw new CommandRejectedException(
                    "administration needs a user with the role " + KvRights.ROOT + ": user=" + user);
        }
    }

    void login(final long nowMs, final ResponseWriter response) {
        final byte[] value = value();
        final int nameOffset = KvLogin.TOKEN_LENGTH + KvPassword.KEY_LENGTH;
        final String name = new String(value, nameOffset, value.length - nameOffset, UTF_8);
        final KvRights.User user = rights.users().get(name);
        final KvPassword password = user == null ? null : user.password();
        final byte[] key = Arrays.copyOfRange(value, KvLogin.TOKEN_LENGTH, nameOffset);
        if (password == null || !password.accepts(key)) {
            reads.answer(response, KvStatus.WRONG_PASSWORD);
            return;
        }
        tokens.add(Arrays.copyOf(value, KvLogin.TOKEN_LENGTH), name, nowMs);
        reads.answer(response, KvStatus.OK);
    }

    /**
     * Answers with the password salt of a user. A salt is also returned for an unknown user, so the response does not reveal which users
     * exist.
     */
    void salt(final ResponseWriter response) {
        final byte[] name = value();
        final KvRights.User user = rights.users().get(new String(name, UTF_8));
        final KvPassword password = user == null ? null : user.password();
        final byte[] salt = password == null
                ? KvPassword.hash(ByteBuffer.allocate(KvPassword.KEY_LENGTH + name.length)
                        .put(KvPassword.hash(storedRights()))
                        .put(name)
                        .array())
                : password.salt();
        final int at = KvResultLayout.HEADER_LENGTH;
        reads.answer(response, KvStatus.OK);
        response.buffer().putBytes(at, salt, 0, KvPassword.SALT_LENGTH);
        response.buffer()
                .putInt(
                        at + KvPassword.SALT_LENGTH,
                        password == null ? KvPassword.DEFAULT_ITERATIONS : password.iterations(),
                        ByteOrder.BIG_ENDIAN);
        response.length(at + KvPassword.SALT_LENGTH + Integer.BYTES);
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
            changed = KvRights.decode(ByteBuffer.wrap(value()));
        } catch (final IllegalArgumentException e) {
            reads.answer(response, KvStatus.MALFORMED);
            return;
        }
        final KvRights old = rights;
        tokens.removeUsers(name -> !Objects.equals(passwordOf(old, name), passwordOf(changed, name)));
        store.system()
                .put(
                        RIGHTS,
                        0,
                        RIGHTS.capacity(),
                        request.buffer(),
                        request.valueOffset(),
                        request.valueLength(),
                        version() + 1);
        rights = changed;
        KvResultWriter.answer(response, KvStatus.OK, version());
    }

    /** Answers with the rights and their version. */
    void describe(final ResponseWriter response) {
        describe(storedRights(), response);
    }

    /**
     * Responds with the rights of the user who sent the current request. While access control is disabled, requests have no user, so the
     * response contains no users or roles.
     */
    void describeOwn(final ResponseWriter response) {
        describe((rights.isEnabled() ? rights.of(currentUser) : KvRights.NONE).encode(), response);
    }

    private void describe(final byte[] bytes, final ResponseWriter response) {
        if (bytes.length > response.capacity() - KvResultLayout.HEADER_LENGTH) {
            throw new CommandRejectedException("the rights do not fit into a response: length=" + bytes.length
                    + "; raise max.response.bytes on all nodes");
        }
        KvResultWriter.answer(response, KvStatus.OK, version());
        response.buffer().putBytes(KvResultLayout.HEADER_LENGTH, bytes);
        response.length(KvResultLayout.HEADER_LENGTH + bytes.length);
    }

    private static @Nullable DirectBuffer passwordOf(final KvRights rights, final String name) {
        final KvRights.User user = rights.users().get(name);
        final KvPassword password = user == null ? null : user.password();
        return password == null ? null : new UnsafeBuffer(password.verifier());
    }

    /** Returns the version of the rights, which counts how often they were changed. */
    private long version() {
        final BPlusTree system = store.system();
        system.seek(RIGHTS, 0, RIGHTS.capacity());
        return system.version();
    }

    private byte[] storedRights() {
        final BPlusTree system = store.system();
        system.seek(RIGHTS, 0, RIGHTS.capacity());
        final byte[] bytes = new byte[system.valueLength()];
        if (bytes.length > 0) {
            system.copyValue(0, new UnsafeBuffer(bytes), 0, bytes.length);
        }
        return bytes;
    }

    private byte[] value() {
        final byte[] value = new byte[request.valueLength()];
        request.buffer().getBytes(request.valueOffset(), value);
        return value;
    }
}
