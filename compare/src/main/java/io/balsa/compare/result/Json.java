package io.balsa.compare.result;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/**
 * Reads and writes records as JSON. The JSON fields have the same order as the components of the record.
 *
 * <p>All writing methods except {@link #append} replace a file as a whole. So if the program is killed while it writes, the earlier file
 * remains. Files that end with {@value #COMPRESSED} are compressed and have a checksum.
 */
public final class Json {
    /** File name extension of compressed files. */
    public static final String COMPRESSED = ".gz";

    private static final String VERSION = "schemaVersion";

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private Json() {}

    /**
     * Writes a record.
     *
     * @throws IOException if the file cannot be written
     */
    public static void write(final Path file, final Object record) throws IOException {
        replace(file, (MAPPER.writeValueAsString(record) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Writes one record per line to a compressed file.
     *
     * @throws IOException if the file cannot be written
     */
    public static void writeCompressed(final Path file, final List<?> records) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream lines = new GZIPOutputStream(bytes)) {
            for (final Object record : records) {
                lines.write((line(record) + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }
        replace(file, bytes.toByteArray());
    }

    /** Replaces a file with one record per line, in one step. */
    public static void writeLines(final Path file, final List<?> records) throws IOException {
        final StringBuilder lines = new StringBuilder();
        for (final Object record : records) {
            lines.append(line(record)).append('\n');
        }
        replace(file, lines.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static void replace(final Path file, final byte[] content) throws IOException {
        final Path unfinished = file.resolveSibling(file.getFileName() + ".tmp");
        Files.write(unfinished, content);
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Appends a record as one line.
     *
     * @throws IOException if the file cannot be written
     */
    public static void append(final Path file, final Object record) throws IOException {
        Files.writeString(
                file,
                line(record) + "\n",
                StandardCharsets.UTF_8,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /**
     * Reads a record.
     *
     * @throws IOException if the file cannot be read or does not contain such a record; the message contains file and position
     */
    public static <T> T read(final Path file, final Schema<T> schema) throws IOException {
        return parse(text(file), schema, "file=" + file);
    }

    /**
     * Reads one record per line. Ignores an incomplete last line, which a killed program may have left.
     *
     * @throws IOException if the file cannot be read, or if a line is damaged; the message contains file and line
     */
    public static <T> List<T> readLines(final Path file, final Schema<T> schema) throws IOException {
        final String text = text(file);
        final List<String> lines = text.lines().toList();
        final List<T> records = new ArrayList<>();
        for (final String line : lines) {
            final int number = records.size() + 1;
            try {
                records.add(parse(line, schema, "file=" + file + ", line=" + number));
            } catch (final IOException e) {
                if (number < lines.size() || text.endsWith("\n")) {
                    throw e;
                }
            }
        }
        return records;
    }

    private static String text(final Path file) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            final boolean compressed = file.toString().endsWith(COMPRESSED);
            return new String((compressed ? new GZIPInputStream(bytes) : bytes).readAllBytes(), StandardCharsets.UTF_8);
        } catch (final NoSuchFileException e) {
            throw new IOException("no such file: file=" + file, e);
        } catch (final ZipException | EOFException e) {
            final String problem = e instanceof EOFException ? "incomplete" : e.getMessage();
            throw new IOException("damaged file: file=" + file + ", problem=" + problem, e);
        }
    }

    /**
     * Parses a record.
     *
     * @param place where the text comes from, for error messages, such as {@code file=x, line=3}
     * @throws IOException if the text is not such a record, or has an unsupported version
     */
    public static <T> T parse(final String text, final Schema<T> schema, final String place) throws IOException {
        try {
            final ObjectNode fields = MAPPER.readValue(text, ObjectNode.class);
            if (!fields.has(VERSION)) {
                fields.put(VERSION, 1);
            }
            if (fields.get(VERSION).asInt() != schema.version()) {
                throw new IOException(schema.name() + " with an unsupported schema version: " + place + ", expected="
                        + schema.version() + ", found=" + fields.get(VERSION));
            }
            schema.addedFields().accept(fields);
            return MAPPER.treeToValue(fields, schema.type());
        } catch (final JacksonException e) {
            throw new IOException("not a " + schema.name() + ": " + place + ", problem=" + e.getOriginalMessage(), e);
        }
    }

    /** Returns a value as one line of JSON that is safe inside an HTML script element. */
    public static String embed(final Object value) throws IOException {
        return line(value).replace("<", "\\u003c");
    }

    /** Returns a value as one line of JSON. */
    public static String line(final Object value) throws IOException {
        return MAPPER.writer().without(SerializationFeature.INDENT_OUTPUT).writeValueAsString(value);
    }
}
