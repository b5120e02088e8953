package io.balsa.etcd;

import io.balsa.etcd.call.Status;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.machine.KvCallers;
import java.util.List;

/**
 * Demands a login from the clients that have shown no certificate. The store cannot do that: it serves every client while its users are not
 * enabled, and some calls never reach it.
 *
 * <p>A node that has not applied a login yet rejects its token. Clients of etcd then log in again.
 *
 * <p>Threading: any thread.
 */
final class LoginGate {
    /** The methods that a client may call before it has logged in. They show neither data nor members. */
    private static final List<String> OPEN = List.of("etcdserverpb.Auth/Authenticate", "grpc.health.v1.Health/");

    private static final Status NO_CERTIFICATE = new Status(
            Status.Code.PERMISSION_DENIED,
            "balsa: this port needs a client certificate or a login, and users are not enabled: tls.mode=REQUIRED;"
                    + " use a certificate from tls.authorities",
            null);

    private LoginGate() {}

    static ApiMethod<?, ?> guarding(final ApiMethod<?, ?> method, final KvStateMachine store) {
        return OPEN.stream().anyMatch(method.name()::startsWith)
                ? method
                : method.checking(call -> check(call, store.callers()));
    }

    private static void check(final ApiCall<?> call, final KvCallers callers) {
        if (call.certified() != null) {
            return;
        }
        final String token = call.token();
        if (token == null) {
            throw callers.isEnabled() ? EtcdError.USER_EMPTY.exception() : NO_CERTIFICATE.asRuntimeException();
        }
        if (!callers.isEnabled() || !callers.knows(Tokens.parse(token))) {
            throw EtcdError.INVALID_AUTH_TOKEN.exception();
        }
    }
}
