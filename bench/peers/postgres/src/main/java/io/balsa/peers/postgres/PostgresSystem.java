package io.balsa.peers.postgres;

import io.balsa.bench.load.LoadGenerator;
import io.balsa.bench.load.LoadResult;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.peers.system.Account;
import io.balsa.bench.peers.system.Bank;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.StoreSystem;
import io.balsa.bench.stats.LatencyTrack;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * PostgreSQL, with one table of accounts. The client reads both accounts and then writes them; this is also the variant {@code client}. In
 * the variant {@code statement}, one statement does the whole transfer.
 */
public final class PostgresSystem implements StoreSystem {
    private static final System.Logger LOG = System.getLogger(PostgresSystem.class.getName());

    /** The numbers of connections that are tried. */
    private static final List<Integer> POOLS = List.of(64, 32, 16, 8, 4);

    /** The first pass over all pools only warms the client up. */
    private static final int PASSES = 4;

    private static final long LEAD_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long TRY_NS = TimeUnit.MILLISECONDS.toNanos(600);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final PostgresServers servers = new PostgresServers();
    private final Bank bank = new Bank();
    private final Map<StoreLoad, String> chosenPools = new LinkedHashMap<>();
    private final boolean isOneStatement;

    /** Called by the service loader. */
    public PostgresSystem() {
        this(false);
    }

    private PostgresSystem(final boolean isOneStatement) {
        this.isOneStatement = isOneStatement;
    }

    @Override
    public String name() {
        return "postgres";
    }

    @Override
    public PeerSystem variant(final String variant) {
        return switch (variant) {
            case "client" -> new PostgresSystem(false);
            case "statement" -> new PostgresSystem(true);
            default -> StoreSystem.super.variant(variant);
        };
    }

    @Override
    public String title() {
        return "PostgreSQL " + PostgresServers.installation().getFileName()
                + (isOneStatement ? ", one statement" : ", read then write")
                + (chosenPools.isEmpty() ? "" : ", " + String.join(" then ", chosenPools.values()) + " connections");
    }

    @Override
    public boolean supports(final StoreLoad.Kind kind) {
        return kind == StoreLoad.Kind.TRANSFER;
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        return servers.command(setup, node);
    }

    @Override
    public void fill(final PeerSetup setup, final StoreLoad load, final int valueBytes) {
        awaitStandbys(setup);
        try (Connection connection = servers.connect(setup);
                Statement statement = connection.createStatement()) {
            // With room in each page, an update does not touch the index.
            statement.execute("create table accounts (id bigint primary key, balance bigint not null,"
                    + " bookings bigint not null) with (fillfactor = 80)");
            statement.execute("insert into accounts select id, %d, 0 from generate_series(0, %d) id"
                    .formatted(Account.OPENING.balance(), load.keys() - 1));
            statement.execute("vacuum freeze analyze accounts");
        } catch (final SQLException e) {
            throw new IllegalStateException("the accounts cannot be created: cause=" + e, e);
        }
    }

    private void awaitStandbys(final PeerSetup setup) {
        final long startNs = System.nanoTime();
        String found = "";
        while (System.nanoTime() - startNs < PeerSetup.CONNECT_TIMEOUT.toNanos()) {
            try (Connection connection = servers.connect(setup);
                    Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery(
                            "select count(*) from pg_stat_replication where sync_state = 'quorum' and state = 'streaming'")) {
                if (row.next() && row.getInt(1) == setup.nodes() - 1) {
                    return;
                }
                found = row.getString(1);
            } catch (final SQLException e) {
                found = e.toString();
            }
            LockSupport.parkNanos(RETRY_NS);
        }
        throw new IllegalStateException("timed out waiting for PostgreSQL's synchronous standbys: expected="
                + (setup.nodes() - 1) + ", found=" + found + "; see the logs in the run's folder nodes");
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final StoreLoad load, final int valueBytes) {
        try {
            final PostgresAccounts accounts =
                    new PostgresAccounts(servers, setup, isOneStatement, Collections.max(POOLS));
            final int best = bestPool(load, accounts);
            accounts.use(best);
            chosenPools.put(load, Integer.toString(best));
            return bank.client(load, accounts);
        } catch (final SQLException e) {
            throw new IllegalStateException("a client cannot connect: cause=" + e, e);
        }
    }

    /** The pools take turns, so that a slow moment of the machine does not decide. */
    private int bestPool(final StoreLoad load, final PostgresAccounts accounts) {
        final Map<Integer, Long> transfers = new TreeMap<>();
        for (int pass = 0; pass < PASSES; pass++) {
            for (final int pool : POOLS) {
                accounts.use(pool);
                final long answered = tryOut(bank.uncheckedClient(load, accounts));
                transfers.merge(pool, pass == 0 ? 0 : answered, Long::sum);
            }
        }
        LOG.log(Level.INFO, "transfers in equal times, by connections: " + transfers);
        return Collections.max(transfers.entrySet(), Map.Entry.comparingByValue())
                .getKey();
    }

    private static long tryOut(final PeerClient client) {
        final LoadWindow window =
                LoadWindow.of(System.nanoTime(), LEAD_NS, TRY_NS, PeerSetup.CONNECT_TIMEOUT.toNanos());
        final LoadResult result = LoadGenerator.of(
                        client, Collections.max(POOLS), null, window, LatencyTrack.unread(), null)
                .run();
        if (result.refused() + result.unanswered() > 0) {
            throw new IllegalStateException("the trial of connections failed: " + result.failure(0));
        }
        return result.answered();
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final int commandBytes) {
        throw new UnsupportedOperationException("PostgreSQL takes only transfers");
    }
}
