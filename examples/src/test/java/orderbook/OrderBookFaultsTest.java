package orderbook;

import io.balsa.testkit.Simulated;
import io.balsa.testkit.UnderFaults;
import java.util.Arrays;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;

class OrderBookFaultsTest {
    @UnderFaults
    void shouldKeepAllBooksEqual(final long seed) {
        Simulated.clusterOnBuffers(OrderBook::new)
                .commands(OrderBookFaultsTest::command)
                .queries(random -> new byte[0])
                .check(seed);
    }

    /** Some commands have a bad quantity, an unknown type, or too few bytes. */
    private static byte[] command(final Random random) {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[Messages.ORDER_LENGTH]);
        final long type = random.nextInt(20) == 0 ? 99 : random.nextBoolean() ? Messages.BUY : Messages.SELL;
        final int length = random.nextInt(10) == 0
                ? Messages.subscription(command)
                : Messages.order(
                        command, type, 0, random.nextInt(95, 105), random.nextInt(-1, 20), random.nextInt(500));
        return Arrays.copyOf(command.byteArray(), random.nextInt(20) == 0 ? random.nextInt(length) : length);
    }
}
