package io.balsa.faults.hard;

import io.balsa.simulation.SimRandom;
import java.util.concurrent.CompletableFuture;

/** One client of the {@link Greed}. Its calls touch nothing that a checker looks at. Threading: one thread sends; any closes. */
public interface GreedyClient extends AutoCloseable {
    /** Length of a long command, value or reply. It fits the default limits. */
    int LONG_BYTES = 60_000;

    /** The kinds of calls. Short replies come first, because they invite a client to send more. */
    enum Demand {
        SHORT_WRITES,
        WRITES_WITH_LONG_REPLIES,
        LONG_WRITES,
        LONG_READS
    }

    /** Starts a call. It may wait for room. */
    CompletableFuture<?> send(Demand demand, SimRandom random);

    /** Returns how many calls may be open. Only a client that does not wait for room needs a limit. */
    default int mostOpenCalls() {
        return Integer.MAX_VALUE;
    }

    default Outcome outcomeOf(final Throwable error) {
        return Outcome.of(error);
    }

    @Override
    void close();
}
