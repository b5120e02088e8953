package io.balsa.kv;

import io.balsa.client.ClientException;
import io.balsa.monitoring.Logs;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Creates a lease and renews it in the background. Closing this object ends the lease and deletes its keys.
 *
 * <p>Threading: any thread. A separate thread renews the lease.
 */
public final class KvRenewal implements AutoCloseable {
    /** The lease is renewed this many times within its time to live, so it survives one failed renewal. */
    private static final int SHARE = 3;

    private static final long MOST_RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final KvClient client;
    private final long leaseId;
    private final long ttlNs;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile long renewedNs;
    private volatile boolean isRefused;

    /** @param ttl time after which the lease ends if this process disappears; must be at least one millisecond */
    public KvRenewal(final KvClient client, final Duration ttl) {
        this.client = client;
        ttlNs = ttl.toNanos();
        renewedNs = System.nanoTime();
        leaseId = client.grantLease(ttl).id();
        final Thread thread = new Thread(this::run, "balsa-lease-" + Long.toHexString(leaseId));
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns the id of the lease. */
    public long leaseId() {
        return leaseId;
    }

    /** Returns whether the lease has ended, or may have ended because it could not be renewed in time. */
    public boolean isLost() {
        return isRefused || System.nanoTime() - renewedNs >= ttlNs;
    }

    private void run() {
        try {
            while (!closed.await(pauseNs(ttlNs, System.nanoTime() - renewedNs), TimeUnit.NANOSECONDS) && !isRefused) {
                renew();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns the time until the next renewal. A slow or failed renewal has used up time of the lease, so the next one follows soon.
     *
     * @param ageNs time since the last successful renewal was sent
     */
    static long pauseNs(final long ttlNs, final long ageNs) {
        final long intervalNs = ttlNs / SHARE;
        return Math.max(intervalNs - ageNs, Math.min(intervalNs / SHARE, MOST_RETRY_NS));
    }

    private void renew() {
        // Measure the time to live from the moment when the request is sent. The cluster may renew the lease long
        // before the response arrives.
        final long startNs = System.nanoTime();
        try {
            if (client.renewLease(leaseId)) {
                renewedNs = startNs;
            } else {
                isRefused = true;
            }
        } catch (final ClientException | KvException e) {
            Logs.named("io.balsa.kv").log(System.Logger.Level.DEBUG, "the lease could not be renewed; trying again", e);
        }
    }

    /** Ends the lease. */
    @Override
    public void close() {
        closed.countDown();
        if (!isRefused) {
            try {
                client.revokeLease(leaseId);
            } catch (final KvException e) {
                if (e.status() != KvStatus.LEASE_NOT_FOUND) {
                    throw e;
                }
            }
        }
    }
}
