package io.balsa.peers.ignite;

import io.balsa.bench.peers.system.Account;
import org.apache.ignite.table.Tuple;

/** The table of accounts, as tuples. They need neither SQL nor reflection. */
final class Rows {
    static final String TABLE = "ACCOUNTS";

    /** Few partitions let Raft batch more. Balsa's accounts have at least as many ranges. */
    static final int PARTITIONS = 4;

    static final String COUNT_REPLICAS =
            "SELECT COUNT(*) FROM SYSTEM.LOCAL_ZONE_PARTITION_STATES WHERE ZONE_NAME = 'BANK' AND PARTITION_STATE = 'HEALTHY'";

    private Rows() {}

    static String createTable(final int replicas) {
        return """
                CREATE ZONE bank (PARTITIONS %d, REPLICAS %d) STORAGE PROFILES ['default'];
                CREATE TABLE %s (id INT, balance BIGINT, bookings BIGINT, PRIMARY KEY USING HASH (id)) ZONE bank;
                """.formatted(PARTITIONS, replicas, TABLE);
    }

    static Tuple key(final int id) {
        return Tuple.create().set("ID", id);
    }

    static Tuple row(final int id, final Account account) {
        return key(id).set("BALANCE", account.balance()).set("BOOKINGS", account.bookings());
    }

    static Account account(final Tuple row) {
        return new Account(row.longValue("BALANCE"), row.longValue("BOOKINGS"));
    }
}
