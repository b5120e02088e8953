package io.balsa.compare.scores;

import com.fasterxml.jackson.core.JacksonException;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** The content of a result file. The file is UTF-8, and its format is recognised by content. */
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
            if (head.indexOf(0) >= 0) {
                throw new IOException("not UTF-8 text: file=" + path
                        + "; it has zero bytes, as UTF-16 and binary files do; save it as UTF-8");
            }
            if (JSON.matcher(head).lookingAt()) {
                file.scores.addAll(JmhJson.read(text));
            } else {
                file.readLines(text, unit);
            }
        } catch (final ZipException | EOFException e) {
            throw new IOException("damaged gzip file: file=" + path + ", problem=" + e, e);
        } catch (final JacksonException e) {
            throw new IOException("not JSON: file=" + path + ", problem=" + e.getOriginalMessage(), e);
        }
        file.checkNames();
        if (file.scores.isEmpty() && file.distributions.isEmpty()) {
            throw new IOException(
                    file.notes.isEmpty()
                            ? "no results: file=" + path
                                    + "; it is not JSON with scores, JMH's CSV with commas or semicolons, a log with JMH's final table, or a file of HdrHistogram; write scores with -rf json -rff FILE"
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
                            (name.replaceFirst("\\.gz$", "") + " " + one.tag()).strip(),
                            one.count(),
                            one.msAt(),
                            one.timeline())));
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

    /** Different names could become equal where bytes are not UTF-8. Elsewhere, as in the other lines of a log, such bytes do no harm. */
    private void checkNames() throws IOException {
        final Optional<String> damaged = Stream.concat(
                        scores.stream()
                                .map(score ->
                                        score.run().benchmark() + score.run().parameters() + " " + score.unit()),
                        distributions.stream().map(Distribution::tag))
                .filter(name -> name.indexOf('\uFFFD') >= 0)
                .findFirst();
        if (damaged.isPresent()) {
            throw new IOException("not UTF-8 text: file=" + path + ", found=" + damaged.get() + "; save it as UTF-8");
        }
    }

    /** Returns whether a file can contain results, unlike a jar. */
    public static boolean isText(final Path path) throws IOException {
        try {
            new ZipFile(path.toFile()).close();
            return false;
        } catch (final ZipException e) {
            return true;
        }
    }

    /** Opens a file or a pipe, behind its byte order mark. */
    private static BufferedReader open(final Path path) throws IOException {
        final InputStream file = new BufferedInputStream(new FileInputStream(path.toFile()));
        try {
            file.mark(2);
            final boolean isGzip = (file.read() | (file.read() << Byte.SIZE)) == GZIPInputStream.GZIP_MAGIC;
            file.reset();
            final BufferedReader text = new BufferedReader(
                    new InputStreamReader(isGzip ? new GZIPInputStream(file) : file, StandardCharsets.UTF_8));
            text.mark(1);
            if (text.read() != '\uFEFF') {
                text.reset();
            }
            return text;
        } catch (final IOException e) {
            file.close();
            throw e;
        }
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
                    "HdrHistogram's files name no unit. Logs were read as ns, and percentile tables as ms. For another unit, give --unit to the command report.");
        }
    }
}
