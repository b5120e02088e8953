package io.balsa.client;

import java.nio.channels.SelectionKey;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;

/** Real clients that the test's thread steps, on the test's clock. They never wait, and they can crash. */
public final class ManualClients implements AutoCloseable {
    private final NanoClock clock;
    private final List<PipelinedClient> clients = new ArrayList<>();
    private final Map<PipelinedClient, ClientWiring> wirings = new IdentityHashMap<>();
    private final List<GroupPumps> groupPumps = new ArrayList<>();

    public ManualClients(final NanoClock clock) {
        this.clock = clock;
    }

    public PipelinedClient pipelined(final ClientConfig config) {
        final ClientWiring wiring = ClientWiring.open(config, config.sockets());
        final PipelinedClient client = new PipelinedClient(config, new Replies(), clock, wiring);
        clients.add(client);
        wirings.put(client, wiring);
        return client;
    }

    public GroupClient groups(final ClientConfig config) {
        groupPumps.add(new GroupPumps(config, clock, SelectorProvider.provider()));
        return new GroupClient(config, _ -> null, groupPumps.getLast(), clock);
    }

    /** Breaks the connection of a client, and leaves its session open. */
    public void crash(final PipelinedClient client) {
        clients.remove(client);
        final ClientWiring wiring = wirings.remove(client);
        wiring.selector().keys().stream().map(SelectionKey::channel).toList().forEach(CloseHelper::close);
        CloseHelper.close(wiring.selector());
    }

    public void close(final PipelinedClient client) {
        clients.remove(client);
        client.close();
    }

    /** Returns the number of results. */
    public int doWork() {
        groupPumps.forEach(GroupPumps::work);
        return clients.stream().mapToInt(PipelinedClient::poll).sum();
    }

    @Override
    public void close() {
        clients.forEach(PipelinedClient::close);
        for (final GroupPumps pumps : groupPumps) {
            pumps.close();
            pumps.run();
        }
    }
}
