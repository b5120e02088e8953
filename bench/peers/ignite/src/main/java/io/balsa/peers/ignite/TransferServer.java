package io.balsa.peers.ignite;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.ignite.Ignite;
import org.apache.ignite.table.RecordView;
import org.apache.ignite.table.Tuple;
import org.apache.ignite.tx.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * Runs the transfers of one connection in a node.
 *
 * <pre>
 *   request   long id, int from, int to, long amount
 *   answer    long id, UTF failure; empty after a commit
 * </pre>
 */
final class TransferServer {
    private static final System.Logger LOG = System.getLogger(TransferServer.class.getName());

    private static final int MOST_RETRIES = 100;
    private static final long FIRST_PAUSE_US = 8_000;
    private static final int MOST_DOUBLINGS = 8;

    private final Ignite ignite;
    private final RecordView<Tuple> table;
    private final DataInputStream in;
    private final DataOutputStream out;

    TransferServer(final Ignite ignite, final Socket socket) throws IOException {
        this.ignite = ignite;
        table = ignite.tables().table(Rows.TABLE).recordView();
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }

    /** Serves requests until the connection ends. */
    void serve() {
        try {
            while (true) {
                final long id = in.readLong();
                final int from = in.readInt();
                final int to = in.readInt();
                final long amount = in.readLong();
                final var unused =
                        run(tx -> transfer(tx, from, to, amount), 0).whenComplete((done, error) -> answer(id, error));
            }
        } catch (final IOException e) {
            LOG.log(Level.INFO, "the client has left: " + e);
        }
    }

    /** One step follows the other, so that none is under way when a conflict aborts the transaction. */
    private CompletableFuture<Void> transfer(final Transaction tx, final int from, final int to, final long amount) {
        return table.getAsync(tx, Rows.key(from))
                .thenCompose(source -> table.getAsync(tx, Rows.key(to))
                        .thenCompose(target ->
                                book(tx, from, source, -amount).thenCompose(booked -> book(tx, to, target, amount))));
    }

    private CompletableFuture<Void> book(final Transaction tx, final int id, final Tuple row, final long amount) {
        return table.upsertAsync(tx, Rows.row(id, Rows.account(row).book(amount)));
    }

    /** Ignite's own {@code runInTransactionAsync} retries without a pause, so new read locks can starve a writer for ever. */
    @SuppressWarnings("FutureReturnValueIgnored") // The last step unwraps the inner future.
    private CompletableFuture<Void> run(final Function<Transaction, CompletableFuture<Void>> work, final int retries) {
        return ignite.transactions()
                .beginAsync()
                .thenCompose(tx -> work.apply(tx)
                        .handle((done, error) -> error == null
                                ? tx.commitAsync()
                                : tx.rollbackAsync()
                                        .thenCompose(undone -> retries == MOST_RETRIES
                                                ? CompletableFuture.<Void>failedFuture(error)
                                                : pause(retries).thenCompose(over -> run(work, retries + 1))))
                        .thenCompose(outcome -> outcome));
    }

    private static CompletableFuture<Boolean> pause(final int retries) {
        final long micros = ThreadLocalRandom.current().nextLong(FIRST_PAUSE_US << Math.min(retries, MOST_DOUBLINGS));
        return new CompletableFuture<Boolean>().completeOnTimeout(true, micros, TimeUnit.MICROSECONDS);
    }

    private synchronized void answer(final long id, final @Nullable Throwable error) {
        try {
            out.writeLong(id);
            out.writeUTF(error == null ? "" : "%.1000s".formatted(error));
            out.flush();
        } catch (final IOException e) {
            LOG.log(Level.INFO, "the client has left: " + e);
        }
    }
}
