package io.balsa.gateway;

import io.balsa.gateway.port.GatewayCounters;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * Gives clients of the same process a slot in the {@link ConnectionTable}, and checks which of them are ready. For sockets,
 * {@link ConnectionAcceptor} and the selector do this.
 *
 * <p>Threading: the gateway's thread.
 */
final class LocalAcceptor implements AutoCloseable {
    private final GatewayLocalPort port;
    private final ConnectionTable connections;
    private final GatewayConnection.Events events;
    private final GatewayCounters counters;
    private final List<Client> clients = new ArrayList<>();
    private long nowNs;

    LocalAcceptor(
            final GatewayLocalPort port,
            final ConnectionTable connections,
            final GatewayConnection.Events events,
            final GatewayCounters counters) {
        this.port = port;
        this.connections = connections;
        this.events = events;
        this.counters = counters;
    }

    void time(final long currentNs) {
        nowNs = currentNs;
    }

    /** Reads from clients that have sent bytes, and writes to clients that have room again. Returns the number of clients with work. */
    int poll() {
        if (!port.takeSignal()) {
            return 0;
        }
        accept();
        int count = 0;
        for (int i = clients.size() - 1; i >= 0; i--) {
            final Client client = clients.get(i);
            final int ready = client.link.readyOperations();
            if (ready != 0 && client.link.isOpen()) {
                client.connection.onReady(ready);
                count++;
            }
            if (!client.link.isOpen()) {
                clients.remove(i);
            } else {
                client.link.await();
            }
        }
        return count;
    }

    private void accept() {
        LocalLink link = port.nextArrived();
        while (link != null) {
            counters.onAccepted();
            final GatewayConnection connection = connections.open(link, events, nowNs);
            if (connection == null) {
                counters.onRefused();
                link.close();
            } else {
                clients.add(new Client(link, connection));
            }
            link = port.nextArrived();
        }
    }

    /** Rejects further clients. Connections that are already open are closed through the connection table. */
    @Override
    public void close() {
        port.close();
        LocalLink link = port.nextArrived();
        while (link != null) {
            CloseHelper.quietClose(link);
            link = port.nextArrived();
        }
    }

    /** A link and its connection. After the link is closed, the connection object may be reused for another client. */
    private record Client(LocalLink link, GatewayConnection connection) {}
}
