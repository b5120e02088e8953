package io.balsa.etcd;

import io.balsa.access.Administrators;
import io.balsa.access.Administrators.Scope;
import io.balsa.access.Login;
import io.balsa.client.ReadMode;
import io.balsa.etcd.MaintenanceMessages.AlarmAction;
import io.balsa.etcd.MaintenanceMessages.AlarmRequest;
import io.balsa.etcd.call.Status;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.KvUsers;
import io.balsa.kv.machine.KvCallers;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.monitoring.Logs;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/**
 * Asks {@link Administrators} before each call that administers the cluster. The leader cannot do that, because it sees only the gateway,
 * which is a member.
 *
 * <p>Threading: any thread.
 */
final class AdminGate {
    private static final System.Logger LOGGER = Logs.named(EtcdGateway.class.getName());
    private static final CompletableFuture<Void> ADMITTED = CompletableFuture.completedFuture(null);

    private final Administrators rule;
    private final StoreAccess store;
    private final KvStateMachine state;
    private final AtomicLong refusals = new AtomicLong();

    AdminGate(final Administrators rule, final StoreAccess store, final KvStateMachine state) {
        this.rule = rule;
        this.store = store;
        this.state = state;
    }

    /** Adds the check to a unary method. In the services that administer, a method that is not listed here needs an administrator. */
    <Q extends Record, A extends Record> ApiMethod<Q, A> guard(final ApiMethod<Q, A> method) {
        return switch (method.name().replace("etcdserverpb.", "")) {
            case "Auth/Authenticate",
                    "Auth/AuthStatus",
                    "Auth/UserGet",
                    "Auth/UserList",
                    "Auth/RoleGet",
                    "Auth/RoleList",
                    "Cluster/MemberList",
                    "Maintenance/Status",
                    "Maintenance/Hash",
                    "Maintenance/HashKV" -> method;
            case "Maintenance/Alarm" ->
                method.after(
                        (call, request) -> request instanceof AlarmRequest alarm && alarm.action() == AlarmAction.GET
                                ? ADMITTED
                                : admit(call, Scope.STORE, ReadMode.LINEARIZABLE));
            case "Maintenance/Defragment" -> method.after((call, _) -> admit(call, Scope.GROUP, ReadMode.LOCAL));
            case String name
            when name.equals("KV/Compact") || name.startsWith("Auth/") ->
                method.after((call, _) -> admit(call, Scope.STORE, ReadMode.LINEARIZABLE));
            case String name
            when name.startsWith("Cluster/") || name.startsWith("Maintenance/") ->
                method.after((call, _) -> admit(call, Scope.GROUP, ReadMode.LINEARIZABLE));
            default -> method;
        };
    }

    /** Completes if the client is an administrator, and otherwise fails with the status for it. */
    CompletableFuture<?> admit(final ApiCall<?> call, final Scope scope, final ReadMode mode) {
        // If the store has users, it demands its root when it applies a command.
        if (scope == Scope.STORE ? rule.allows(scope, call.caller(), Login.NO_USERS) : isNamedOrMember(call)) {
            return ADMITTED;
        }
        return store.as(call.token())
                .query(KvLogins.request(KvRequestLayout.OWN_RIGHTS, new byte[0]), mode)
                .thenAccept(response -> check(call, scope, loginOf(response)));
    }

    private static Login loginOf(final byte[] ownRights) {
        final KvRights own = new KvUsers(UnaryOperator.identity(), _ -> ownRights).readOwn();
        return own.users().keySet().stream()
                .map(user -> new Login(own.isRoot(user) ? Login.Kind.ROOT : Login.Kind.OTHER, user))
                .findAny()
                .orElse(Login.NO_USERS);
    }

    private void check(final ApiCall<?> call, final Scope scope, final Login login) {
        if (rule.allows(scope, call.caller(), login)) {
            return;
        }
        if (login.kind() == Login.Kind.OTHER) {
            throw EtcdError.PERMISSION_DENIED.exception();
        }
        final String refusal = rule.refusal(call.caller(), login);
        // A client that compacts in the background, such as kube-apiserver, would otherwise let the store fill up
        // unnoticed.
        if (Long.bitCount(refusals.incrementAndGet()) == 1) {
            LOGGER.log(System.Logger.Level.WARNING, "etcd.port refuses a call, because " + refusal);
        }
        throw Status.Code.PERMISSION_DENIED
                .toStatus()
                .withDescription("balsa: " + refusal)
                .asRuntimeException();
    }

    boolean isNamedOrMember(final ApiCall<?> call) {
        return rule.isNamedOrMember(call.caller());
    }

    /** Returns the credentials with which the leader accepts a change from an admitted client. */
    byte[] credentialsOf(final ApiCall<?> call) {
        final String token = call.token();
        final byte[] own = token == null ? new byte[0] : store.tokenFor(Tokens.parse(token));
        final KvCallers callers = state.callers();
        // A leader of an earlier release knows only the token of root.
        return isNamedOrMember(call) && !(callers.isEnabled() && callers.isRoot(own)) ? callers.memberToken() : own;
    }
}
