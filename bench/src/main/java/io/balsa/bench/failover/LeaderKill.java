package io.balsa.bench.failover;

import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.CommandPort;
import io.balsa.bench.load.LoadGenerator;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.load.RunningLoad;
import io.balsa.bench.stats.LatencyTrack;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Kills the leader of any system under an open loop. Records which commands were acknowledged, and when the first command was acknowledged
 * that had been sent after the kill. Only a new leader can answer such a command.
 *
 * <p>Threading: one thread; the load has its own.
 */
public final class LeaderKill {
    private static final long NOT_YET = Long.MAX_VALUE;
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Ledger ledger;
    private final BitSet acknowledged = new BitSet();
    private long killNs;
    private volatile boolean isDead;
    private volatile long recoveredNs = NOT_YET;

    /** Kills a node, and waits until its process has ended. */
    @FunctionalInterface
    public interface Killer {
        /** Kills the node. */
        void kill() throws IOException;
    }

    /** Prepares one kill. The tags of the port must start at 0. */
    public LeaderKill(final CommandPort port) {
        ledger = new Ledger(port);
    }

    /** Starts the load. */
    public RunningLoad start(final int ratePerSecond, final LoadWindow window, final LatencyTrack track) {
        return new RunningLoad(
                List.of(LoadGenerator.of(ledger, 0, Arrivals.constant(ratePerSecond), window, track, null)));
    }

    /** Kills the leader now, and returns the time of the kill on the monotonic clock. */
    public long kill(final Killer killer) throws IOException {
        killNs = System.nanoTime();
        killer.kill();
        isDead = true;
        return killNs;
    }

    /** Waits until the cluster has recovered, or the load has ended. */
    public void awaitRecovery(final RunningLoad load) throws InterruptedException {
        boolean isRunning = true;
        while (isRunning && recoveredNs == NOT_YET) {
            isRunning = load.await(System.nanoTime() + LOOK_NS);
        }
    }

    /** Returns the time from the kill to the first acknowledgement of a later command; null if there was none. */
    public @Nullable Long recoveryNs() {
        return recoveredNs == NOT_YET ? null : recoveredNs - killNs;
    }

    /** Returns the tags of the acknowledged commands, once the load has ended. */
    BitSet acknowledged() {
        return acknowledged;
    }

    private final class Ledger implements CommandPort, CommandPort.AnswerHandler {
        private final CommandPort port;
        private AnswerHandler handler = (tag, failure) -> {};
        private long firstTagAfterKill = NOT_YET;

        Ledger(final CommandPort port) {
            this.port = port;
        }

        @Override
        public boolean offer(final long tag) {
            // Look before sending. Otherwise a command sent before the kill could count as sent after it.
            final boolean isAfterKill = isDead;
            final boolean isTaken = port.offer(tag);
            if (isTaken && isAfterKill && firstTagAfterKill == NOT_YET) {
                firstTagAfterKill = tag;
            }
            return isTaken;
        }

        @Override
        public void poll(final AnswerHandler answers, final long maxWaitNs) {
            handler = answers;
            port.poll(this, maxWaitNs);
        }

        @Override
        public void wakeup() {
            port.wakeup();
        }

        @Override
        public void onAnswer(final long tag, final @Nullable String failure) {
            if (failure == null) {
                acknowledged.set((int) tag);
                if (tag >= firstTagAfterKill && recoveredNs == NOT_YET) {
                    recoveredNs = System.nanoTime();
                }
            }
            handler.onAnswer(tag, failure);
        }
    }
}
