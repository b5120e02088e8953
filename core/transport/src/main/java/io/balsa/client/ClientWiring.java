package io.balsa.client;

import io.balsa.client.connection.ClusterIdentity;
import io.balsa.client.connection.LeaderSearch;
import io.balsa.client.request.RequestEncoder;
import io.balsa.codec.BufferAccess;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What the connections of a client share. The clients of a {@link GroupClient} also share it with each other, except {@code wakeUp}.
 *
 * @param hosts provides channels; null if the client opens its own sockets
 * @param wakeUp makes the client's thread poll this client; any thread may call it
 */
record ClientWiring(
        Selector selector,
        ClusterIdentity cluster,
        RequestEncoder encoder,
        ClientScratch scratch,
        @Nullable HostConnections hosts,
        Runnable wakeUp) {
    private static final Consumer<SelectionKey> NO_ACTION = key -> {};

    static ClientWiring of(final ClientConfig config, final Selector selector) {
        BufferAccess.check();
        return new ClientWiring(
                selector,
                new ClusterIdentity(config.clusterId()),
                new RequestEncoder(),
                new ClientScratch(),
                null,
                selector::wakeup);
    }

    static ClientWiring open(final ClientConfig config, final SelectorProvider provider) {
        try {
            return of(config, provider.openSelector());
        } catch (final IOException e) {
            throw new ClientException("selector cannot be opened: " + e.getMessage(), e);
        }
    }

    boolean isShared() {
        return hosts != null;
    }

    /** Returns the wiring for one group of a {@link GroupClient}. */
    ClientWiring forGroup(final HostConnections shared, final Runnable stepGroup) {
        return new ClientWiring(selector, cluster, encoder, scratch, shared, stepGroup);
    }

    NodeLine newLine(final ClientConfig config, final LeaderSearch search, final NodeLine.Receiver receiver) {
        return hosts == null
                ? new SocketLine(config, this, search, receiver)
                : new ClientChannel(config, this, hosts, receiver);
    }

    /** Waits for the network or a wakeup. The time is above 0, and is rounded up to whole milliseconds. */
    void await(final long waitNs) {
        try {
            selector.select(NO_ACTION, TimeUnit.NANOSECONDS.toMillis(waitNs - 1) + 1);
        } catch (final IOException e) {
            throw new ClientException("selector failed: " + e.getMessage(), e);
        }
    }
}
