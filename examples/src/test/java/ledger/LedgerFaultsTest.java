package ledger;

import io.balsa.testkit.Simulated;
import io.balsa.testkit.UnderFaults;
import java.util.Random;

class LedgerFaultsTest {
    @UnderFaults
    void shouldKeepAllCopiesEqual(final long seed) {
        Simulated.cluster(Ledger::new)
                .commands(LedgerFaultsTest::command)
                .queries(LedgerFaultsTest::account)
                .check(seed);
    }

    private static Ledger.Command command(final Random random) {
        return random.nextInt(10) == 0
                ? new Ledger.Open(account(random), 100)
                : new Ledger.Transfer(account(random), account(random), random.nextInt(50));
    }

    private static String account(final Random random) {
        return "a" + random.nextInt(5);
    }
}
