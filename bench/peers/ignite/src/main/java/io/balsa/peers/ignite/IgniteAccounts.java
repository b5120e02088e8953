package io.balsa.peers.ignite;

import io.balsa.bench.peers.system.Account;
import io.balsa.bench.peers.system.Bank;
import io.balsa.bench.peers.system.PeerSetup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ignite.client.IgniteClient;
import org.apache.ignite.network.ClusterNode;
import org.apache.ignite.table.Table;
import org.apache.ignite.table.partition.Partition;
import org.apache.ignite.table.partition.PartitionManager;
import org.apache.ignite.tx.Transaction;
import org.apache.ignite.tx.TransactionOptions;

/** The accounts in Ignite. Ignite's client finds their nodes and reads their sum. */
final class IgniteAccounts implements Bank.Accounts {
    private static final int BATCH = 1_000;

    /** A read-only transaction may miss the last 1.5 seconds of other clients' commits. */
    private static final long STALE_MS = 2_000;

    private final IgniteClient client;
    private final Table table;
    private final Map<String, TransferLink> links = new HashMap<>();
    /** For each account, the link to its primary replica. */
    private final List<TransferLink> owners;

    /** Takes over the client. */
    IgniteAccounts(final IgniteClient client, final PeerSetup setup, final int count) {
        this.client = client;
        table = client.tables().table(Rows.TABLE);
        for (int node = 0; node < setup.nodes(); node++) {
            links.put(IgniteNode.name(node), new TransferLink(setup.port(node, IgniteNode.TRANSFER_PORT)));
        }
        final PartitionManager partitions = table.partitionManager();
        final Map<Partition, ClusterNode> primaries =
                partitions.primaryReplicasAsync().join();
        owners = IntStream.range(0, count)
                .mapToObj(id -> Objects.requireNonNull(
                        primaries.get(partitions.partitionAsync(Rows.key(id)).join())))
                .map(node -> Objects.requireNonNull(links.get(node.name())))
                .toList();
    }

    /** Divides the numbers of the accounts into batches. */
    static Stream<IntStream> batches(final int count) {
        return IntStream.iterate(0, first -> first < count, first -> first + BATCH)
                .mapToObj(first -> IntStream.range(first, Math.min(count, first + BATCH)));
    }

    @Override
    public CompletableFuture<?> transfer(final int from, final int to, final long amount) {
        return owners.get(from).transfer(from, to, amount);
    }

    @Override
    public Account sum() {
        new CompletableFuture<Boolean>()
                .completeOnTimeout(true, STALE_MS, TimeUnit.MILLISECONDS)
                .join();
        final Transaction tx = client.transactions().begin(new TransactionOptions().readOnly(true));
        final Account sum = batches(owners.size())
                .flatMap(batch ->
                        table.recordView().getAll(tx, batch.mapToObj(Rows::key).toList()).stream())
                .filter(Objects::nonNull)
                .map(Rows::account)
                .reduce(new Account(0, 0), Account::plus);
        tx.commit();
        return sum;
    }

    @Override
    public void close() {
        links.values().forEach(TransferLink::close);
        client.close();
    }
}
