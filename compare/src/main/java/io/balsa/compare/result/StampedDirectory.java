package io.balsa.compare.result;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Creates directories whose names start with the time, so that they sort by age. */
public final class StampedDirectory {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private StampedDirectory() {}

    /**
     * Creates a directory.
     *
     * @param parent parent directory; created if missing
     * @param words end of the name, such as the commits
     * @throws IOException if the directory cannot be created
     */
    public static Path create(final Path parent, final Instant startedAt, final String words) throws IOException {
        final String name = STAMP.format(startedAt) + "-" + words;
        Files.createDirectories(parent);
        int number = 1;
        while (true) {
            try {
                return Files.createDirectory(parent.resolve(number == 1 ? name : name + "-" + number));
            } catch (final FileAlreadyExistsException e) {
                number++;
            }
        }
    }
}
