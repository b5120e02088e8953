package io.balsa.faults.registers;

import io.balsa.client.BalsaClient;
import io.balsa.faults.hard.GreedyClient;
import io.balsa.simulation.SimRandom;
import java.util.concurrent.CompletableFuture;

/**
 * A client of the {@link SlowService} with default settings. It relies on the promise that a call waits for room.
 *
 * @param closer closes the client
 */
record GreedyCaller(BalsaClient client, Runnable closer) implements GreedyClient {
    private static final byte[] SHORT = SlowService.request(0, Long.BYTES);
    private static final byte[] LONG_REPLY = SlowService.request(0, LONG_BYTES);
    private static final byte[] LONG = SlowService.request(LONG_BYTES, Long.BYTES);

    @Override
    public CompletableFuture<?> send(final Demand demand, final SimRandom random) {
        return switch (demand) {
            case SHORT_WRITES -> client.commandAsync(SHORT);
            case WRITES_WITH_LONG_REPLIES -> client.commandAsync(LONG_REPLY);
            case LONG_WRITES -> client.commandAsync(LONG);
            case LONG_READS -> client.queryAsync(LONG_REPLY);
        };
    }

    @Override
    public void close() {
        closer.run();
    }
}
