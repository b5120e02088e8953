package io.balsa.tools;

import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.disk.WholeFile;
import io.balsa.node.SettingsFile;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Properties;

/** Reads and writes the properties files of the commands. Users may edit these files. */
public final class PropertyFiles {
    private PropertyFiles() {}

    /**
     * Reads a file.
     *
     * @throws IOException when the file cannot be read or is malformed
     */
    public static Properties load(final Path file) throws IOException {
        try {
            return SettingsFile.read(file);
        } catch (final IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Replaces a file atomically: after a crash or power cut, either the old or the new file is complete. */
    public static void store(final Path file, final Properties properties) throws IOException {
        store(file, "", properties);
    }

    /** @param comments lines for the start of the file, each with its # and its line end */
    public static void store(final Path file, final String comments, final Properties properties) throws IOException {
        store(new FileDisk(), file.toAbsolutePath(), comments, properties);
    }

    static void store(final Disk disk, final Path file, final String comments, final Properties properties)
            throws IOException {
        final StringWriter text = new StringWriter();
        text.write(comments);
        properties.store(text, null);
        final byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        WholeFile.replace(disk, file, target -> target.write(0, ByteBuffer.wrap(bytes)));
    }
}
