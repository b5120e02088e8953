package io.balsa.peers.etcd;

import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Many clients of etcd's API on one thread. Each client has its own connection, and waits for its answer before it sends the next request. */
final class StoreClients implements PeerClient {
    private final int leader;
    private final StoreRequests requests;
    private final Selector selector;
    private final List<Client> clients = new ArrayList<>();
    private final Queue<Client> idle = new ArrayDeque<>();

    /** Tags of puts for which either the answer or the watch event has arrived, but not both. */
    private final Set<Long> halfDone = new HashSet<>();

    private int createdWatchers;
    private AnswerHandler handler = (tag, failure) -> {};

    /** Connects all clients, and waits until their watchers exist. */
    StoreClients(final InetSocketAddress server, final int leader, final int count, final StoreRequests requests) {
        this.leader = leader;
        this.requests = requests;
        try {
            selector = Selector.open();
            for (int i = 0; i < count; i++) {
                clients.add(new Client(server));
            }
            for (int i = 0; i < requests.watchers(); i++) {
                clients.get(i % count).connection.watch(requests.watch(i));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("a client cannot connect: server=" + server + ", cause=" + e, e);
        }
        idle.addAll(clients);
        final long deadlineNs = System.nanoTime() + PeerSetup.CONNECT_TIMEOUT.toNanos();
        while (createdWatchers < requests.watchers()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException("watchers are missing: created=" + createdWatchers);
            }
            poll(handler, TimeUnit.SECONDS.toNanos(1));
        }
    }

    @Override
    public boolean offer(final long tag) {
        final Client client = idle.poll();
        if (client == null) {
            return false;
        }
        client.tag = tag;
        client.failure = "the server has ended the call with an error";
        try {
            client.connection.call(requests.request(tag));
        } catch (final IOException e) {
            throw new UncheckedIOException("a request cannot be sent: cause=" + e, e);
        }
        return true;
    }

    @Override
    public void poll(final AnswerHandler answers, final long maxWaitNs) {
        handler = answers;
        try {
            selector.select(Math.max(1, TimeUnit.NANOSECONDS.toMillis(maxWaitNs)));
            for (final SelectionKey key : selector.selectedKeys()) {
                ((GrpcConnection) Objects.requireNonNull(key.attachment())).read();
            }
            selector.selectedKeys().clear();
        } catch (final IOException e) {
            throw new UncheckedIOException("an answer cannot be read: cause=" + e, e);
        }
    }

    private void onHalfDone(final long tag) {
        if (halfDone.remove(tag)) {
            handler.onAnswer(tag, null);
        } else {
            halfDone.add(tag);
        }
    }

    @Override
    public void wakeup() {
        selector.wakeup();
    }

    @Override
    public int leader() {
        return leader;
    }

    @Override
    public void close() {
        clients.forEach(client -> CloseHelper.quietClose(client.connection));
        CloseHelper.quietClose(selector);
    }

    /** One client, with its outstanding request. */
    private final class Client implements GrpcConnection.Listener {
        private final GrpcConnection connection;
        private long tag;
        private @Nullable String failure;

        Client(final InetSocketAddress server) throws IOException {
            connection = new GrpcConnection(server, requests.path(), selector, this);
        }

        @Override
        public void onAnswer(final ByteBuffer message) throws IOException {
            failure = requests.check(message);
        }

        @Override
        public void onEnd() {
            idle.add(this);
            if (failure == null && requests.watchers() > 0) {
                onHalfDone(tag);
            } else {
                handler.onAnswer(tag, failure);
            }
        }

        @Override
        public void onWatchAnswer(final ByteBuffer message) throws IOException {
            final WatchResponse answer = WatchResponse.parseFrom(message);
            if (answer.getCanceled()) {
                throw new IOException("a watch has ended: reason=" + answer.getCancelReason());
            }
            createdWatchers += answer.getCreated() ? 1 : 0;
            for (final Event event : answer.getEventsList()) {
                onHalfDone(StoreRequests.tag(event.getKv().getValue()));
            }
        }
    }
}
