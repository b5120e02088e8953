package io.balsa.compare.scores;

import com.fasterxml.jackson.core.JacksonException;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** The content of a result file. Its format and encoding are recognised by content. */
public final class ResultFile {
    private static final int HEAD_CHARS = 4096;
    private static final Pattern JSON = Pattern.compile("\\s*(\\[\\s*[{\\]]|\\{)");
    private static final Pattern DECORATION = Pattern.compile("\\e\\[[\\d;]*[A-Za-z]|\\uFEFF");

    final Path path;
    final List<Score> scores = new ArrayList<>();
    final List<Distribution> distributions = new ArrayList<>();
    final List<String> notes = new ArrayList<>();

    private ResultFile(final Path path) {
        this.path = path;
    }

    /**
     * Reads a file, or all files below a folder. Damaged lines are skipped with a warning, because a killed program leaves half a line.
     *
     * @param unit unit of the values in a file of HdrHistogram; {@code null} for the usual one
     * @throws IOException if the file contains no results
     */
    public static ResultFile read(final Path path, final @Nullable String unit) throws IOException {
        if (Files.isDirectory(path)) {
            return readFolder(path, unit);
        }
        if (!Files.exists(path)) {
            throw new IOException("no such file: " + path);
        }
        final ResultFile file = new ResultFile(path);
        try (BufferedReader text = open(path)) {
            final String head = peek(text);
            if (JSON.matcher(head).lookingAt()) {
                file.scores.addAll(JmhJson.read(text));
            } else if (head.indexOf(0) < 0) {
                file.readLines(text, unit);
            }
        } catch (final ZipException | EOFException e) {
            throw new IOException("damaged gzip file: file=" + path + ", problem=" + e, e);
        } catch (final JacksonException e) {
            throw new IOException("not JSON: file=" + path + ", problem=" + e.getOriginalMessage(), e);
        }
        if (file.scores.isEmpty() && file.distributions.isEmpty()) {
            throw new IOException(
                    file.notes.isEmpty()
                            ? "no results: file=" + path
                                    + "; it is not JSON or CSV with scores, a log with JMH's final table, or a file of HdrHistogram; write scores with -rf json -rff FILE"
                            : file.notes.get(0));
        }
        return file;
    }

    private static ResultFile readFolder(final Path folder, final @Nullable String unit) throws IOException {
        final ResultFile all = new ResultFile(folder);
        final List<String> skipped = new ArrayList<>();
        // The dot makes the walk enter a folder that is a link.
        try (Stream<Path> walk = Files.walk(folder.resolve("."))) {
            for (final Path path : walk.filter(Files::isRegularFile).sorted().toList()) {
                final String name = folder.relativize(path).toString();
                try {
                    final ResultFile file = read(folder.resolve(name), unit);
                    all.scores.addAll(file.scores);
                    all.notes.addAll(file.notes);
                    file.distributions.forEach(one -> all.distributions.add(new Distribution(
                            (name.replaceFirst("\\.gz$", "") + " " + one.tag()).strip(), one.count(), one.msAt())));
                } catch (final IOException e) {
                    skipped.add(name);
                }
            }
        }
        if (all.scores.isEmpty() && all.distributions.isEmpty()) {
            throw new IOException("no results in this folder: folder=" + folder + ", files=" + skipped.size());
        }
        if (!skipped.isEmpty()) {
            all.notes.add("Files without readable results were skipped: folder=" + folder + ", files=" + skipped.size()
                    + ", first=" + skipped.get(0));
        }
        return all;
    }

    /** Returns whether a file contains text, unlike a jar. */
    public static boolean isText(final Path path) throws IOException {
        try (BufferedReader text = open(path)) {
            return peek(text).indexOf(0) < 0;
        }
    }

    /** Opens a file or a pipe. Some shells and editors write UTF-16 or a byte order mark. */
    private static BufferedReader open(final Path path) throws IOException {
        final InputStream file = new BufferedInputStream(new FileInputStream(path.toFile()));
        try {
            file.mark(2);
            final boolean isGzip = (file.read() | (file.read() << Byte.SIZE)) == GZIPInputStream.GZIP_MAGIC;
            file.reset();
            return decode(isGzip ? new BufferedInputStream(new GZIPInputStream(file)) : file);
        } catch (final IOException e) {
            file.close();
            throw e;
        }
    }

    private static BufferedReader decode(final InputStream bytes) throws IOException {
        bytes.mark(2);
        final int first = bytes.read();
        final int second = bytes.read();
        bytes.reset();
        final Charset encoding = first == 0xFE || first == 0
                ? StandardCharsets.UTF_16BE
                : first == 0xFF || second == 0 ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
        final BufferedReader text = new BufferedReader(new InputStreamReader(bytes, encoding));
        text.mark(1);
        if (text.read() != '\uFEFF') {
            text.reset();
        }
        return text;
    }

    private static String peek(final BufferedReader text) throws IOException {
        final char[] head = new char[HEAD_CHARS];
        text.mark(head.length + 1);
        final int length = text.read(head);
        text.reset();
        return new String(head, 0, Math.max(0, length));
    }

    private void readLines(final BufferedReader text, final @Nullable String unit) throws IOException {
        final HdrText hdr = new HdrText(unit);
        final JmhCsv csv = new JmhCsv(scores);
        final JmhText table = new JmhText(scores);
        long number = 0;
        long skipped = 0;
        String first = "";
        for (String raw = text.readLine(); raw != null; raw = text.readLine()) {
            number++;
            final String line = DECORATION.matcher(raw).replaceAll("").replace('\u00A0', ' ');
            try {
                if (!hdr.accept(line) && !csv.accept(line)) {
                    table.accept(line);
                }
            } catch (final IllegalArgumentException e) {
                if (skipped++ == 0) {
                    first = number + ", problem="
                            + (e instanceof NumberFormatException ? "not a plain number" : e.getMessage());
                }
            }
        }
        distributions.addAll(hdr.distributions());
        if (skipped > 0) {
            notes.add("Damaged lines were skipped: file=" + path + ", lines=" + skipped + ", first=" + first);
        }
        if (unit == null && !distributions.isEmpty()) {
            notes.add(
                    "HdrHistogram's files name no unit. Logs were read as ns, and percentile tables as ms. For another unit, use versus report --unit.");
        }
    }
}
