package io.balsa.kv.tools;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.client.LeaderDiskFullException;
import io.balsa.client.NoLeaderException;
import io.balsa.client.ReadMode;
import io.balsa.kv.KvClient;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.tools.UserOption;
import java.util.function.Function;
import java.util.function.Supplier;

/** Logs the user of {@code --user} in to the store. */
public final class StoreUser extends UserOption {
    /** Returns a client with the rights of the user, or the given client if no user is set. */
    public KvClient login(final KvClient client) {
        if (!isSet()) {
            return client;
        }
        try {
            return client.login(name(), password());
        } catch (final RuntimeException e) {
            client.close();
            throw e;
        }
    }

    /**
     * Sends a request of an administrator, also while no write can commit. A login is a write, so the request itself proves the password.
     *
     * @param request gets the credentials; it must be safe to repeat
     */
    public <T> T withoutLogin(final ClientConfig config, final Function<byte[], T> request) {
        if (!isSet()) {
            return request.apply(new byte[0]);
        }
        try (BalsaClient client = BalsaClient.open(config)) {
            final Function<ReadMode, T> attempt =
                    mode -> request.apply(KvLogins.proof(query -> client.query(query, mode), name(), password()));
            // A new leader answers only local queries, whose salt may be outdated.
            return firstAccepted(() -> attempt.apply(ReadMode.LOCAL), () -> attempt.apply(ReadMode.LINEARIZABLE));
        }
    }

    /** Tries the second way after a refusal. Reports that refusal if the cluster cannot serve the second way. */
    private static <T> T firstAccepted(final Supplier<T> first, final Supplier<T> second) {
        try {
            return first.get();
        } catch (final NoLeaderException | IndeterminateOutcomeException e) {
            throw e;
        } catch (final ClientException refusal) {
            try {
                return second.get();
            } catch (final NoLeaderException | LeaderDiskFullException e) {
                throw refusal;
            }
        }
    }

    @Override
    protected byte[] token(final BalsaClient client) {
        return KvLogins.token(client::command, client::query, name(), password());
    }
}
