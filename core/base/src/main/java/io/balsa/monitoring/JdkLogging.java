package io.balsa.monitoring;

import java.util.logging.ConsoleHandler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Keeps the last lines of a process that logs through {@code java.util.logging}. That back end removes all handlers and levels when the JVM
 * begins to exit, while other shutdown hooks still close their nodes. The later lines go to the standard error stream, at the former level.
 *
 * <p>Threading: any thread.
 */
final class JdkLogging {
    private static final String NODE_LOGGER = "io.balsa.node";

    private volatile Level formerLevel = Level.OFF;

    void write(final LogLine line) {
        final LogRecord record =
                new LogRecord(Level.parse(String.valueOf(line.level().getSeverity())), line.text());
        record.setLoggerName(line.logger().getName());
        // Formatters then show the name of the logger. Otherwise they would show this class as the source of each line.
        record.setSourceClassName(null);
        record.setParameters(line.values().toArray());
        record.setThrown(line.thrown());
        final Logger logger = Logger.getLogger(record.getLoggerName());
        logger.log(record);
        // Checked after the write, so that a race repeats a line instead of losing it.
        if (!rememberLevel() && line.level().getSeverity() >= formerLevel.intValue() && !hasHandler(logger)) {
            final ConsoleHandler console = new ConsoleHandler();
            console.setLevel(Level.ALL);
            console.publish(record);
        }
    }

    /** Returns false if the exit has begun. */
    boolean rememberLevel() {
        Logger logger = Logger.getLogger(NODE_LOGGER);
        final boolean isHeard = hasHandler(logger);
        while (logger.getLevel() == null && logger.getParent() != null) {
            logger = logger.getParent();
        }
        final Level level = logger.getLevel();
        if (JvmExit.hasBegun()) {
            return false;
        }
        formerLevel = isHeard && level != null ? level : Level.OFF;
        return true;
    }

    private static boolean hasHandler(final Logger logger) {
        return logger.getHandlers().length > 0
                || (logger.getUseParentHandlers() && logger.getParent() != null && hasHandler(logger.getParent()));
    }

    /** Returns whether the shutdown hook of {@code java.util.logging} is still running. */
    boolean isClosingHandlers() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getClass().getName().startsWith("java.util.logging."));
    }
}
