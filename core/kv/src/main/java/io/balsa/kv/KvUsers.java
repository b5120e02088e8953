package io.balsa.kv;

import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.kv.protocol.KvResultLayout;
import io.balsa.kv.protocol.KvRightsCodec;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the users and roles of the store. As soon as the rights are enabled, only users with the role {@link KvRights#ROOT} may
 * read or change them. Before that, a cluster with {@code tls.mode=REQUIRED} accepts changes only from the users in {@code admin.users}.
 *
 * <p>The encoded rights must fit into a command and into a response, see {@code max.command.bytes} and {@code max.response.bytes}.
 *
 * <p>Threading: any thread.
 */
public final class KvUsers {
    private final UnaryOperator<byte[]> commands;
    private final UnaryOperator<byte[]> queries;

    /** The rights, and how often they were changed. */
    public record Version(KvRights rights, long number) {}

    /**
     * Creates an object that sends its requests through the given functions.
     *
     * @param commands executes a command and returns its response
     * @param queries executes a linearizable query and returns its response
     */
    public KvUsers(final UnaryOperator<byte[]> commands, final UnaryOperator<byte[]> queries) {
        this.commands = commands;
        this.queries = queries;
    }

    /** Returns the current rights. */
    public Version read() {
        return read(KvRequestLayout.RIGHTS);
    }

    /** Returns only this client's user and that user's roles, without the password. Every user may call this. */
    public KvRights readOwn() {
        return read(KvRequestLayout.OWN_RIGHTS).rights();
    }

    private Version read(final int operation) {
        final byte[] response = queries.apply(KvLogins.request(operation, new byte[0]));
        final DirectBuffer buffer = KvResponses.checked(response);
        final int length = response.length - KvResultLayout.HEADER_LENGTH;
        final KvRights rights = length == 0
                ? KvRights.NONE
                : KvRightsCodec.decode(ByteBuffer.wrap(response, KvResultLayout.HEADER_LENGTH, length));
        return new Version(rights, KvResultLayout.revision(buffer));
    }

    /**
     * Changes the rights. If another client changes them at the same time, this method reads them again and repeats the change.
     *
     * @param change computes the new rights from the current rights; it may throw an exception to cancel the change
     * @return the total number of changes of the rights so far
     * @throws KvException with {@link KvStatus#PERMISSION_DENIED} if the new rights are enabled, but no user has both the role
     *     {@link KvRights#ROOT} and a password. No client could then change the rights again
     */
    public long change(final UnaryOperator<KvRights> change) {
        return replace(old -> checked(old, change.apply(old), false));
    }

    private long replace(final UnaryOperator<KvRights> change) {
        while (true) {
            final Version current = read();
            final byte[] rights = KvRightsCodec.encode(change.apply(current.rights()));
            final byte[] command = KvLogins.request(KvRequestLayout.CHANGE_RIGHTS, current.number(), rights);
            try {
                return KvResponses.administered(commands.apply(command));
            } catch (final KvException e) {
                if (e.status() != KvStatus.MISMATCH) {
                    throw e;
                }
            }
        }
    }

    /**
     * Checks that a root user with a password remains. A check on the client side is enough, because the store rejects a change that is
     * based on outdated rights. For example, if two clients each delete one of the last two root users, the store rejects the second
     * change.
     *
     * @param hasCertificates whether the root user needs no password. It needs none either if the cluster already works without one
     */
    private static KvRights checked(final KvRights old, final KvRights rights, final boolean hasCertificates) {
        final boolean needsPassword = !hasCertificates && (!old.isEnabled() || hasRoot(old, true));
        if (rights.isEnabled() && !hasRoot(rights, needsPassword)) {
            throw new KvException(
                    KvStatus.PERMISSION_DENIED,
                    "this would leave no user who can change the rights, so nothing"
                            + " was changed; first create a user with the role " + KvRights.ROOT + " and a password");
        }
        return rights;
    }

    private static boolean hasRoot(final KvRights rights, final boolean needsPassword) {
        return rights.users().entrySet().stream()
                .anyMatch(user -> rights.isRoot(user.getKey())
                        && (!needsPassword || user.getValue().password() != null));
    }

    /**
     * Creates a user, or changes its password and its roles.
     *
     * @throws IllegalArgumentException if the password is empty, because anyone could then log in as this user
     */
    public void putUser(final String name, final String password, final String... roles) {
        checkPassword(name, password);
        change(rights ->
                rights.withUser(name, new KvRights.User(KvLogins.password(rights, name, password), List.of(roles))));
    }

    /**
     * Sets the password of a user. The user's roles do not change. If the user does not exist, creates it without roles.
     *
     * @param password the new password; null if the user must use a client certificate instead of a password
     */
    public void setPassword(final String name, final @Nullable String password) {
        checkPassword(name, password);
        change(rights -> {
            final KvPassword hashed = password == null ? null : KvLogins.password(rights, name, password);
            final KvRights.User old = rights.users().get(name);
            return rights.withUser(name, new KvRights.User(hashed, old == null ? List.of() : old.roles()));
        });
    }

    private static void checkPassword(final String name, final @Nullable String password) {
        if (password != null && password.isEmpty()) {
            throw new IllegalArgumentException("the password is empty: user=" + name + "; nothing was changed");
        }
    }

    /** Deletes a user. Its tokens become invalid. */
    public void deleteUser(final String name) {
        change(rights -> rights.withUser(name, null));
    }

    /** Creates a role, or changes its permissions. */
    public void putRole(final String name, final KvRights.Permission... permissions) {
        change(rights -> rights.withRole(name, List.of(permissions)));
    }

    /** Deletes a role, and removes it from all users that have it. */
    public void deleteRole(final String name) {
        change(rights -> rights.withRole(name, null));
    }

    /**
     * Enables the rights. From now on, each request must come from a known user.
     *
     * @throws KvException if no user has the role {@link KvRights#ROOT} and a password
     */
    public void enable() {
        change(rights -> {
            trySetSecret(true);
            return rights.enabled(true);
        });
    }

    /**
     * Makes a change that enables the rights. A secret that is in use stays, because the caller's own token may depend on it.
     *
     * @param hasCertificates whether the gateway checks the certificates of its clients
     * @hidden only gateways use it
     */
    public void enable(final UnaryOperator<KvRights> change, final boolean hasCertificates) {
        replace(old -> checked(old, change.apply(old), trySetSecret(false) && hasCertificates));
    }

    /** Only command version 6 needs the secret. Returns false while some nodes run a release without gateway tokens. */
    private boolean trySetSecret(final boolean replaces) {
        try {
            KvResponses.administered(commands.apply(
                    KvLogins.request(KvRequestLayout.SET_SECRET, replaces ? 1 : 0, KvLogins.newToken())));
            return true;
        } catch (final KvException e) {
            if (e.status() != KvStatus.UNSUPPORTED) {
                throw e;
            }
            return false;
        }
    }

    /**
     * Turns the strict policy on or off. It takes effect while the rights are enabled. Under this policy, only the role {@link KvRights#ROOT}
     * may list the leases. Other users may renew only leases whose keys they may write. A lease without keys
     * belongs to the user who has created it.
     *
     * @throws KvException with {@link KvStatus#UNSUPPORTED} while some nodes run a release without this policy
     */
    public void setStrict(final boolean isStrict) {
        KvResponses.administered(
                commands.apply(KvLogins.request(KvRequestLayout.SET_STRICT, isStrict ? 1 : 0, new byte[0])));
    }

    /** Returns whether the strict policy is on, see {@link #setStrict}. */
    public boolean isStrict() {
        return KvResultLayout.isThen(
                KvResponses.checked(queries.apply(KvLogins.request(KvRequestLayout.RIGHTS, new byte[0]))));
    }

    /** Disables the rights. From now on, every client may do everything. */
    public void disable() {
        change(rights -> rights.enabled(false));
    }
}
