package io.balsa.consensus.raw;

import io.balsa.consensus.RaftStatus;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Supplier;

/** Logs the rare events of a node. Nothing on the path of a command calls it. */
record Journal(Logger logger, Level level, Aliases ids, RaftStatus status) {
    void log(final String event, final Supplier<String> details) {
        if (logger.isLoggable(level)) {
            logger.log(level, event + ": " + ids.describe(status) + ", " + details.get());
        }
    }
}
