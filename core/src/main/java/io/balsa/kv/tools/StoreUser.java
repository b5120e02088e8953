package io.balsa.kv.tools;

import io.balsa.client.BalsaClient;
import io.balsa.kv.KvClient;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.tools.UserOption;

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

    @Override
    protected byte[] token(final BalsaClient client) {
        return KvLogins.token(client::command, client::query, name(), password());
    }
}
