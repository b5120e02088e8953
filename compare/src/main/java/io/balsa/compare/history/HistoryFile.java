package io.balsa.compare.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.result.Json;
import io.balsa.compare.result.Schema;
import io.balsa.compare.verdict.Session;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads {@code history.ndjson} and appends to it. The file has one line of JSON per measurement.
 *
 * <p>Each line is written under a lock of the file, so two runs that end at the same time do not mix their lines. If a process is killed while
 * it writes, the incomplete line stays in the file. Reading the file then fails with a message. A damaged line is never skipped, because then
 * figures would be missing without notice.
 */
public final class HistoryFile {
    /** Name of the file in the directory of all results. */
    public static final String NAME = "history.ndjson";

    /** An optional file beside it, with the lines that a team has committed. No run writes it, so a work tree stays clean. */
    static final String SHARED = "shared-history.ndjson";

    private static final Schema<HistoryRecord> SCHEMA =
            new Schema<>(HistoryRecord.class, "line of the history", HistoryRecord.SCHEMA_VERSION, HistoryFile::fillIn);

    /** Lock for the threads of this process. It is needed because a file lock excludes only other processes. */
    private static final Object OWN_WRITERS = new Object();

    private final Path file;

    /**
     * Opens a history.
     *
     * @param results the directory of all results; the history file does not have to exist yet
     */
    public HistoryFile(final Path results) {
        file = results.resolve(NAME);
    }

    /** Returns the file. */
    public Path path() {
        return file;
    }

    /**
     * Appends a line.
     *
     * @throws IOException if the file cannot be written
     */
    public void append(final HistoryRecord record) throws IOException {
        final byte[] line = (Json.line(record) + "\n").getBytes(StandardCharsets.UTF_8);
        synchronized (OWN_WRITERS) {
            try (FileChannel channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                final FileLock lock = channel.lock();
                channel.position(channel.size());
                if (!endsWithALine(channel)) {
                    write(channel, new byte[] {'\n'});
                }
                write(channel, line);
                channel.force(true);
                lock.release();
            }
        }
    }

    private static boolean endsWithALine(final FileChannel channel) throws IOException {
        if (channel.size() == 0) {
            return true;
        }
        final ByteBuffer last = ByteBuffer.allocate(1);
        return channel.read(last, channel.size() - 1) == 1 && last.get(0) == '\n';
    }

    private static void write(final FileChannel channel, final byte[] bytes) throws IOException {
        final ByteBuffer buffer = ByteBuffer.wrap(bytes);
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
    }

    /**
     * Returns the shared lines, and then the other lines of the file, in order; empty if there is no file.
     *
     * @throws IOException if a line is damaged or has another format version; the message contains file and line
     */
    public List<HistoryRecord> read() throws IOException {
        final List<HistoryRecord> all = read(file.resolveSibling(SHARED));
        final Set<HistoryRecord> shared = Set.copyOf(all);
        read(file).stream().filter(record -> !shared.contains(record)).forEach(all::add);
        return all;
    }

    private static List<HistoryRecord> read(final Path file) throws IOException {
        final List<HistoryRecord> records = new ArrayList<>();
        if (Files.exists(file)) {
            int number = 0;
            for (final String line : Files.readAllLines(file, StandardCharsets.UTF_8)) {
                number++;
                records.add(parse(file, line, number));
            }
        }
        return records;
    }

    /**
     * Returns the measurements that show how much results differ between sessions. A session is a measurement of one commit at one time. The
     * measurements come from saved baselines, and from forks that were compared with a baseline. Only results of this machine and Java version
     * are used. Results of sources with uncommitted changes are ignored.
     */
    public List<Session> sessions(final Environment machine) throws IOException {
        return read().stream()
                .filter(line -> line.kind() == HistoryRecord.Kind.BASELINE
                        && !line.dirty()
                        && line.fingerprint().equals(machine.fingerprint())
                        && line.jvm().equals(machine.jvm().version()))
                .map(line -> new Session(
                        line.commit(),
                        line.figures().stream()
                                .collect(Collectors.toMap(
                                        figure -> figure.metric().substring(ForkFigures.PREFIX.length()),
                                        Figure::value))))
                .toList();
    }

    /** Adds the fields that old lines lack. */
    private static void fillIn(final ObjectNode line) {
        line.putIfAbsent("against", line.nullNode());
        line.putIfAbsent("lineage", line.nullNode());
        if (line.get("against") instanceof ObjectNode against) {
            against.putIfAbsent("unproven", line.arrayNode());
        }
    }

    private static HistoryRecord parse(final Path file, final String line, final int number) throws IOException {
        try {
            return Json.parse(line, SCHEMA, "file=" + file + ", line=" + number);
        } catch (final IOException e) {
            throw new IOException(
                    e.getMessage() + "; repair the line, or delete it (for example with sed -i " + number
                            + "d). To add an existing run to the history again, use bench history --add",
                    e);
        }
    }
}
