package io.balsa.access;

import io.balsa.tls.TlsMode;
import java.util.List;

/**
 * The rule for who may administer: the named users, the members, and the root of the store. Other callers may only while nothing
 * authenticates them, or if the names include {@code *}.
 *
 * @param names the setting {@code admin.users}
 * @param tls whether the port asks for certificates
 */
public record Administrators(List<String> names, TlsMode tls) {
    /** The rule of a plain port with the default settings. */
    public static final Administrators DEFAULT = new Administrators(List.of(), TlsMode.OFF);

    /** The step that ends a refusal. */
    public static final String ADVICE = "use a certificate whose name is in the setting admin.users; to name an"
            + " administrator, add admin.users=NAME on each node, and restart the nodes one at a time";

    private static final String EVERYONE = "*";

    /** What a request administers. The scopes differ only on a port that accepts callers without a certificate. */
    public enum Scope {
        /** The commands of a store that concern all its clients, such as those for the history, the users and the alarms. */
        STORE,
        /** The members, the leader and the snapshots of one cluster or group. */
        GROUP,
        /** The groups of a host, and their placement. */
        HOST
    }

    /** Returns whether a caller may send a request that administers this scope. */
    public boolean allows(final Scope scope, final Caller caller, final Login login) {
        return isNamedOrMember(caller)
                || switch (login.kind()) {
                    case ROOT -> true;
                    case OTHER -> false;
                    case NO_USERS -> isOpen(scope);
                };
    }

    /** Returns whether a caller is an administrator by its certificate alone. */
    public boolean isNamedOrMember(final Caller caller) {
        return switch (caller.kind()) {
            case CLIENT -> !caller.user().isEmpty() && !caller.user().equals(EVERYONE) && names.contains(caller.user());
            case MEMBER -> true;
            // Such a client shows the node's certificate to the other nodes. Its rights must not depend on which node
            // leads.
            case OWN_PROCESS -> tls != TlsMode.OFF;
        };
    }

    private boolean isOpen(final Scope scope) {
        return names.contains(EVERYONE)
                || (tls != TlsMode.REQUIRED
                        && switch (scope) {
                            case STORE -> true;
                            case GROUP -> names.isEmpty();
                            case HOST -> false;
                        });
    }

    /** Returns the text for a caller that {@link #allows} has refused. */
    public String refusal(final Caller caller, final Login login) {
        if (login.kind() == Login.Kind.OTHER) {
            return "administration needs a user with the role root, or a certificate whose name is in admin.users"
                    + (login.user().isEmpty()
                            ? ": the client has no login, or the password is wrong"
                            : ": user=" + login.user())
                    + "; log in, for example with --user";
        }
        return "this client is not an administrator: user=" + (caller.user().isEmpty() ? "none" : caller.user()) + "; "
                + (tls == TlsMode.OFF
                        ? "turn on TLS and name the client's certificate in admin.users, or set admin.users=* in a trusted network"
                        : ADVICE);
    }
}
