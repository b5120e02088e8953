package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.disk.PathText;
import io.balsa.etcd.AuthMessages.AuthRequest;
import io.balsa.etcd.AuthMessages.AuthResponse;
import io.balsa.etcd.AuthMessages.AuthStatusResponse;
import io.balsa.etcd.AuthMessages.AuthenticateRequest;
import io.balsa.etcd.AuthMessages.AuthenticateResponse;
import io.balsa.etcd.AuthMessages.NameRequest;
import io.balsa.etcd.AuthMessages.RoleGetResponse;
import io.balsa.etcd.AuthMessages.RoleGrantPermissionRequest;
import io.balsa.etcd.AuthMessages.RoleRequest;
import io.balsa.etcd.AuthMessages.RoleRevokePermissionRequest;
import io.balsa.etcd.AuthMessages.RolesResponse;
import io.balsa.etcd.AuthMessages.UserAddRequest;
import io.balsa.etcd.AuthMessages.UserChangePasswordRequest;
import io.balsa.etcd.AuthMessages.UserGrantRoleRequest;
import io.balsa.etcd.AuthMessages.UserListResponse;
import io.balsa.etcd.AuthMessages.UserRevokeRoleRequest;
import io.balsa.etcd.KvMessages.ResponseHeader;
import io.balsa.kv.KvException;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.KvStatus;
import io.balsa.kv.KvUsers;
import io.balsa.kv.machine.KvCallers;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.monitoring.Logs;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The service {@code etcdserverpb.Auth}: users, roles and logins. {@link RightsChanges} has the rules for changes. */
final class AuthService {
    private static final System.Logger LOGGER = Logs.named(EtcdGateway.class.getName());
    private static final String NAME = "etcdserverpb.Auth/";
    private static final String PATH = "/v3/auth/";

    private final StoreAccess access;
    private final Supplier<KvStateMachine> store;
    private final Headers headers;
    private final BlockingCalls logins;
    private final BlockingCalls changes;
    private final boolean hasCertificates;

    /** Logins have a queue of their own, because they are slow and need no rights. They must not delay an administrator. */
    AuthService(
            final StoreAccess access,
            final Supplier<KvStateMachine> store,
            final Headers headers,
            final BlockingCalls logins,
            final BlockingCalls changes,
            final boolean hasCertificates) {
        this.access = access;
        this.store = store;
        this.headers = headers;
        this.logins = logins;
        this.changes = changes;
        this.hasCertificates = hasCertificates;
    }

    List<ApiMethod<?, ?>> methods() {
        final List<ApiMethod<?, ?>> methods = new ArrayList<>(List.of(
                write("AuthEnable", "enable", AuthRequest.class, (request, users) -> enable(users)),
                change("AuthDisable", "disable", AuthRequest.class, request -> rights -> rights.enabled(false)),
                ApiMethod.unary(
                        NAME + "AuthStatus",
                        PATH + "status",
                        AuthRequest.class,
                        AuthStatusResponse.class,
                        (call, request) -> newestCallers().thenApply(this::status)),
                ApiMethod.unary(
                        NAME + "Authenticate",
                        PATH + "authenticate",
                        AuthenticateRequest.class,
                        AuthenticateResponse.class,
                        (call, request) -> logins.submit(() -> authenticate(request), access::afterApplying))));
        methods.addAll(userMethods());
        methods.addAll(roleMethods());
        return methods;
    }

    private List<ApiMethod<?, ?>> userMethods() {
        return List.of(
                change("UserAdd", "user/add", UserAddRequest.class, this::addUser),
                read(
                        "UserGet",
                        "user/get",
                        NameRequest.class,
                        RolesResponse.class,
                        (request, users) -> new RolesResponse(header(), rolesOf(users, request.name()))),
                read(
                        "UserList",
                        "user/list",
                        AuthRequest.class,
                        UserListResponse.class,
                        (request, users) -> new UserListResponse(
                                header(),
                                List.copyOf(users.read().rights().users().keySet()))),
                change(
                        "UserDelete",
                        "user/delete",
                        NameRequest.class,
                        request -> rights -> RightsChanges.deleteUser(rights, request.name())),
                change("UserChangePassword", "user/changepw", UserChangePasswordRequest.class, this::changePassword),
                change(
                        "UserGrantRole",
                        "user/grant",
                        UserGrantRoleRequest.class,
                        request -> rights -> RightsChanges.grantRole(rights, request.user(), request.role())),
                change(
                        "UserRevokeRole",
                        "user/revoke",
                        UserRevokeRoleRequest.class,
                        request -> rights -> RightsChanges.revokeRole(rights, request.name(), request.role())));
    }

    private List<ApiMethod<?, ?>> roleMethods() {
        return List.of(
                change(
                        "RoleAdd",
                        "role/add",
                        NameRequest.class,
                        request -> rights -> RightsChanges.addRole(rights, request.name())),
                read(
                        "RoleGet",
                        "role/get",
                        RoleRequest.class,
                        RoleGetResponse.class,
                        (request, users) -> new RoleGetResponse(
                                header(),
                                permissionsOf(users, request.role()).stream()
                                        .map(RightsChanges::message)
                                        .toList())),
                read(
                        "RoleList",
                        "role/list",
                        AuthRequest.class,
                        RolesResponse.class,
                        (request, users) -> new RolesResponse(
                                header(),
                                List.copyOf(users.read().rights().roles().keySet()))),
                change(
                        "RoleDelete",
                        "role/delete",
                        RoleRequest.class,
                        request -> rights -> RightsChanges.deleteRole(rights, request.role())),
                change(
                        "RoleGrantPermission",
                        "role/grant",
                        RoleGrantPermissionRequest.class,
                        request -> rights -> RightsChanges.grantPermission(rights, request.name(), request.perm())),
                change(
                        "RoleRevokePermission",
                        "role/revoke",
                        RoleRevokePermissionRequest.class,
                        request -> rights -> RightsChanges.revokePermission(
                                rights, request.role(), Translation.range(request.key(), request.rangeEnd()))));
    }

