package io.balsa.etcd.flags;

import io.balsa.node.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads a file for a parser. An error names the file. No error quotes a line, because it can contain a password. */
final class InputFile {
    private static final int MOST_BYTES = 1 << 20;
    /** Outside a comment, such a character would join two words, or become part of a value. */
    private static final Pattern INVISIBLE = Pattern.compile("^[^#]*[\\p{Z}\\p{Cf}&&[^ ]]");

    private InputFile() {}

    static <T> T parse(final Path file, final Function<String, T> parser) {
        try {
            if (Files.size(file) > MOST_BYTES) {
                throw new IllegalArgumentException(
                        "too large: maxBytes=" + MOST_BYTES + "; name etcd's settings, not its data");
            }
            final List<String> lines = SettingsFile.text(file).lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                if (INVISIBLE.matcher(lines.get(i)).find()) {
                    throw new IllegalArgumentException("an invisible character, such as a no-break space: line="
                            + (i + 1) + "; type that line again");
                }
            }
            // Blanks after the backslash of a continued line are invisible, and never intended.
            return parser.apply(String.join("\n", lines).replaceAll("\\\\\\h++\\n", "\\\\\n"));
        } catch (final IOException e) {
            throw new IllegalArgumentException(
                    file + " cannot be read: reason=" + e + "; check the path, and run this command on etcd's machine",
                    e);
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }
}
