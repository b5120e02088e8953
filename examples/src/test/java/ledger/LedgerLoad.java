package ledger;

import io.balsa.bench.workload.TypedWorkload;

/** What the clients of the ledger send: four transfers for each query of a balance. */
public final class LedgerLoad extends TypedWorkload<Ledger.Command, String, Long> {
    private static final int ACCOUNTS = 10_000;

    public LedgerLoad() {
        super(Ledger.CODECS);
        prepare(ACCOUNTS, number -> new Ledger.Open(account(number), 1_000)).mayBeRejected("account exists");
        command("transfer", 80, random -> transfer(random.nextInt(ACCOUNTS))).mayBeRejected("not enough money");
        query("balance", 20, random -> account(random.nextInt(ACCOUNTS))).check(balance -> balance >= 0);
    }

    private static Ledger.Transfer transfer(final int from) {
        return new Ledger.Transfer(account(from), account((from + 1) % ACCOUNTS), 1);
    }

    private static String account(final long number) {
        return "account-" + number;
    }
}