    /** Enables the rights with the strict policy, which etcd always has. */
    private void enable(final KvUsers users) {
        users.enable(
                rights -> {
                    final KvRights enabled = RightsChanges.enable(rights);
                    try {
                        users.setStrict(true);
                    } catch (final KvException e) {
                        if (e.status() != KvStatus.UNSUPPORTED) {
                            throw e;
                        }
                        LOGGER.log(
                                System.Logger.Level.WARNING,
                                "users are enabled without the strict policy, because not all nodes know it;"
                                        + " after the upgrade, run: " + PathText.command("cluster users strict"));
                    }
                    return enabled;
                },
                hasCertificates);
    }

    private <Q extends Record> ApiMethod<Q, AuthResponse> change(
            final String name,
            final String path,
            final Class<Q> requestType,
            final Function<Q, UnaryOperator<KvRights>> change) {
        return write(name, path, requestType, (request, users) -> users.change(change.apply(request)));
    }

    /**
     * Creates a method that changes the rights. The answer waits until this node has applied the change, because the node checks watches
     * and serializable reads against its local copy of the rights.
     */
    private <Q extends Record> ApiMethod<Q, AuthResponse> write(
            final String name, final String path, final Class<Q> requestType, final BiConsumer<Q, KvUsers> change) {
        return ApiMethod.unary(
                NAME + name,
                PATH + path,
                requestType,
                AuthResponse.class,
                (call, request) -> changes.submit(
                        () -> {
                            change.accept(request, users(call.token()));
                            return new AuthResponse(header());
                        },
                        access::afterApplying));
    }

    /** Creates a method that reads the rights. */
    private <Q extends Record, A extends Record> ApiMethod<Q, A> read(
            final String name,
            final String path,
            final Class<Q> requestType,
            final Class<A> answerType,
            final BiFunction<Q, KvUsers, A> answer) {
        return ApiMethod.unary(
                NAME + name,
                PATH + path,
                requestType,
                answerType,
                (call, request) -> changes.submit(() -> answer.apply(request, users(call.token()))));
    }

    private static List<String> rolesOf(final KvUsers users, final String user) {
        return RightsChanges.user(readable(users, own -> own.users().containsKey(user)), user)
                .roles();
    }

    private static List<KvRights.Permission> permissionsOf(final KvUsers users, final String role) {
        return RightsChanges.role(readable(users, own -> own.roles().containsKey(role)), role);
    }

    /**
     * Returns only the caller's own user and roles, if the caller asks about that user or one of those roles. Otherwise, reads all users
     * and roles; this requires the role root.
     */
    private static KvRights readable(final KvUsers users, final Predicate<KvRights> isEnough) {
        final KvRights own = users.readOwn();
        return isEnough.test(own) ? own : users.read().rights();
    }

    private KvUsers users(final @Nullable String token) {
        return users(access.as(token));
    }

    static KvUsers users(final StoreAccess user) {
        return users(user, ReadMode.LINEARIZABLE);
    }

    static KvUsers users(final StoreAccess user, final ReadMode mode) {
        return new KvUsers(
                command -> user.command(command).join(),
                query -> user.query(query, mode).join());
    }

    /** Returns whether clients must log in as a user. Every client may ask this. */
    private AuthStatusResponse status(final KvCallers callers) {
        return new AuthStatusResponse(header(), callers.isEnabled(), callers.version() + 1);
    }

    private CompletableFuture<KvCallers> newestCallers() {
        return access.catchUp().thenApply(done -> store.get().callers());
    }

    private AuthenticateResponse authenticate(final AuthenticateRequest request) {
        final KvCallers callers = newestCallers().join();
        if (!callers.isEnabled()) {
            throw EtcdError.AUTH_NOT_ENABLED.exception();
        }
        if (request.name().isEmpty()) {
            throw EtcdError.AUTH_FAILED.exception();
        }
        final byte[] token = KvLogins.tokenForKey(
                command -> access.command(store.get().callers().vouched(request.name(), command))
                        .join(),
                query -> access.query(query, ReadMode.LINEARIZABLE).join(),
                request.name(),
                (salt, iterations) ->
                        Passwords.key(request.password(), salt, iterations, callers.passwordOf(request.name())));
        return new AuthenticateResponse(header(), HexFormat.of().formatHex(token));
    }

    private UnaryOperator<KvRights> addUser(final UserAddRequest request) {
        final boolean hasPassword =
                request.options() == null || !request.options().noPassword();
        return rights -> RightsChanges.addUser(
                rights,
                request.name(),
                hasPassword ? Passwords.of(KvRights.NONE, request.name(), request.password()) : null);
    }

    private UnaryOperator<KvRights> changePassword(final UserChangePasswordRequest request) {
        // As in etcd 3.5, changing a password to an empty one disables the login. An empty password can be set only
        // when the user is created.
        return rights -> rights.withUser(
                request.name(),
                new KvRights.User(
                        request.password().isEmpty() ? null : Passwords.of(rights, request.name(), request.password()),
                        RightsChanges.user(rights, request.name()).roles()));
    }

    private ResponseHeader header() {
        return headers.at(store.get().revision());
    }
}
