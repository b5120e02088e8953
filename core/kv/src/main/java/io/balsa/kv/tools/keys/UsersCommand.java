package io.balsa.kv.tools.keys;

import io.balsa.kv.KvClient;
import io.balsa.kv.KvException;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvUsers;
import io.balsa.tools.ClusterException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code scripts/cluster users}: shows and changes users and roles. */
@Command(
        name = "users",
        description = "Show users and roles, or change them. Users with the role root may do everything.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class UsersCommand implements Callable<Integer> {
    private static final String STRICT = "only the role root may list leases, and use the leases of other users";

    @Mixin
    private final StoreOption store;

    private final PrintStream out;

    public UsersCommand(final StoreClients clients, final PrintStream out) {
        store = new StoreOption(clients);
        this.out = out;
    }

    @Override
    public Integer call() {
        try (KvClient client = store.connect()) {
            final KvRights rights = client.users().read().rights();
            out.println(
                    rights.isEnabled()
                            ? "access control is enabled: each request needs a user"
                            : "access control is not enabled: every client may do everything");
            if (client.users().isStrict()) {
                out.println("the policy is strict: " + STRICT);
            }
            rights.users().forEach((name, user) -> out.println("user " + name + "  roles " + user.roles()));
            rights.roles().forEach((name, permissions) -> {
                if (permissions.isEmpty()) {
                    out.println("role " + name + "  permits nothing");
                }
                for (final KvRights.Permission permission : permissions) {
                    out.println("role " + name + "  " + (permission.canRead() ? "read" : "")
                            + (permission.canRead() && permission.canWrite() ? "+" : "")
                            + (permission.canWrite() ? "write" : "") + "  " + permission.range());
                }
            });
        }
        return CommandLine.ExitCode.OK;
    }

    @Command(description = "Create a user, or change its password. Without --role, a user keeps its roles.")
    int put(
            @Parameters(paramLabel = "NAME") final String name,
            @Option(
                            names = "--password",
                            arity = "0..1",
                            interactive = true,
                            prompt = "Password: ",
                            description = "The password. If you omit the value, the program asks for it.")
                    final char @Nullable [] password,
            @Option(
                            names = "--no-password",
                            description = "The user has no password, and needs a TLS certificate with the user's name.")
                    final boolean hasNoPassword,
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            description = "A role of the user; repeat the option for more roles.")
                    final @Nullable List<String> roles,
            @Option(names = "--no-roles", description = "Remove all roles from the user.") final boolean hasNoRoles) {
        if (name.isEmpty() || name.contains(":")) {
            throw new IllegalArgumentException("not a name for a user: \"" + name
                    + "\"; the name must not be empty or contain a colon"
                    + " (the colon is the separator in --user NAME:PASSWORD)");
        }
        if (hasNoPassword == (password != null)) {
            throw new IllegalArgumentException(
                    "exactly one password option is needed; write either --password or --no-password");
        }
        if (roles != null && hasNoRoles) {
            throw new IllegalArgumentException(
                    "the role options contradict each other; write --role or --no-roles, not both");
        }
        return change(users -> {
            if (roles == null && !hasNoRoles) {
                users.setPassword(name, password == null ? null : new String(password));
                return;
            }
            final List<String> granted = roles == null ? List.of() : roles;
            checkRoles(users.read().rights(), granted);
            if (password == null) {
                users.change(current -> current.withUser(name, new KvRights.User(null, granted)));
            } else {
                users.putUser(name, new String(password), granted.toArray(String[]::new));
            }
        });
    }

    /**
     * Checks that the roles exist. The store accepts unknown roles, which may be created later. But if the name of a role were mistyped,
     * all requests of the user would be rejected.
     */
    private static void checkRoles(final KvRights rights, final List<String> roles) {
        for (final String role : roles) {
            if (!role.equals(KvRights.ROOT) && !rights.roles().containsKey(role)) {
                throw new ClusterException("no such role: " + role + ", found="
                        + rights.roles().keySet() + "; create it first: cluster users role " + role);
            }
        }
    }

    @Command(description = "Delete a user.")
    int delete(@Parameters(paramLabel = "NAME") final String name) {
        return change(users -> {
            if (!users.read().rights().users().containsKey(name)) {
                throw new ClusterException("no such user: " + name + "; to list the users, run: cluster users");
            }
            users.deleteUser(name);
        });
    }

    @Command(description = "Create a role, or change what it permits. Without options, the role permits nothing.")
    int role(
            @Parameters(paramLabel = "NAME") final String name,
            @Option(
                            names = "--read",
                            paramLabel = "PREFIX",
                            description = "Permit reading the keys with this prefix. May be repeated.")
                    final @Nullable List<String> read,
            @Option(
                            names = "--write",
                            paramLabel = "PREFIX",
                            description = "Permit reading and writing the keys with this prefix. May be repeated.")
                    final @Nullable List<String> write) {
        if (name.isEmpty() || name.equals(KvRights.ROOT)) {
            throw new IllegalArgumentException("not a name for a role: \"" + name
                    + "\"; the name must not be empty, and " + KvRights.ROOT + " is the name of a built-in role");
        }
        final List<KvRights.Permission> permissions = new ArrayList<>();
        for (final String prefix : read == null ? List.<String>of() : read) {
            permissions.add(new KvRights.Permission(KvRange.prefix(prefix), true, false));
        }
        for (final String prefix : write == null ? List.<String>of() : write) {
            permissions.add(new KvRights.Permission(KvRange.prefix(prefix), true, true));
        }
        return change(users -> users.putRole(name, permissions.toArray(KvRights.Permission[]::new)));
    }

    @Command(description = "Enable access control. Afterwards, pass --user to every command.")
    int enable(
            @Option(names = "--strict", description = "Also turn on the strict policy: " + STRICT + ".")
                    final boolean isStrict) {
        return change(users -> {
            // The policy comes first, because this client may have no rights after the next step.
            final boolean isPolicyNew = isStrict && !users.isStrict();
            if (isPolicyNew) {
                users.setStrict(true);
            }
            try {
                users.enable();
            } catch (final KvException e) {
                if (isPolicyNew) {
                    users.setStrict(false);
                }
                throw e;
            }
        });
    }

    @Command(description = "Turn on the strict policy: " + STRICT + ".")
    int strict(@Option(names = "--off", description = "Turn the policy off.") final boolean isOff) {
        return change(users -> users.setStrict(!isOff));
    }

    @Command(description = "Disable access control. Afterwards, every client may do everything.")
    int disable() {
        return change(KvUsers::disable);
    }

    private int change(final Consumer<KvUsers> action) {
        try (KvClient client = store.connect()) {
            action.accept(client.users());
        }
        out.println("OK");
        return CommandLine.ExitCode.OK;
    }
}
