package io.balsa.peers.ignite;

import io.balsa.bench.peers.system.Account;
import io.balsa.bench.peers.system.Bank;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.StoreSystem;
import io.balsa.rig.network.NetworkNamespace;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ignite.client.IgniteClient;
import org.apache.ignite.internal.properties.IgniteProductVersion;
import org.apache.ignite.sql.ResultSet;
import org.apache.ignite.sql.SqlRow;
import org.apache.ignite.table.RecordView;
import org.apache.ignite.table.Tuple;

/** Apache Ignite 3, with one table of accounts. */
public final class IgniteSystem implements StoreSystem {
    private static final System.Logger LOG = System.getLogger(IgniteSystem.class.getName());

    /** Ignite's code is large, so its nodes start slowly on few cores. */
    private static final long START_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(5);

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /** The packages that Ignite's own start script opens, beside those of all systems. */
    private static final List<String> OPENED = List.of(
            "java.io",
            "java.lang",
            "java.lang.invoke",
            "java.lang.reflect",
            "java.math",
            "java.time",
            "java.util",
            "jdk.internal.access",
            "sun.security.x509");

    private final Bank bank = new Bank();

    /** Called by the service loader. */
    public IgniteSystem() {}

    @Override
    public String name() {
        return "ignite";
    }

    @Override
    public String title() {
        NetworkNamespace.checkAvailable();
        return "Apache Ignite " + IgniteProductVersion.CURRENT_VERSION;
    }

    @Override
    public boolean supports(final StoreLoad.Kind kind) {
        return kind == StoreLoad.Kind.TRANSFER;
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        final Stream<String> flags = Stream.concat(
                Stream.of("-Xms3g", "-Xmx3g", "-XX:G1HeapRegionSize=32M", "-Dio.netty.tryReflectionSetAccessible=true"),
                OPENED.stream().map(name -> "--add-opens=java.base/" + name + "=ALL-UNNAMED"));
        return setup.java(IgniteNode.class, node, flags.toArray(String[]::new));
    }

    @Override
    public void fill(final PeerSetup setup, final StoreLoad load, final int valueBytes) {
        try (IgniteClient client = retry(() -> open(setup))) {
            // A zone gets replicas only on the nodes that have joined.
            awaitCount("nodes", setup.nodes(), () -> client.cluster().nodes().size());
            client.sql().executeScript(Rows.createTable(setup.nodes()));
            awaitCount("replicas", Rows.PARTITIONS * setup.nodes(), () -> {
                try (ResultSet<SqlRow> rows = client.sql().execute(null, Rows.COUNT_REPLICAS)) {
                    return rows.next().longValue(0);
                }
            });
            final RecordView<Tuple> table = client.tables().table(Rows.TABLE).recordView();
            IgniteAccounts.batches(load.keys())
                    .forEach(batch -> table.upsertAll(
                            null,
                            batch.mapToObj(id -> Rows.row(id, Account.OPENING)).toList()));
        }
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final StoreLoad load, final int valueBytes) {
        return bank.client(load, new IgniteAccounts(open(setup), setup, load.keys()));
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final int commandBytes) {
        throw new UnsupportedOperationException("Ignite takes only transfers");
    }

    private static IgniteClient open(final PeerSetup setup) {
        return IgniteClient.builder()
                .addresses(setup.addresses(IgniteNode.CLIENT_PORT).split(",", -1))
                .build();
    }

    private static void awaitCount(final String what, final int expected, final LongSupplier count) {
        retry(() -> {
            final long found = count.getAsLong();
            if (found != expected) {
                throw new IllegalStateException(
                        "some " + what + " are missing: found=" + found + ", expected=" + expected);
            }
            return found;
        });
    }

    /** Repeats a step until the cluster has started far enough. Ignite also throws checked exceptions that it does not declare. */
    static <T> T retry(final Supplier<T> step) {
        final long startNs = System.nanoTime();
        while (true) {
            try {
                return step.get();
            } catch (final Exception e) {
                if (System.nanoTime() - startNs > START_TIMEOUT_NS) {
                    throw new IllegalStateException("timed out waiting for Ignite to start: cause=" + e, e);
                }
                LOG.log(Level.INFO, "not started yet: " + e.getMessage());
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }
}
