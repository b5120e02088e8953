package io.balsa.etcd.flags;

import io.balsa.node.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** Reads a file for a parser. An error names the file. No error quotes a line, because it can contain a password. */
final class InputFile {
    private static final int MOST_BYTES = 1 << 20;

    private InputFile() {}

    static <T> T parse(final Path file, final Function<String, T> parser) {
        try {
            if (Files.size(file) > MOST_BYTES) {
                throw new IllegalArgumentException(
                        "too large: maxBytes=" + MOST_BYTES + "; name etcd's settings, not its data");
            }
            final List<String> lines =
                    SettingsFile.text(file).replace("\u200B", "").lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                if (!SettingsFile.isReadable(lines.get(i).split("#", 2)[0])) {
                    throw new IllegalArgumentException(
                            "not text in UTF-8: line=" + (i + 1) + "; save the file as UTF-8");
                }
            }
            // Blanks after the backslash of a continued line are invisible, and never intended.
            return parser.apply(
                    String.join("\n", lines).replaceAll("\\p{Zs}", " ").replaceAll("\\\\\\h++\\n", "\\\\\n"));
        } catch (final IOException e) {
            throw new IllegalArgumentException(
                    file + " cannot be read: reason=" + e + "; check the path, and run this command on etcd's machine",
                    e);
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }
}
