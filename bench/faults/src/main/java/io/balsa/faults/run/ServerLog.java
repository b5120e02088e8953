package io.balsa.faults.run;

import io.balsa.simulation.SimViolation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the log of a server for what its clients cannot see. Threading: the thread of the run. */
final class ServerLog {
    static final String OUT_OF_MEMORY = "OutOfMemoryError";

    /**
     * Only a host names a group. A node has no reason to hand over without a fault. The line of the successor counts, because a leader stops
     * waiting for a slow successor, and then reports a failure.
     */
    private static final Pattern HAND_OVER =
            Pattern.compile("group (\\d+): node \\d+ starts an election at the request of its leader");

    private final Path file;
    private final List<Integer> handOvers = new ArrayList<>();
    private long checkedBytes;

    ServerLog(final Path file) {
        this.file = file;
    }

    Path file() {
        return file;
    }

    /**
     * Checks the new lines. The other replicas repair lost entries, so the clients would not notice that one server has failed to sync.
     *
     * @param mayLackEntries whether the disk was wiped
     */
    void check(final boolean mayLackEntries) {
        for (final String line : newLines()) {
            SimViolation.require(
                    mayLackEntries || !line.contains("lacks entries that it once acknowledged"),
                    "durability",
                    "%s",
                    line);
            SimViolation.require(!line.contains(OUT_OF_MEMORY), "memory", "%s, log=%s", line, file);
            final Matcher handOver = HAND_OVER.matcher(line);
            if (handOver.find()) {
                handOvers.add(Integer.valueOf(handOver.group(1)));
            }
        }
    }

    private List<String> newLines() {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(checkedBytes);
            final String text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            final int length = text.lastIndexOf('\n') + 1;
            checkedBytes += length;
            return text.substring(0, length).lines().toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the group of each hand-over in the lines that were checked since the last call. */
    List<Integer> takeHandOvers() {
        final List<Integer> taken = List.copyOf(handOvers);
        handOvers.clear();
        return taken;
    }
}
