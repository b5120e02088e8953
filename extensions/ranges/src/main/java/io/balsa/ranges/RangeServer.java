package io.balsa.ranges;

import io.balsa.client.ClientConfig;
import io.balsa.disk.OwnerOnly;
import io.balsa.monitoring.Logs;
import io.balsa.node.ListenAddress;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import io.balsa.ranges.client.ConnectedGroups;
import io.balsa.ranges.keeper.Keeper;
import io.balsa.ranges.keeper.KeeperRules;
import io.balsa.ranges.server.Copies;
import io.balsa.ranges.server.Founding;
import io.balsa.ranges.server.HostSettings;
import io.balsa.ranges.server.Machines;
import io.balsa.ranges.server.StoreMetrics;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.statemachine.StateMemory;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/**
 * One host of the range store, in this process. The first three hosts of {@link NodeConfig#members} found the store when all members run.
 *
 * <p>Threading: any thread.
 */
public final class RangeServer implements AutoCloseable {
    private static final System.Logger LOG = Logs.named("io.balsa.ranges");

    private final SharedDatabase database;
    private final RaftHost host;
    private final ConnectedGroups groups;
    private final Keeper keeper;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread = new Thread(this::keep, "balsa-ranges-keeper");
    private final Thread copies;

    private RangeServer(final SharedDatabase database, final NodeConfig config, final RangeSettings settings) {
        this.database = database;
        final Machines machines = new Machines(database, settings.memoryBytes());
        host = RaftHost.launch(config, machines::create);
        copies = new Thread(new Copies(host, closing), "balsa-ranges-copies");
        groups = new ConnectedGroups(ClientConfig.of(host));
        keeper = new Keeper(
                groups,
                machines.on(host),
                new KeeperRules(
                        settings.splitBytes(),
                        settings.splitRate(),
                        TimeUnit.MILLISECONDS.toNanos(settings.quietMs())));
        host.addMetrics(new StoreMetrics(keeper, machines.on(host)).all(settings.splitBytes()));
    }

    /**
     * Opens the data directory and the ports, and starts the host. Returns without waiting for the other hosts.
     *
     * @param config the settings of the host. Here, {@code placement} and {@code snapshot.retained} are 1 unless they are set, and the limits
     *     for commands and responses are raised to what the store needs
     * @throws IOException if the database cannot be opened
     */
    public static RangeServer launch(final NodeConfig config, final RangeSettings settings) throws IOException {
        final NodeConfig adapted = HostSettings.adapt(config);
        // The host checks this, too, but only after the database has changed its files.
        ListenAddress.of(config);
        settings.memoryWarning(StateMemory.machineBytes(), Runtime.getRuntime().maxMemory())
                .ifPresent(warning -> {
                    LOG.log(Level.WARNING, warning);
                    Logs.flush();
                });
        OwnerOnly.createDirectories(config.dataDirectory());
        final SharedDatabase database =
                SharedDatabase.open(config.dataDirectory().resolve("rocksdb"), settings.memoryBytes());
        try {
            final RangeServer server = new RangeServer(database, adapted, settings);
            server.thread.start();
            server.copies.start();
            return server;
        } catch (final RuntimeException | Error e) {
            database.close();
            throw e;
        }
    }

    /** Returns the host, for its status and its metrics, and for clients in this process. Do not create or remove its groups. */
    public RaftHost host() {
        return host;
    }

    private void keep() {
        final Founding founding = new Founding(host);
        try {
            do {
                try {
                    founding.advance();
                    keeper.tick();
                } catch (final RuntimeException e) {
                    LOG.log(Level.WARNING, "the keeper tries again after an error", e);
                }
            } while (host.failure() == null && !closing.await(Keeper.TICK_NS, TimeUnit.NANOSECONDS));
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Hands over the groups that this host leads, and closes it. */
    @Override
    public void close() {
        closing.countDown();
        copies.interrupt();
        try {
            thread.join();
            copies.join();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        CloseHelper.closeAll(groups, host, database);
    }
}
