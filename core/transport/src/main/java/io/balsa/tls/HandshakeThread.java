package io.balsa.tls;

import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A thread for the slow steps of TLS handshakes: it reads renewed certificates, verifies the certificates of the other side, and computes
 * signatures. If these steps ran on a node's own thread, they would delay heartbeats, and the node would lose its leadership.
 *
 * <p>The newest step is executed first. If thousands of clients connect at once, most of them time out while they wait, and connect again. If
 * the oldest step came first, the thread would work only for connections that are already closed.
 *
 * <p>All connections of the process share the thread. The thread ends after some time without work.
 */
final class HandshakeThread {
    private static final long IDLE_S = 10;
    private static final ThreadPoolExecutor THREAD =
            new ThreadPoolExecutor(1, 1, IDLE_S, TimeUnit.SECONDS, new NewestFirst(), HandshakeThread::create);

    static {
        THREAD.allowCoreThreadTimeOut(true);
    }

    private HandshakeThread() {}

    private static Thread create(final Runnable work) {
        final Thread thread = new Thread(work, "balsa-tls");
        thread.setDaemon(true);
        return thread;
    }

    static void run(final Runnable step) {
        try {
            THREAD.execute(step);
        } catch (final OutOfMemoryError e) {
            // The system cannot start a thread at the moment, so run the step on the caller's thread.
            step.run();
        }
    }

    private static final class NewestFirst extends LinkedBlockingDeque<Runnable> {
        private static final long serialVersionUID = 1;

        @Override
        public boolean offer(final Runnable step) {
            return offerFirst(step);
        }
    }
}
