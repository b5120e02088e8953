package io.balsa.bench.peers.trial;

import io.balsa.bench.load.ArrivalTimes;
import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.CommandPort;
import io.balsa.bench.load.Pacer;
import io.balsa.bench.peers.system.PeerClient;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Kills the leader under load, and measures how long the cluster needs to answer again. The measurement ends at the first answer to a
 * command that was sent after the kill. Failed commands are not sent again.
 *
 * <p>Threading: one thread.
 */
final class FailoverMeter implements CommandPort.AnswerHandler {
    private static final double NS_PER_SECOND = 1e9;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long MAX_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final NodeProcesses nodes;
    private final PeerClient client;
    private long nextTag;
    private long firstTagAfterKill = Long.MAX_VALUE;
    private long answeredNs;
    private boolean isAnswered;

    FailoverMeter(final NodeProcesses nodes, final PeerClient client) {
        this.nodes = nodes;
        this.client = client;
    }

    /**
     * Kills the leader once.
     *
     * @param warmupSeconds length of the load before the kill
     */
    LoadFigures run(final PeerLoad load, final double warmupSeconds) {
        final long startNs = System.nanoTime();
        final Arrivals arrivals = Arrivals.constant(load.ratePerSecond());
        final Pacer pacer = new Pacer(client, startNs, arrivals);
        try {
            final ArrivalTimes due = arrivals.times(startNs);
            send(due, startNs + Math.round(warmupSeconds * NS_PER_SECOND));
            firstTagAfterKill = nextTag;
            final int leader = client.leader();
            final long killedNs = System.nanoTime();
            nodes.kill(leader);
            send(due, killedNs + PATIENCE_NS);
            return figures(load, isAnswered ? answeredNs - killedNs : null);
        } finally {
            pacer.close();
        }
    }

    /** Sends commands at fixed times until the time limit, or until a command that was sent after the kill is answered. */
    private void send(final ArrivalTimes due, final long untilNs) {
        long nextNs = due.nextNs();
        long nowNs = System.nanoTime();
        while (!isAnswered && nowNs < untilNs) {
            if (nextNs <= nowNs && client.offer(nextTag)) {
                nextTag++;
            }
            while (nextNs <= nowNs) {
                nextNs = due.nextNs();
            }
            client.poll(this, Math.min(MAX_WAIT_NS, nextNs - nowNs));
            nowNs = System.nanoTime();
        }
    }

    @Override
    public void onAnswer(final long tag, final @Nullable String failure) {
        if (failure == null && tag >= firstTagAfterKill && !isAnswered) {
            answeredNs = System.nanoTime();
            isAnswered = true;
        }
    }

    private static LoadFigures figures(final PeerLoad load, final @Nullable Long recoveryNs) {
        if (recoveryNs == null) {
            final String failure = "timed out waiting for an answer after the leader was killed: seconds="
                    + PATIENCE_NS / NS_PER_SECOND;
            return new LoadFigures(load, failure, 0, null, 0, 0, 0, 0, 0, "", null, null);
        }
        return LoadFigures.ofRecovery(load, recoveryNs, 0);
    }
}
