package io.balsa.bench.peers.trial;

import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The clients of one load. Several of them connect at the same time, because a connecting client mostly waits for the cluster.
 *
 * <p>Threading: one owner.
 */
final class OpenClients implements AutoCloseable {
    private static final int MOST_AT_A_TIME = 32;

    private final List<PeerClient> clients = new ArrayList<>();

    /**
     * Connects all clients of a setup.
     *
     * @throws IllegalStateException if a client finds no leader. The trial must then end its process, because other clients may still be
     *     connecting
     * @throws InterruptedException if the thread is interrupted
     */
    OpenClients(final PeerSystem system, final PeerSetup setup, final int commandBytes) throws InterruptedException {
        final ExecutorService threads = Executors.newFixedThreadPool(Math.min(MOST_AT_A_TIME, setup.clients()));
        try {
            final List<Future<PeerClient>> connecting = new ArrayList<>();
            for (int i = 0; i < setup.clients(); i++) {
                connecting.add(threads.submit(() -> system.connect(setup, commandBytes)));
            }
            for (final Future<PeerClient> client : connecting) {
                clients.add(client.get());
            }
        } catch (final ExecutionException e) {
            close();
            throw new IllegalStateException("a client cannot connect: cause=" + e.getCause(), e);
        } finally {
            threads.shutdownNow();
        }
    }

    /** Returns the clients. */
    List<PeerClient> all() {
        return clients;
    }

    @Override
    public void close() {
        clients.forEach(PeerClient::close);
    }
}
