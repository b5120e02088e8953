package io.balsa.bench.load;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A closed loop that ends after a number of answers, and records no latencies. Threading: one thread. */
public final class CountedLoop implements CommandPort.AnswerHandler {
    private static final long MAX_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long PATIENCE_SECONDS = 90;

    private final boolean replacesFailures;
    private long answered;
    private long failed;
    private long answeredNs = System.nanoTime();

    private CountedLoop(final boolean replacesFailures) {
        this.replacesFailures = replacesFailures;
    }

    /**
     * Sends the commands with the tags below {@code count}, and returns the time of the last answer on the monotonic clock.
     *
     * @throws IllegalStateException if a command fails, or the answers stop
     */
    public static long send(final CommandPort port, final long count, final int outstanding) {
        return new CountedLoop(false).run(port, count, outstanding);
    }

    /** Like {@link #send}, but sends a further command for each one that fails, for example because there is no leader yet. */
    public static long insist(final CommandPort port, final long count, final int outstanding) {
        return new CountedLoop(true).run(port, count, outstanding);
    }

    private long run(final CommandPort port, final long count, final int outstanding) {
        long sent = 0;
        while (answered < count) {
            while (sent < Math.min(count, answered + outstanding) + failed && port.offer(sent)) {
                sent++;
            }
            port.poll(this, MAX_WAIT_NS);
            if (System.nanoTime() - answeredNs > TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS)) {
                throw new IllegalStateException("timed out waiting for the next answer: answered=" + answered
                        + ", expected=" + count + ", failed=" + failed + ", seconds=" + PATIENCE_SECONDS);
            }
        }
        return answeredNs;
    }

    @Override
    public void onAnswer(final long tag, final @Nullable String failure) {
        if (failure == null) {
            answered++;
            answeredNs = System.nanoTime();
        } else if (replacesFailures) {
            failed++;
        } else {
            throw new IllegalStateException("a command failed: tag=" + tag + ", cause=" + failure);
        }
    }
}
