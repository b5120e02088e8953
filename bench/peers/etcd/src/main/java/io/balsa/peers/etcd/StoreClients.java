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
import java.util.function.LongFunction;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Many clients of etcd's API on one thread. Each client has its own connection, and waits for its answer before it sends the next request. */
final class StoreClients implements PeerClient {
    private final int leader;
    private final LongFunction<StoreCall> operations;
    private final Selector selector;
    private final List<Client> clients = new ArrayList<>();
    private final Queue<Client> idle = new ArrayDeque<>();

    /** Tags of puts for which either the answer or the watch event has arrived, but not both. */
    private final Set<Long> halfDone = new HashSet<>();

    private int createdWatchers;
    private AnswerHandler handler = (tag, failure) -> {};

    /**
     * Connects all clients, and waits until their watchers exist.
     *
     * @param operations returns the first call of the operation with a tag
     */
    StoreClients(
            final InetSocketAddress server,
            final int leader,
            final int count,
            final List<byte[]> watches,
            final LongFunction<StoreCall> operations) {
        this.leader = leader;
        this.operations = operations;
        try {
            selector = Selector.open();
            for (int i = 0; i < count; i++) {
                clients.add(new Client(server));
            }
            for (int i = 0; i < watches.size(); i++) {
                clients.get(i % count).connection.watch(watches.get(i));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("a client cannot connect: server=" + server + ", cause=" + e, e);
        }
        idle.addAll(clients);
        final long deadlineNs = System.nanoTime() + PeerSetup.CONNECT_TIMEOUT.toNanos();
        while (createdWatchers < watches.size()) {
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
        client.send(operations.apply(tag));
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
        private StoreCall.Reader reader = StoreCall.IGNORED;
        private boolean isWatched;
        private boolean isAnswered;
        private @Nullable StoreCall next;

        Client(final InetSocketAddress server) throws IOException {
            connection = new GrpcConnection(server, selector, this);
        }

        void send(final StoreCall call) {
            reader = call.reader();
            isWatched = call.isWatched();
            isAnswered = false;
            next = null;
            try {
                connection.call(call.method(), call.request().toByteArray());
            } catch (final IOException e) {
                throw new UncheckedIOException("a request cannot be sent: cause=" + e, e);
            }
        }

        @Override
        public void onAnswer(final ByteBuffer message) throws IOException {
            isAnswered = true;
            next = reader.read(message);
        }

        @Override
        public void onEnd() {
            if (next != null) {
                send(next);
                return;
            }
            idle.add(this);
            if (isAnswered && isWatched) {
                onHalfDone(tag);
            } else {
                handler.onAnswer(tag, isAnswered ? null : "the server has ended the call with an error");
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
