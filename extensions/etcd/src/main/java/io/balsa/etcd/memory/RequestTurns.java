package io.balsa.etcd.memory;

import org.jspecify.annotations.Nullable;

/**
 * Lets long requests wait for memory. A client can send the rest of such a request only when the request has its turn.
 *
 * <p>A turn covers the whole request. Clients interleave their requests, so memory for single parts could run out before any request is
 * complete.
 *
 * <p>Threading: any thread.
 */
public final class RequestTurns {
    private final long limitBytes;
    private final FairQueue<Turn> waiting = new FairQueue<>();
    private long grantedBytes;

    /** @param limitBytes turns are granted until they cover this many bytes */
    RequestTurns(final long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /**
     * Asks for a turn. The caller must close the result.
     *
     * @param onGranted called on any thread, perhaps before this method returns; it must not block
     */
    public Turn ask(final Object connection, final long bytes, final Runnable onGranted) {
        final Turn turn = new Turn(connection, bytes, onGranted);
        synchronized (this) {
            waiting.addLast(connection, turn);
        }
        grant();
        return turn;
    }

    synchronized boolean isAwaited() {
        return !waiting.isEmpty();
    }

    private void grant() {
        for (Turn next = takeNext(); next != null; next = takeNext()) {
            next.onGranted.run();
        }
    }

    private synchronized @Nullable Turn takeNext() {
        final Turn next = grantedBytes < limitBytes ? waiting.poll(_ -> true) : null;
        if (next != null) {
            grantedBytes += next.bytes;
            next.isGranted = true;
        }
        return next;
    }

    /** The place of one request in the queue, and then its memory. */
    public final class Turn implements AutoCloseable {
        private final Object connection;
        private final long bytes;
        private final Runnable onGranted;
        private volatile boolean isGranted;

        private Turn(final Object connection, final long bytes, final Runnable onGranted) {
            this.connection = connection;
            this.bytes = bytes;
            this.onGranted = onGranted;
        }

        /** Returns whether the request has its memory now. */
        public boolean isGranted() {
            return isGranted;
        }

        @Override
        public void close() {
            synchronized (RequestTurns.this) {
                waiting.remove(connection, this);
                grantedBytes -= isGranted ? bytes : 0;
                isGranted = false;
            }
            grant();
        }
    }
}
