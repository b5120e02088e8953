package io.balsa.peers.etcd;

import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.StoreSystem;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

/** A system that serves etcd's API. All systems with this API are measured with the same clients. */
abstract class EtcdApiSystem implements StoreSystem {
    static final int CLIENT_PORT = 0;
    static final int PEER_PORT = 1;

    /** The highest number of keys that etcd accepts in a transaction. */
    private static final int KEYS_PER_TXN = 128;

    private static final int OUTSTANDING_TXNS = 8;

    @Override
    public final boolean supports(final StoreLoad.Kind kind) {
        return !kind.isYcsb() && kind != StoreLoad.Kind.TRANSFER && kind != StoreLoad.Kind.RESTART;
    }

    @Override
    public final PeerClient connect(final PeerSetup setup, final int commandBytes) {
        return new EtcdClient(setup, commandBytes);
    }

    @Override
    public final PeerClient connect(final PeerSetup setup, final StoreLoad load, final int valueBytes) {
        final int leader = EtcdClient.awaitLeader(setup);
        return new StoreClients(
                new InetSocketAddress(setup.host(leader), setup.port(leader, CLIENT_PORT)),
                leader,
                setup.clients(),
                StoreRequests.watches(load),
                load.kind() == StoreLoad.Kind.KUBERNETES
                        ? new KubernetesRequests(load, revisions(setup, leader))::next
                        : new StoreRequests(load, valueBytes)::next);
    }

    /** Returns the revision of each key's last change, which kube-apiserver has in its cache. */
    private static long[] revisions(final PeerSetup setup, final int leader) {
        final GetOption all =
                GetOption.builder().isPrefix(true).withKeysOnly(true).build();
        try (Client client = EtcdClient.client(setup, leader)) {
            return client
                    .getKVClient()
                    .get(ByteSequence.from(StoreRequests.PREFIX, StandardCharsets.UTF_8), all)
                    .join()
                    .getKvs()
                    .stream()
                    .mapToLong(KeyValue::getModRevision)
                    .toArray();
        }
    }

    @Override
    public final void fill(final PeerSetup setup, final StoreLoad load, final int valueBytes) {
        final int keys = load.keys();
        final ByteSequence value = ByteSequence.from(new byte[valueBytes]);
        final Queue<CompletableFuture<?>> outstanding = new ArrayDeque<>();
        try (Client client = EtcdClient.client(setup, EtcdClient.awaitLeader(setup))) {
            for (int first = 0; first < keys; first += KEYS_PER_TXN) {
                final Op[] puts = IntStream.range(first, Math.min(keys, first + KEYS_PER_TXN))
                        .mapToObj(key -> Op.put(ByteSequence.from(StoreRequests.key(key)), value, PutOption.DEFAULT))
                        .toArray(Op[]::new);
                outstanding.add(client.getKVClient().txn().Then(puts).commit());
                if (outstanding.size() == OUTSTANDING_TXNS) {
                    outstanding.remove().join();
                }
            }
            outstanding.forEach(CompletableFuture::join);
        } catch (final CompletionException e) {
            throw new IllegalStateException("the store could not be filled: cause=" + e.getCause(), e);
        }
    }

    static String url(final PeerSetup setup, final int node, final int port) {
        return "http://" + setup.address(node, port);
    }
}
