package io.balsa.etcd;

import io.balsa.etcd.AuthMessages.Permission;
import io.balsa.etcd.AuthMessages.PermissionType;
import io.balsa.kv.KvPassword;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRights;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes of users and roles that etcd offers, with the same checks as in etcd.
 *
 * <p>Threading: stateless. Errors: the methods throw an exception with the gRPC status for the client.
 */
final class RightsChanges {
    private static final Comparator<KvRights.Permission> BY_RANGE = Comparator.comparing(
                    (KvRights.Permission permission) -> permission.range().from(), Arrays::compareUnsigned)
            .thenComparing(permission -> end(permission.range()), Arrays::compareUnsigned);

    private RightsChanges() {}

    static KvRights enable(final KvRights rights) {
        if (!rights.users().containsKey(KvRights.ROOT)) {
            throw EtcdError.ROOT_USER_NOT_EXIST.exception();
        }
        if (!rights.isRoot(KvRights.ROOT)) {
            throw EtcdError.ROOT_ROLE_NOT_EXIST.exception();
        }
        return rights.enabled(true);
    }

    static KvRights.User user(final KvRights rights, final String name) {
        final KvRights.User user = rights.users().get(name);
        if (user == null) {
            throw EtcdError.USER_NOT_FOUND.exception();
        }
        return user;
    }

    static List<KvRights.Permission> role(final KvRights rights, final String name) {
        final List<KvRights.Permission> role = rights.roles().get(name);
        if (role == null) {
            throw EtcdError.ROLE_NOT_FOUND.exception();
        }
        return role;
    }

    static KvRights addUser(final KvRights rights, final String name, final @Nullable KvPassword password) {
        if (name.isEmpty()) {
            throw EtcdError.USER_EMPTY.exception();
        }
        if (rights.users().containsKey(name)) {
            throw EtcdError.USER_EXISTS.exception();
        }
        return rights.withUser(name, new KvRights.User(password, List.of()));
    }

    static KvRights deleteUser(final KvRights rights, final String name) {
        checkKeepsRoot(rights, name);
        user(rights, name);
        return rights.withUser(name, null);
    }

    static KvRights grantRole(final KvRights rights, final String userName, final String roleName) {
        final KvRights.User user = user(rights, userName);
        if (!roleName.equals(KvRights.ROOT)) {
            role(rights, roleName);
        }
        final List<String> roles = new ArrayList<>(user.roles());
        roles.add(roleName);
        return rights.withUser(userName, new KvRights.User(user.password(), roles));
    }

    static KvRights revokeRole(final KvRights rights, final String userName, final String roleName) {
        if (userName.equals(KvRights.ROOT)) {
            checkKeepsRoot(rights, roleName);
        }
        final KvRights.User user = user(rights, userName);
        final List<String> roles = new ArrayList<>(user.roles());
        if (!roles.remove(roleName)) {
            throw EtcdError.ROLE_NOT_GRANTED.exception();
        }
        return rights.withUser(userName, new KvRights.User(user.password(), roles));
    }

    static KvRights addRole(final KvRights rights, final String name) {
        if (name.isEmpty()) {
            throw EtcdError.ROLE_EMPTY.exception();
        }
        if (rights.roles().containsKey(name)) {
            throw EtcdError.ROLE_EXISTS.exception();
        }
        return rights.withRole(name, List.of());
    }

    static KvRights deleteRole(final KvRights rights, final String name) {
        checkKeepsRoot(rights, name);
        role(rights, name);
        return rights.withRole(name, null);
    }

    /** Rejects the removal of the user or role {@code root} while the rights are enabled. */
    private static void checkKeepsRoot(final KvRights rights, final String name) {
        if (rights.isEnabled() && name.equals(KvRights.ROOT)) {
            throw EtcdError.INVALID_AUTH_MANAGEMENT.exception();
        }
    }

    static KvRights grantPermission(final KvRights rights, final String roleName, final @Nullable Permission granted) {
        final List<KvRights.Permission> permissions = new ArrayList<>(role(rights, roleName));
        if (granted == null) {
            throw EtcdError.PERMISSION_NOT_GIVEN.exception();
        }
        final KvRights.Permission added = permission(granted);
        permissions.removeIf(permission -> BY_RANGE.compare(permission, added) == 0);
        permissions.add(added);
        permissions.sort(BY_RANGE);
        return rights.withRole(roleName, permissions);
    }

    static KvRights revokePermission(final KvRights rights, final String roleName, final KvRange range) {
        final List<KvRights.Permission> permissions = new ArrayList<>(role(rights, roleName));
        final KvRights.Permission revoked = new KvRights.Permission(range, true, true);
        if (!permissions.removeIf(permission -> BY_RANGE.compare(permission, revoked) == 0)) {
            throw EtcdError.PERMISSION_NOT_GRANTED.exception();
        }
        return rights.withRole(roleName, permissions);
    }

    static KvRights.Permission permission(final Permission message) {
        return new KvRights.Permission(
                Translation.range(message.key(), message.rangeEnd()),
                message.permType() != PermissionType.WRITE,
                message.permType() != PermissionType.READ);
    }

    static Permission message(final KvRights.Permission permission) {
        final PermissionType type = !permission.canWrite()
                ? PermissionType.READ
                : permission.canRead() ? PermissionType.READWRITE : PermissionType.WRITE;
        return new Permission(type, permission.range().from(), end(permission.range()));
    }

    /** Returns the end of a range in etcd's format. */
    private static byte[] end(final KvRange range) {
        return range.isOneKey() ? new byte[0] : range.to().length == 0 ? new byte[1] : range.to();
    }
}
