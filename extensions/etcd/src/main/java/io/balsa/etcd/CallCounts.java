package io.balsa.etcd;

import io.balsa.etcd.call.Status;
import io.balsa.monitoring.TimeDistribution;
import io.balsa.monitoring.TimeHistogram;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counts the calls of one method, over gRPC and as JSON. Threading: any thread. */
final class CallCounts {
    private final AtomicLong started = new AtomicLong();
    private final AtomicLongArray handled = new AtomicLongArray(Status.Code.values().length);
    private final TimeHistogram times = new TimeHistogram();

    void onStart() {
        started.incrementAndGet();
    }

    /** Synchronized, because the histogram allows one writer at a time. */
    synchronized void onEnd(final Status.Code code, final long timeNs) {
        handled.setRelease(code.value(), handled(code) + 1);
        times.record(timeNs);
    }

    long started() {
        return started.get();
    }

    long handled(final Status.Code code) {
        return handled.get(code.value());
    }

    TimeDistribution times() {
        return times.read();
    }
}
