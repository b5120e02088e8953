package io.balsa.kv.tools;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.kv.KvClient;
import io.balsa.kv.protocol.KvLogins;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The option {@code --user} of {@code scripts/cluster} and {@code scripts/backup}. */
public final class UserOption {
    @Option(
            names = "--user",
            paramLabel = "NAME:PASSWORD",
            scope = ScopeType.INHERIT,
            description = "Send requests with the rights of this user; default: the variable BALSA_USER.")
    private @Nullable String user = System.getenv("BALSA_USER");

    /** Returns a client with the rights of the user, or the given client if no user is set. */
    public KvClient login(final KvClient client) {
        if (user == null || user.isEmpty()) {
            return client;
        }
        try {
            return client.login(name(user), password(user));
        } catch (final RuntimeException e) {
            client.close();
            throw e;
        }
    }

    /** Logs the user in, and returns the credentials for requests that administer the cluster. They are empty if there is no user. */
    public byte[] credentials(final ClientConfig config) {
        if (user == null || user.isEmpty()) {
            return new byte[0];
        }
        try (BalsaClient client = BalsaClient.connect(config)) {
            return KvLogins.token(client::command, client::query, name(user), password(user));
        }
    }

    private static String name(final String user) {
        return user.substring(0, colon(user));
    }

    private static String password(final String user) {
        return user.substring(colon(user) + 1);
    }

    private static int colon(final String user) {
        final int colon = user.indexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("no password: --user=" + user + "; write NAME:PASSWORD");
        }
        return colon;
    }
}
