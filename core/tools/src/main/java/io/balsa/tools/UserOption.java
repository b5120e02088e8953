package io.balsa.tools;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The option {@code --user} of {@code scripts/cluster} and {@code scripts/backup}. */
public abstract class UserOption {
    @Option(
            names = "--user",
            paramLabel = "NAME:PASSWORD",
            scope = ScopeType.INHERIT,
            description = "Send requests with the rights of this user; default: the variable BALSA_USER.")
    private String user = System.getenv().getOrDefault("BALSA_USER", "");

    /** Logs the user in, and returns the credentials for requests that administer the cluster. They are empty if there is no user. */
    public final byte[] credentials(final ClientConfig config) {
        if (!isSet()) {
            return new byte[0];
        }
        try (BalsaClient client = BalsaClient.connect(config)) {
            return token(client);
        }
    }

    /** Logs the user in. The state machine defines how. */
    protected abstract byte[] token(BalsaClient client);

    protected final boolean isSet() {
        return !user.isEmpty();
    }

    protected final String name() {
        return user.substring(0, colon());
    }

    protected final String password() {
        return user.substring(colon() + 1);
    }

    private int colon() {
        final int colon = user.indexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("no password: --user=" + user + "; write NAME:PASSWORD");
        }
        return colon;
    }
}
