package io.balsa.kv;

import io.balsa.kv.protocol.KvCoverage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The rights to read and write keys. A user has roles, and a role has permissions for ranges of keys. Users with the role {@link #ROOT} may do
 * everything.
 *
 * <p>Immutable. The maps are sorted by name.
 *
 * @param isEnabled whether each request must identify a user. If false, as in a new store, every client may do everything
 * @param users the users, by name
 * @param roles permissions of each role, by its name
 */
public record KvRights(boolean isEnabled, Map<String, User> users, Map<String, List<Permission>> roles) {
    /** Name of the role that may do everything. This role needs no explicit permissions. */
    public static final String ROOT = "root";
    /** The rights of a new store: not enabled, with no users and no roles. */
    public static final KvRights NONE = new KvRights(false, Map.of(), Map.of());

    /**
     * A user.
     *
     * @param password data that is used to verify the password; null if the user cannot log in with a password
     * @param roles names of the roles
     */
    public record User(@Nullable KvPassword password, List<String> roles) {
        /** Sorts the roles. */
        public User {
            roles = List.copyOf(new TreeSet<>(roles));
        }
    }

    /** A permission to read or write the keys of a range. */
    public record Permission(KvRange range, boolean canRead, boolean canWrite) {}

    /** Sorts the maps. */
    public KvRights {
        users = new TreeMap<>(users);
        roles = new TreeMap<>(roles);
    }

    /** Returns these rights with a new or changed user. If {@code user} is null, deletes the user. */
    public KvRights withUser(final String name, final @Nullable User user) {
        final Map<String, User> changed = new TreeMap<>(users);
        if (user == null) {
            changed.remove(name);
        } else {
            changed.put(name, user);
        }
        return new KvRights(isEnabled, changed, roles);
    }

    /**
     * Returns these rights with a new or changed role. If the permissions are null, deletes the role, and also removes it from all users
     * that have it.
     */
    public KvRights withRole(final String name, final @Nullable List<Permission> permissions) {
        final Map<String, List<Permission>> changed = new TreeMap<>(roles);
        if (permissions != null) {
            changed.put(name, List.copyOf(permissions));
            return new KvRights(isEnabled, users, changed);
        }
        changed.remove(name);
        final Map<String, User> fewer = new TreeMap<>();
        users.forEach((userName, user) -> {
            final List<String> rest =
                    user.roles().stream().filter(role -> !role.equals(name)).toList();
            fewer.put(userName, new User(user.password(), rest));
        });
        return new KvRights(isEnabled, fewer, changed);
    }

    /** Returns a copy of these rights that is enabled or disabled. */
    public KvRights enabled(final boolean enable) {
        return new KvRights(enable, users, roles);
    }

    /** Returns whether a user may do everything. */
    public boolean isRoot(final String userName) {
        final User user = users.get(userName);
        return user != null && user.roles().contains(ROOT);
    }

    /**
     * Returns whether a user may read or write all keys of a range. The range may be covered by several permissions together.
     *
     * @param isWrite true to check the right to write, false to check the right to read
     */
    public boolean allows(final String userName, final KvRange range, final boolean isWrite) {
        return isRoot(userName) || KvCoverage.covers(allowedRanges(userName, isWrite), range);
    }

    /**
     * Returns the ranges that the permissions of a user's roles name. An unknown user has none.
     *
     * @hidden only the store uses it
     */
    public List<KvRange> allowedRanges(final String userName, final boolean isWrite) {
        final User user = users().get(userName);
        if (user == null) {
            return List.of();
        }
        final List<KvRange> allowed = new ArrayList<>();
        for (final String role : user.roles()) {
            for (final Permission permission : roles().getOrDefault(role, List.of())) {
                if (isWrite ? permission.canWrite() : permission.canRead()) {
                    allowed.add(permission.range());
                }
            }
        }
        return List.copyOf(allowed);
    }
}
