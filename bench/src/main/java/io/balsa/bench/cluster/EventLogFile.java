package io.balsa.bench.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.logging.FileHandler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/**
 * Writes the log messages of the nodes in this JVM to a file. Otherwise these messages would mix with the output of the run.
 *
 * <p>Threading: any.
 */
final class EventLogFile implements AutoCloseable {
    /** A strong reference to the logger. Without it, the logger could be garbage-collected and lose its configuration. */
    private static final Logger BALSA = Logger.getLogger("io.balsa");

    private final FileHandler handler;

    /**
     * Redirects the log to a file.
     *
     * @throws IOException if the file cannot be written
     */
    EventLogFile(final Path file) throws IOException {
        // FileHandler treats "%" in a file name as the start of a placeholder, so escape it.
        handler = new FileHandler(file.toString().replace("%", "%%"));
        handler.setEncoding(StandardCharsets.UTF_8.name());
        handler.setFormatter(new SimpleFormatter());
        BALSA.addHandler(handler);
        BALSA.setUseParentHandlers(false);
    }

    @Override
    public void close() {
        BALSA.setUseParentHandlers(true);
        BALSA.removeHandler(handler);
        handler.close();
    }
}
