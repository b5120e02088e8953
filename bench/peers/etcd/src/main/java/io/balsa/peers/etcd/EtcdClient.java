package io.balsa.peers.etcd;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.bench.peers.system.CallbackClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.kv.PutResponse;
import io.etcd.jetcd.maintenance.StatusResponse;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** A client that puts all values under the same key. It is connected to the leader, so no follower has to forward a command. */
final class EtcdClient extends CallbackClient {
    private static final ByteSequence KEY = ByteSequence.from("command", US_ASCII);
    private static final long PAUSE_NS = 100_000_000;
    private static final long STATUS_TIMEOUT_MS = 2_000;

    private final PeerSetup setup;
    private final int commandBytes;
    private final Client client;
    private final KV store;

    EtcdClient(final PeerSetup setup, final int commandBytes) {
        this.setup = setup;
        this.commandBytes = commandBytes;
        final int leader = awaitLeader(setup);
        // If the leader will be killed, the client also needs the addresses of the other nodes.
        client = setup.killsNodes() ? Client.builder().endpoints(urls(setup)).build() : client(setup, leader);
        store = client.getKVClient();
    }

    static Client client(final PeerSetup setup, final int node) {
        return Client.builder()
                .endpoints(EtcdApiSystem.url(setup, node, EtcdApiSystem.CLIENT_PORT))
                .build();
    }

    private static String[] urls(final PeerSetup setup) {
        return IntStream.range(0, setup.nodes())
                .mapToObj(node -> EtcdApiSystem.url(setup, node, EtcdApiSystem.CLIENT_PORT))
                .toArray(String[]::new);
    }

    static int awaitLeader(final PeerSetup setup) {
        final long deadlineNs = System.nanoTime() + PeerSetup.CONNECT_TIMEOUT.toNanos();
        while (System.nanoTime() - deadlineNs < 0) {
            for (int node = 0; node < setup.nodes(); node++) {
                if (isLeader(setup, node)) {
                    return node;
                }
            }
        }
        throw new IllegalStateException("no leader was found within " + PeerSetup.CONNECT_TIMEOUT.toSeconds() + " s");
    }

    private static boolean isLeader(final PeerSetup setup, final int node) {
        try (Client asking = client(setup, node)) {
            final StatusResponse status = asking.getMaintenanceClient()
                    .statusMember(EtcdApiSystem.url(setup, node, EtcdApiSystem.CLIENT_PORT))
                    .get(STATUS_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            return status.getLeader() != 0 && status.getHeader().getMemberId() == status.getLeader();
        } catch (final ExecutionException | TimeoutException e) {
            LockSupport.parkNanos(PAUSE_NS);
            return false;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while looking for the leader", e);
        }
    }

    @Override
    public boolean offer(final long tag) {
        // Use a new array for each command, because the client keeps the bytes until it has sent them.
        final byte[] value = new byte[commandBytes];
        ByteBuffer.wrap(value).putLong(tag);
        final Future<PutResponse> unused = store.put(KEY, ByteSequence.from(value))
                .whenComplete((answer, error) -> onAnswer(tag, error == null ? null : error.toString()));
        return true;
    }

    @Override
    public int leader() {
        return awaitLeader(setup);
    }

    @Override
    public void close() {
        store.close();
        client.close();
    }
}
