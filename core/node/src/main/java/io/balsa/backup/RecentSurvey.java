package io.balsa.backup;

import io.balsa.client.HostSurvey;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;

/**
 * A survey that the steps of a long run share. It is renewed every few seconds, so that only a few steps wait for a host that hangs.
 *
 * <p>Threading: any thread. One caller asks the hosts, and the others get the previous survey meanwhile.
 */
final class RecentSurvey {
    private static final long MAX_AGE_NS = TimeUnit.SECONDS.toNanos(4);

    private final ReentrantLock renewal = new ReentrantLock();
    private final Supplier<HostSurvey> hosts;
    private final NanoClock clock;
    private volatile HostSurvey survey;
    private long takenNs;

    RecentSurvey(final HostSurvey first, final Supplier<HostSurvey> hosts, final NanoClock clock) {
        this.hosts = hosts;
        this.clock = clock;
        survey = first;
        takenNs = clock.nanoTime();
    }

    HostSurvey get() {
        if (renewal.tryLock()) {
            try {
                if (clock.nanoTime() - takenNs >= MAX_AGE_NS) {
                    survey = hosts.get();
                    takenNs = clock.nanoTime();
                }
            } finally {
                renewal.unlock();
            }
        }
        return survey;
    }
}
