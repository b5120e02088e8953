package io.balsa.peers.postgres;

import io.balsa.bench.peers.system.Account;
import io.balsa.bench.peers.system.Bank;
import io.balsa.bench.peers.system.PeerSetup;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;

/** The accounts in PostgreSQL, behind a pool of connections. A transfer waits for a connection, and that time counts as latency. */
final class PostgresAccounts implements Bank.Accounts {
    private static final System.Logger LOG = System.getLogger(PostgresAccounts.class.getName());

    /** The last used session comes first, so there are only as many in use as there are threads. */
    private final Deque<Session> idle = new ConcurrentLinkedDeque<>();

    private final AtomicLong retries = new AtomicLong();
    private final Connection auditor;
    private ExecutorService threads = Executors.newSingleThreadExecutor();

    PostgresAccounts(
            final PostgresServers servers, final PeerSetup setup, final boolean isOneStatement, final int connections)
            throws SQLException {
        auditor = servers.connect(setup);
        for (int i = 0; i < connections; i++) {
            idle.add(new Session(servers.connect(setup), isOneStatement));
        }
    }

    /** Uses this many of the connections from now on. No transfer may be outstanding. */
    void use(final int connections) {
        threads.shutdown();
        threads = Executors.newFixedThreadPool(connections);
    }

    @Override
    public CompletableFuture<?> transfer(final int from, final int to, final long amount) {
        final CompletableFuture<Boolean> outcome = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                run(from, to, amount);
                outcome.complete(true);
            } catch (final SQLException | RuntimeException e) {
                outcome.completeExceptionally(e);
            }
        });
        return outcome;
    }

    private void run(final int from, final int to, final long amount) throws SQLException {
        final Session session = idle.pop();
        try {
            while (!session.tryTransfer(from, to, amount)) {
                retries.incrementAndGet();
            }
        } finally {
            idle.push(session);
        }
    }

    @Override
    public Account sum() {
        LOG.log(Level.INFO, "retries=" + retries);
        try (Statement statement = auditor.createStatement();
                ResultSet row = statement.executeQuery("select sum(balance), sum(bookings) from accounts")) {
            row.next();
            return new Account(row.getLong(1), row.getLong(2));
        } catch (final SQLException e) {
            throw new IllegalStateException("the accounts cannot be read: cause=" + e, e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        CloseHelper.closeAll(idle);
        CloseHelper.close(auditor);
    }
}
