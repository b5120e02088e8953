package io.balsa.monitoring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A line for a logger, which any thread may write later. The text is a format only if there are values. */
record LogLine(
        Logger logger,
        Level level,
        String text,
        List<Object> values,
        @Nullable Throwable thrown) {
    /** What an exception with its stack trace counts as. */
    private static final int THROWN_CHARS = 4096;

    /** Converts the values to text, because the caller may change them afterwards. The logger formats numbers itself. */
    static LogLine of(
            final Logger logger,
            final Level level,
            final String text,
            final @Nullable Object @Nullable [] values,
            final @Nullable Throwable thrown) {
        final List<Object> copies = values == null
                ? List.of()
                : Stream.of(values)
                        .<Object>map(value -> value instanceof Number number ? number : String.valueOf(value))
                        .toList();
        return new LogLine(logger, level, text, copies, thrown);
    }

    /** Returns a measure of the memory that the line takes. */
    long lengthChars() {
        long chars = text.length() + (thrown == null ? 0L : THROWN_CHARS);
        for (final Object value : values) {
            chars += value.toString().length();
        }
        return chars;
    }

    LogLine withSuffix(final String suffix) {
        return new LogLine(logger, level, text + suffix, values, thrown);
    }

    /** Replaces the exception by the name of its class. */
    LogLine withoutTrace() {
        return thrown == null
                ? this
                : new LogLine(
                        logger, level, text + ", cause=" + thrown.getClass().getName(), values, null);
    }

    /** Passes the line to its logger, which may block. */
    void write() {
        if (values.isEmpty()) {
            logger.log(level, text, thrown);
        } else {
            logger.log(level, text, values.toArray());
        }
    }
}
