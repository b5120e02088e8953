package io.balsa.bench.measure;

import io.balsa.bench.load.CommandPort;
import io.balsa.bench.load.ForwardingPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Kills the leader of any system under an open loop. The cluster has recovered when it acknowledges a command that was sent after the kill,
 * because only a new leader can do so. Failed commands are not sent again.
 *
 * <p>Threading: one thread; the load has its own.
 */
public final class FailoverTrial {
    private static final long NOT_YET = Long.MAX_VALUE;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private FailoverTrial() {}

    /** Kills nodes. */
    @FunctionalInterface
    public interface Killer {
        /** Kills a node, and waits until its process has ended. */
        void kill(int node) throws IOException;
    }

    /**
     * The result of a trial.
     *
     * @param node the leader that was killed
     * @param killSeconds time of the kill, counted from the start of the load
     * @param recoveryNs time from the kill to the recovery; null if there was none
     * @param acknowledged the tags of the acknowledged commands
     * @param unknown number of the commands that ended without an acknowledgement
     */
    public record Result(
            int node, double killSeconds, @Nullable Long recoveryNs, BitSet acknowledged, long unknown) {}

    /**
     * Runs a trial.
     *
     * @param port a new client
     * @param load if it ends with its event, it ends with the recovery, and at the latest after its seconds
     * @param beforeSeconds length of the load before the kill
     * @param leader returns the leader; called right before the kill, while the load uses the port
     * @param hlog file for the raw latencies; null for none
     */
    public static Result run(
            final CommandPort port,
            final LoadSpec load,
            final double beforeSeconds,
            final IntSupplier leader,
            final Killer killer,
            final @Nullable Path hlog)
            throws IOException, InterruptedException {
        final Ledger ledger = new Ledger(port);
        final Sending sending = new Sending(new LocalSender(List.of(ledger), INTERVAL_NS), load, hlog, () -> {});
        try {
            final long startNs = sending.window().startNs();
            sending.await(startNs + Math.round(beforeSeconds * 1e9));
            final int node = leader.getAsInt();
            final long killNs = System.nanoTime();
            killer.kill(node);
            ledger.isKilled = true;
            if (load.endsWithEvent()) {
                final long limitNs = startNs + Math.round(load.totalSeconds() * 1e9);
                boolean isRunning = true;
                while (isRunning && ledger.recoveredNs == NOT_YET && System.nanoTime() < limitNs) {
                    isRunning = sending.await(System.nanoTime() + POLL_NS);
                }
                sending.finish();
            }
            final long unknown = sending.result().outcomes().failed();
            final Long recoveryNs = ledger.recoveredNs == NOT_YET ? null : ledger.recoveredNs - killNs;
            return new Result(node, (killNs - startNs) / 1e9, recoveryNs, ledger.acknowledged, unknown);
        } finally {
            sending.stop();
        }
    }

    /** Records the acknowledgements. */
    private static final class Ledger extends ForwardingPort {
        private final BitSet acknowledged = new BitSet();
        private long firstTagAfterKill = NOT_YET;
        private volatile boolean isKilled;
        private volatile long recoveredNs = NOT_YET;

        Ledger(final CommandPort port) {
            super(port);
        }

        @Override
        public boolean offer(final long tag) {
            // Look before sending. Otherwise a command sent before the kill could count as sent after it.
            final boolean isAfterKill = isKilled;
            final boolean isTaken = port.offer(tag);
            if (isTaken && isAfterKill && firstTagAfterKill == NOT_YET) {
                firstTagAfterKill = tag;
            }
            return isTaken;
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
