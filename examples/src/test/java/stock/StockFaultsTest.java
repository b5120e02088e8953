package stock;

import io.balsa.testing.Thorough;
import io.balsa.testkit.Simulated;
import io.balsa.testkit.UnderFaults;
import java.util.List;
import java.util.Random;

@Thorough
class StockFaultsTest {
    @UnderFaults
    void shouldKeepAllCopiesEqual(final long seed) {
        Simulated.cluster(Stock::new)
                .commands(StockFaultsTest::command)
                .queries(StockFaultsTest::article)
                .check(seed);
    }

    private static Stock.Command command(final Random random) {
        return switch (random.nextInt(4)) {
            case 0 -> new Stock.Deliver(article(random), 1);
            case 1 -> new Stock.Buy(random.nextInt(200));
            default -> new Stock.Hold(List.of(article(random), article(random)), random.nextInt(3000));
        };
    }

    private static String article(final Random random) {
        return "a" + random.nextInt(5);
    }
}
