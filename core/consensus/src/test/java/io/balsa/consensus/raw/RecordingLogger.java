package io.balsa.consensus.raw;

import java.util.ArrayList;
import java.util.List;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/** Keeps the lines from level INFO on, and counts how often it is asked. */
final class RecordingLogger implements System.Logger {
    final List<String> lines = new ArrayList<>();
    int askedCount;

    @Override
    public String getName() {
        return "recording";
    }

    @Override
    public boolean isLoggable(final Level level) {
        askedCount++;
        return level.getSeverity() >= Level.INFO.getSeverity();
    }

    @Override
    public void log(
            final Level level, final @Nullable ResourceBundle bundle, final String line, final Throwable thrown) {
        lines.add(line);
    }

    @Override
    public void log(
            final Level level, final @Nullable ResourceBundle bundle, final String line, final Object... values) {
        lines.add(line);
    }
}
