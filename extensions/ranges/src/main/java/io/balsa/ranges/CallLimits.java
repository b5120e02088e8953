package io.balsa.ranges;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * When a call of {@link RangeStore#run(CallLimits, java.util.function.Function)} gives up. It then fails with a
 * {@link io.balsa.client.ClientException}.
 *
 * @param timeout time for the whole call, with its waits and all its attempts, up to a day. It may be passed by about 50 ms, and it does not
 *     interrupt a function that blocks outside the store. With null, the call gives up after six request timeouts of failed attempts
 * @param maxAttempts how often the function may run, at least 1
 */
public record CallLimits(@Nullable Duration timeout, int maxAttempts) {
    /** The limits of a call that names none. */
    public static final CallLimits NONE = new CallLimits(null, Integer.MAX_VALUE);

    /** Checks the ranges of the values. */
    public CallLimits {
        if (timeout != null && (timeout.compareTo(Duration.ZERO) <= 0 || timeout.compareTo(Duration.ofDays(1)) > 0)) {
            throw new IllegalArgumentException(
                    "bad timeout of a call: timeout=" + timeout + "; use more than 0, up to a day");
        }
        if (maxAttempts < 1) {
            throw new IllegalArgumentException("bad limit of attempts: maxAttempts=" + maxAttempts + "; use 1 or more");
        }
    }

    /** Returns a timeout, with any number of attempts. */
    public static CallLimits within(final Duration timeout) {
        return new CallLimits(timeout, Integer.MAX_VALUE);
    }
}
