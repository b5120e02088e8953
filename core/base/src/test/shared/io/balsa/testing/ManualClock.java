package io.balsa.testing;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/** A clock that only the test advances. */
public final class ManualClock implements NanoClock {
    private long nowNs = 1_000_000_000L;

    @Override
    public long nanoTime() {
        return nowNs;
    }

    public void advanceMicros(final long micros) {
        nowNs += TimeUnit.MICROSECONDS.toNanos(micros);
    }

    public void set(final long timeNs) {
        nowNs = timeNs;
    }

    public void advanceMillis(final long millis) {
        nowNs += TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
