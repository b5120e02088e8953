package io.balsa.etcd.grpc;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Limits the frames that make the server work, but bring no call closer to its answer (RFC 9113, section 10.5).
 *
 * <p>Each such frame costs credit. Time and answers give credit back, because clients send pings to measure how fast answers arrive.
 *
 * <p>Threading: the thread of the connection.
 */
final class FloodGuard {
    /** Number of rapid resets in one burst. Each costs one unit of credit. */
    static final int MAX_CREDIT = 2000;

    static final int IDLE_FRAME_COST = 4;

    /** Number of frames that may still be on their way when the server ends calls, or stops accepting them. */
    static final int MAX_IN_FLIGHT = 1 << 15;

    private static final long NS_PER_CREDIT = TimeUnit.MILLISECONDS.toNanos(1);

    /** A client that has waited this long for an answer may cancel its call for free. */
    private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final NanoClock clock;
    private long credit = MAX_CREDIT;
    private long refilledNs;

    /** Each call that the server has ended allows one reset, because the client may have cancelled it at the same time. */
    private int lateResets;

    FloodGuard(final NanoClock clock) {
        this.clock = clock;
        refilledNs = clock.nanoTime();
    }

    /** The client has sent a ping, settings, an empty frame, or a frame that the server ignores. */
    void onIdleFrame() {
        spend(IDLE_FRAME_COST);
    }

    /** The client has cancelled a call that had no answer yet. */
    void onCancel(final long startNs) {
        if (clock.nanoTime() - startNs < PATIENCE_NS) {
            spend(1);
        }
    }

    /** The client has reset a stream that is not open. */
    void onLateReset() {
        if (lateResets > 0) {
            lateResets--;
        } else {
            spend(1);
        }
    }

    /** A frame of the client has made the server reset a stream. */
    void onProvokedReset() {
        spend(1);
    }

    void onDataSent() {
        credit = Math.min(MAX_CREDIT, credit + IDLE_FRAME_COST);
    }

    void onCallEnded() {
        lateResets = Math.min(MAX_IN_FLIGHT, lateResets + 1);
    }

    /** Returns whether the connection must accept no more calls. */
    boolean isFlooded() {
        return credit < 0;
    }

    /** Returns whether the flood goes on, so that the connection must not even wait for its running calls. */
    boolean isOverrun() {
        return credit < -MAX_IN_FLIGHT;
    }

    private void spend(final int cost) {
        final long earned = (clock.nanoTime() - refilledNs) / NS_PER_CREDIT;
        refilledNs += earned * NS_PER_CREDIT;
        credit = Math.min(MAX_CREDIT, credit + earned) - cost;
    }
}
