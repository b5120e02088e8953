package io.balsa.faults.hard;

import io.balsa.faults.hard.GreedyClient.Demand;
import io.balsa.rig.Background;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Many clients that send as fast as they can, without waiting for answers. Each goes through the {@link Demand}s in turn.
 *
 * <p>Threading: the thread of the run. Each client has a thread of its own.
 */
public final class Greed implements AutoCloseable {
    public static final int CLIENTS = 24;

    private static final long DEMAND_NS = TimeUnit.SECONDS.toNanos(4);
    /** A client whose calls fail at once would otherwise take a whole processor. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Judge judge;
    private final long seed;
    private final List<Sender> senders = new ArrayList<>();
    private final List<CompletableFuture<Void>> threads = new ArrayList<>();
    private final Map<Demand, Long> answered = new EnumMap<>(Demand.class);
    private volatile boolean isClosed;

    public Greed(final Judge judge, final long seed) {
        this.judge = judge;
        this.seed = seed;
    }

    /** Starts a client, and closes it in the end. */
    public void add(final GreedyClient client) {
        final Sender sender = new Sender(client, SimRandom.of(seed, "greed", senders.size()), senders.size());
        senders.add(sender);
        threads.add(Background.run(sender));
    }

    private final class Sender implements Runnable {
        private final GreedyClient client;
        private final SimRandom random;
        private final Demand firstDemand;
        private final Semaphore room;
        private volatile boolean wasRejected;

        Sender(final GreedyClient client, final SimRandom random, final int number) {
            // With full queues, a short run would not reach the later demands if all clients began with the first.
            firstDemand = Demand.values()[number % Demand.values().length];
            this.client = client;
            this.random = random;
            room = new Semaphore(client.mostOpenCalls());
        }

        @Override
        public void run() {
            Demand demand = firstDemand;
            long sinceNs = System.nanoTime();
            for (room.acquireUninterruptibly(); !isClosed; room.acquireUninterruptibly()) {
                final long beginNs = System.nanoTime();
                // A client that has waited long for room skips no demand.
                if (beginNs - sinceNs > DEMAND_NS) {
                    demand = Demand.values()[(demand.ordinal() + 1) % Demand.values().length];
                    sinceNs = beginNs;
                }
                final Demand sent = demand;
                final CompletableFuture<?> unused =
                        client.send(sent, random).whenComplete((answer, error) -> onEnd(sent, beginNs, error));
                if (wasRejected) {
                    wasRejected = false;
                    LockSupport.parkNanos(PAUSE_NS);
                }
            }
        }

        private void onEnd(final Demand demand, final long beginNs, final @Nullable Throwable error) {
            final Throwable cause = error instanceof CompletionException ? error.getCause() : error;
            if (cause != null) {
                wasRejected = true;
                judge.onCall(beginNs, System.nanoTime(), client.outcomeOf(cause), cause.toString());
            } else {
                judge.onCall(beginNs, System.nanoTime(), Outcome.ANSWERED, "");
                onAnswered(demand);
            }
            room.release();
        }
    }

    private synchronized void onAnswered(final Demand demand) {
        answered.merge(demand, 1L, Long::sum);
    }

    public synchronized String summary() {
        return senders.size() + " clients, answered: " + answered;
    }

    /** Throws the exception that has ended the thread of a client, if there is one. */
    public void requireRunning() {
        threads.forEach(thread -> thread.getNow(null));
    }

    /** A system that refuses all calls of one kind has not shown that it bears them. */
    public synchronized void check() {
        SimViolation.require(
                answered.size() == Demand.values().length,
                "coverage",
                "a kind of greedy call was never answered: answered=%s",
                answered);
    }

    /** Ends the clients without waiting for their open calls. */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            senders.stream()
                    .map(sender -> Background.run(sender.client::close))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }
}
