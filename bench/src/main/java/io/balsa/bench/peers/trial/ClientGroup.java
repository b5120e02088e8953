package io.balsa.bench.peers.trial;

import io.balsa.bench.load.CommandPort;
import io.balsa.bench.peers.system.PeerClient;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Several clients on one thread. They take turns to send the commands. While no client has an answer, the thread sleeps for
 * short periods.
 *
 * <p>Threading: see {@link CommandPort}.
 */
final class ClientGroup implements CommandPort, CommandPort.AnswerHandler {
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final PeerClient[] clients;
    private @Nullable AnswerHandler handler;
    private int current;
    private boolean isAnswered;

    /** Creates a group of at least one client. */
    ClientGroup(final List<PeerClient> clients) {
        this.clients = clients.toArray(new PeerClient[0]);
    }

    @Override
    public boolean offer(final long tag) {
        return clients[(int) (tag % clients.length)].offer(tag / clients.length);
    }

    @Override
    public void poll(final AnswerHandler answers, final long maxWaitNs) {
        final long startNs = System.nanoTime();
        handler = answers;
        isAnswered = false;
        pollAll();
        while (!isAnswered && System.nanoTime() - startNs < maxWaitNs) {
            LockSupport.parkNanos(PAUSE_NS);
            pollAll();
        }
    }

    private void pollAll() {
        for (current = 0; current < clients.length; current++) {
            clients[current].poll(this, 0);
        }
    }

    /** Does nothing, because {@link #poll} sleeps only for short periods. */
    @Override
    public void wakeup() {}

    @Override
    public void onAnswer(final long tag, final @Nullable String failure) {
        isAnswered = true;
        final AnswerHandler answers = handler;
        if (answers != null) {
            answers.onAnswer(tag * clients.length + current, failure);
        }
    }
}
