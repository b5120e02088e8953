package io.balsa.link;

import java.util.concurrent.TimeUnit;

/** Checks the ranges of settings. The error messages name the setting, its value and the limit. */
public final class Settings {
    private static final long MAX_MILLIS = TimeUnit.DAYS.toMillis(1);

    private Settings() {}

    /**
     * Returns {@code value} if it is at least {@code minimum}.
     *
     * @throws IllegalArgumentException if the value is below the minimum
     */
    public static int atLeast(final int minimum, final String name, final int value) {
        return (int) atLeast(minimum, name, (long) value);
    }

    /**
     * Returns {@code value} if it is at least {@code minimum}.
     *
     * @throws IllegalArgumentException if the value is below the minimum
     */
    public static long atLeast(final int minimum, final String name, final long value) {
        if (value < minimum) {
            throw new IllegalArgumentException("bad setting: " + name + "=" + value + "; use at least " + minimum);
        }
        return value;
    }

    /**
     * Converts a duration to nanoseconds.
     *
     * @throws IllegalArgumentException if the duration is not between 1 ms and one day
     */
    public static long nanosOfMillis(final String name, final long millis) {
        if (millis < 1 || millis > MAX_MILLIS) {
            throw new IllegalArgumentException(
                    "bad setting: " + name + "=" + millis + "; use 1 to " + MAX_MILLIS + " ms");
        }
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
