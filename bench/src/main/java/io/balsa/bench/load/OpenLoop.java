package io.balsa.bench.load;

import io.balsa.bench.stats.LatencyTrack;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands at fixed times, no matter how fast the answers arrive.
 *
 * <p>A command may be sent late, because the port accepts no more commands, or because this thread was not running. The command's response
 * time still counts from the time at which it was due. The service time counts from the time at which it was sent. The difference between
 * the two is waiting time that a closed loop would hide.
 *
 * <p>A loop with a <i>bound</i> may try a rate far above the capacity of the cluster. It keeps no more commands outstanding than the bound,
 * and stops sending soon after its end. So it misses its rate, but every command that it has sent must still be answered.
 *
 * <p>Threading: {@link #run} on one thread; any thread may call {@link #completed}. Nothing is allocated while it runs.
 */
public class OpenLoop implements LoadGenerator, CommandPort.AnswerHandler {
    private static final long MAX_WAIT_NS = 10_000_000;
    /** The loop sends at most this many commands before it processes answers, even if it is behind its schedule. */
    private static final int SEND_BATCH = 64;
    /** How long after its end a loop with a bound still sends late commands. */
    private static final long CATCH_UP_NS = 1_000_000_000;

    private final CommandPort port;
    private final int bound;
    private final NanoClock clock;
    private final LatencyTrack response;
    private final LatencyTrack service;
    private final ArrivalTimes arrivals;
    private final Backlog backlog;
    private final SendTimes sendTimes = new SendTimes();
    private final AtomicLong completed = new AtomicLong();
    private volatile LoadWindow window;
    private long nextTag;
    private long nextDueNs;
    private long intendedInWindow;
    private long answeredInWindow;
    private long refused;
    private @Nullable String firstRefusal;

    /**
     * Creates a loop.
     *
     * @param bound most outstanding commands; 0 for no bound
     * @param arrivals when commands are due
     * @param response records latencies from the intended time of sending
     * @param service records latencies from the actual time of sending
     */
    public OpenLoop(
            final CommandPort port,
            final int bound,
            final Arrivals arrivals,
            final NanoClock clock,
            final LoadWindow window,
            final LatencyTrack response,
            final LatencyTrack service) {
        this.port = port;
        this.bound = bound;
        this.clock = clock;
        this.window = window;
        this.response = response;
        this.service = service;
        backlog = new Backlog(window);
        this.arrivals = arrivals.times(window.startNs());
        nextDueNs = this.arrivals.nextNs();
    }

    @Override
    public LoadResult run() {
        long nowNs = clock.nanoTime();
        while (nowNs < window.drainUntilNs() && (isSending(nowNs) || sendTimes.outstanding() > 0)) {
            final boolean blocked = !sendDue(nowNs);
            await(blocked ? MAX_WAIT_NS : waitNs(clock.nanoTime()));
            nowNs = clock.nanoTime();
        }
        port.awaitEvents(this);
        final long unsent = skipUnsent();
        final long withheld = bound > 0 ? unsent : 0;
        return new LoadResult(
                intendedInWindow,
                withheld > 0 ? answeredInWindow : backlog.handled(intendedInWindow),
                sendTimes.outstanding() + unsent - withheld,
                withheld,
                refused,
                firstRefusal,
                window.measuredNs() / 1e9,
                response,
                service);
    }

    /** Delivers the available answers, and waits for at most this long. */
    void await(final long maxWaitNs) {
        port.poll(this, maxWaitNs);
    }

    @Override
    public void finish() {
        window = window.endingBy(clock.nanoTime());
    }

    @Override
    public long completed() {
        return completed.get();
    }

    private boolean isMoreToSend() {
        return nextDueNs < window.endNs();
    }

    private boolean isSending(final long nowNs) {
        return isMoreToSend() && (bound == 0 || nowNs < window.endNs() + CATCH_UP_NS);
    }

    /** Sends the commands that are due. Returns false if the port accepts no more commands for now. */
    private boolean sendDue(final long fromNs) {
        long nowNs = fromNs;
        for (int sent = 0; sent < SEND_BATCH && isMoreToSend() && nextDueNs <= nowNs; sent++) {
            final boolean isAtBound = bound > 0 && sendTimes.outstanding() >= bound;
            if (isAtBound || !isSending(nowNs) || !sendTimes.hasRoom(nextTag) || !port.offer(nextTag)) {
                return false;
            }
            sendTimes.onSent(nextTag++, nextDueNs, nowNs);
            toNextDue();
            nowNs = clock.nanoTime();
        }
        return true;
    }

    /** Counts the commands that were due but never sent. They are included in the result's {@code intended} count. */
    private long skipUnsent() {
        long unsent = 0;
        while (isMoreToSend()) {
            toNextDue();
            unsent++;
        }
        return unsent;
    }

    private void toNextDue() {
        if (nextDueNs >= window.measureFromNs()) {
            intendedInWindow++;
        }
        nextDueNs = arrivals.nextNs();
    }

    private long waitNs(final long nowNs) {
        final long untilNs = isMoreToSend() ? nextDueNs : window.drainUntilNs();
        return Math.max(0, Math.min(MAX_WAIT_NS, untilNs - nowNs));
    }

    @Override
    public void onEvent(final long tag) {
        final long dueNs = sendTimes.dueNs(tag);
        if (dueNs >= window.measureFromNs()) {
            final long nowNs = clock.nanoTime();
            response.recordLastKind(nowNs, nowNs - dueNs);
        }
    }

    @Override
    public void onAnswer(final long tag, final @Nullable String failure) {
        final long nowNs = clock.nanoTime();
        final long sentNs = sendTimes.onAnswered(tag);
        final long dueNs = sendTimes.dueNs(tag);
        if (failure != null) {
            refused++;
            firstRefusal = firstRefusal == null ? failure : firstRefusal;
        } else if (dueNs >= window.measureFromNs()) {
            response.record(nowNs, nowNs - dueNs, port.answeredKind());
            service.record(nowNs, nowNs - sentNs);
            backlog.onAnswer(dueNs, nowNs);
        }
        answeredInWindow += nowNs >= window.measureFromNs() && nowNs < window.endNs() ? 1 : 0;
        completed.lazySet(completed.getPlain() + 1);
    }
}
