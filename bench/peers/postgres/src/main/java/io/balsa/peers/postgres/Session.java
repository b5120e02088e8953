package io.balsa.peers.postgres;

import io.balsa.bench.peers.system.Account;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;

/**
 * One connection that runs serializable transfers. A transfer updates both rows in one scan of the index, so all lock in the same order.
 *
 * <p>Threading: one thread at a time.
 */
final class Session implements AutoCloseable {
    /** The codes of a serialization failure and of a deadlock. */
    private static final Set<String> CONFLICTS = Set.of("40001", "40P01");

    private static final String READ = "select id, balance, bookings from accounts where id in (?, ?)";

    /** The driver sends the begin with the read, and both of these statements together. So a transfer takes two round trips. */
    private static final String WRITE = "update accounts set balance = case id when ? then ? else ? end,"
            + " bookings = case id when ? then ? else ? end where id in (?, ?); commit";

    private static final String BOOK = "update accounts set balance = balance + case id when ? then ? else ? end,"
            + " bookings = bookings + 1 where id in (?, ?)";

    private final Connection connection;
    private final boolean isOneStatement;
    private final PreparedStatement read;
    private final PreparedStatement write;

    /** Takes over the connection. */
    Session(final Connection connection, final boolean isOneStatement) throws SQLException {
        this.connection = connection;
        this.isOneStatement = isOneStatement;
        connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        connection.setAutoCommit(isOneStatement);
        read = connection.prepareStatement(READ);
        write = connection.prepareStatement(isOneStatement ? BOOK : WRITE);
    }

    /** Returns false if a conflict has aborted the transfer. */
    boolean tryTransfer(final int from, final int to, final long amount) throws SQLException {
        try {
            if (isOneStatement) {
                execute(write, from, -amount, amount, from, to);
            } else {
                readAndWrite(from, to, amount);
            }
            return true;
        } catch (final SQLException e) {
            if (!isOneStatement) {
                connection.rollback();
            }
            if (!CONFLICTS.contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }
            return false;
        }
    }

    private void readAndWrite(final int from, final int to, final long amount) throws SQLException {
        final Account[] both = new Account[2];
        execute(read, from, to);
        try (ResultSet rows = read.getResultSet()) {
            while (rows.next()) {
                both[rows.getLong(1) == from ? 0 : 1] = new Account(rows.getLong(2), rows.getLong(3));
            }
        }
        final Account source = both[0].book(-amount);
        final Account target = both[1].book(amount);
        execute(write, from, source.balance(), target.balance(), from, source.bookings(), target.bookings(), from, to);
    }

    private static void execute(final PreparedStatement statement, final long... parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setLong(i + 1, parameters[i]);
        }
        statement.execute();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
