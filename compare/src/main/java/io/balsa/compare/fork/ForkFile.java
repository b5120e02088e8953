package io.balsa.compare.fork;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.compare.result.Json;
import io.balsa.compare.result.Schema;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Reads and writes {@code forks.ndjson}, which has one line of JSON per fork. Each line is written when the fork ends, so a killed run loses no
 * finished fork. The line of a fork that lives on is replaced after each of its measurements. Saved copies are compressed, as {@code forks.ndjson.gz}.
 */
public final class ForkFile {
    /** Name of the file in a directory of results. */
    public static final String NAME = "forks.ndjson";

    private static final Schema<ForkRecord> SCHEMA =
            new Schema<>(ForkRecord.class, "fork", ForkRecord.SCHEMA_VERSION, ForkFile::fillIn);

    private static final JsonNode NO_DETAILS = new ObjectMapper().valueToTree(ForkDetails.NONE);

    private ForkFile() {}

    private static void fillIn(final ObjectNode fork) {
        fork.putIfAbsent("details", NO_DETAILS);
        if (fork.get("details") instanceof ObjectNode details) {
            details.putIfAbsent("settings", details.objectNode());
            details.putIfAbsent("alone", details.arrayNode());
        }
        if (!fork.has("iterationMs")) {
            fork.put("iterationMs", 0);
        }
        for (final JsonNode node : fork.path("iterations")) {
            if (node instanceof ObjectNode iteration) {
                for (final String added : List.of("sleeps", "queued")) {
                    if (!iteration.has(added)) {
                        iteration.putNull(added);
                    }
                }
            }
        }
    }

    /**
     * Appends a fork as one line.
     *
     * @throws IOException if the file cannot be written
     */
    public static void append(final Path file, final ForkRecord fork) throws IOException {
        Json.append(file, fork);
    }

    /**
     * Writes a compressed file, and replaces an existing one.
     *
     * @throws IOException if the file cannot be written
     */
    public static void writeCompressed(final Path file, final List<ForkRecord> forks) throws IOException {
        Json.writeCompressed(file, forks);
    }

    /**
     * Removes the last line if it is incomplete because the run was killed. If that line stayed, the next record would be appended to it,
     * and would be unreadable, too.
     *
     * @throws IOException if the file cannot be read or written
     */
    public static void dropUnfinishedLine(final Path file) throws IOException {
        final byte[] bytes = Files.readAllBytes(file);
        int length = bytes.length;
        while (length > 0 && bytes[length - 1] != '\n') {
            length--;
        }
        if (length < bytes.length) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.truncate(length);
            }
        }
    }

    /** Returns the path of the fork file in a directory: the compressed file if it exists, otherwise the plain file. */
    public static Path in(final Path directory) {
        final Path compressed = directory.resolve(NAME + Json.COMPRESSED);
        return Files.isRegularFile(compressed) ? compressed : directory.resolve(NAME);
    }

    /**
     * Reads all forks. If the last line is incomplete because the run was killed, it is ignored.
     *
     * @throws IOException if the file cannot be read, or if a line is damaged; the message contains file and line
     */
    public static List<ForkRecord> read(final Path file) throws IOException {
        return Json.readLines(file, SCHEMA);
    }
}
