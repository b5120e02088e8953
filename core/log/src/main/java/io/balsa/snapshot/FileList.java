package io.balsa.snapshot;

import io.balsa.disk.Damage;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The byte layout of the list of files, with which the content of a snapshot with files begins.
 *
 * <pre>
 *   +------------+   +-------------+------+--------+--------+------------------------+
 *   | file count |   | name length | name | length | shared | checksum of each piece |   for each file, sorted by name
 *   +------------+   +-------------+------+--------+--------+------------------------+
 * </pre>
 *
 * <p>Each number has 8 bytes and is little endian. Names are ASCII. Threading: stateless.
 */
final class FileList {
    /** Keeps the numbers of all parts within an int. With the default length of a piece, this is 16 TiB. */
    static final int MAX_PIECES = 1 << 27;

    private FileList() {}

    static void write(final List<ListedFile> files, final SnapshotSink sink) throws IOException {
        final UnsafeBuffer word = new UnsafeBuffer(new byte[Long.BYTES]);
        put(sink, word, files.size());
        for (final ListedFile file : files) {
            final byte[] name = file.name().getBytes(StandardCharsets.US_ASCII);
            put(sink, word, name.length);
            sink.write(new UnsafeBuffer(name), 0, name.length);
            put(sink, word, file.length());
            put(sink, word, file.isShared() ? 1 : 0);
            for (int piece = 0; piece < file.pieceCount(); piece++) {
                put(sink, word, file.checksum(piece));
            }
        }
    }

    /** Reads and checks a list. Throws a {@link StorageException} if a name or a number is not allowed. */
    static List<ListedFile> read(final SnapshotSource source, final SnapshotFile snapshot) {
        final UnsafeBuffer word = new UnsafeBuffer(new byte[Long.BYTES]);
        final LongSupplier numbers = () -> {
            require(source.remaining() >= Long.BYTES, snapshot, "the rest of the list");
            source.read(word, 0, Long.BYTES);
            return word.getLong(0, ByteOrder.LITTLE_ENDIAN);
        };
        final int pieceLength = snapshot.head().chunkLength();
        final List<ListedFile> files = new ArrayList<>();
        String previous = "";
        long piecesLeft = MAX_PIECES;
        for (long left = numbers.getAsLong(); left != 0; left--) {
            final long nameLength = numbers.getAsLong();
            require(
                    nameLength > 0 && nameLength <= Math.min(ListedFile.MAX_NAME_LENGTH, source.remaining()),
                    snapshot,
                    "the length of a name");
            final byte[] text = new byte[(int) nameLength];
            source.read(new UnsafeBuffer(text), 0, text.length);
            final String name = new String(text, StandardCharsets.US_ASCII);
            require(ListedFile.isName(name), snapshot, "a name of " + ListedFile.NAME_RULE);
            require(name.compareTo(previous) > 0, snapshot, "a name after " + previous);
            final long length = numbers.getAsLong();
            final boolean isShared = numbers.getAsLong() != 0;
            final long count = ListedFile.pieceCountOf(length, pieceLength);
            require(
                    length >= 0 && count <= Math.min(piecesLeft, source.remaining() / Long.BYTES),
                    snapshot,
                    "the length of " + name);
            final long[] checksums = new long[(int) count];
            Arrays.setAll(checksums, piece -> numbers.getAsLong());
            files.add(new ListedFile(name, length, isShared, pieceLength, checksums));
            piecesLeft -= count;
            previous = name;
        }
        return files;
    }

    static long bytesOf(final List<ListedFile> files) {
        return files.stream().mapToLong(ListedFile::length).sum();
    }

    private static void put(final SnapshotSink sink, final UnsafeBuffer word, final long value) throws IOException {
        word.putLong(0, value, ByteOrder.LITTLE_ENDIAN);
        sink.write(word, 0, Long.BYTES);
    }

    private static void require(final boolean isValid, final SnapshotFile snapshot, final String expected) {
        if (!isValid) {
            throw Damage.at(snapshot.path(), SnapshotHead.LENGTH, expected, "an invalid list of files");
        }
    }
}
