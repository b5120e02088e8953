package io.balsa.snapshot;

import io.balsa.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * One file of a checkpoint: its name, its length and a checksum of each piece. A piece is as long as a chunk of the snapshot.
 *
 * <p>Threading: immutable. Ownership: keeps the array of checksums.
 */
final class ListedFile {
    static final int MAX_NAME_LENGTH = 200;
    static final String NAME_RULE =
            "1 to " + MAX_NAME_LENGTH + " letters, digits or characters of ._+=,@#- but not only dots";

    /** Names come from peers and backups. No allowed name can refer to a place outside its folder. */
    private static final Pattern NAME = Pattern.compile("(?!\\.+$)[\\w.+=,@#-]{1," + MAX_NAME_LENGTH + "}");

    private final String name;
    private final long length;
    private final boolean isShared;
    private final int pieceLength;
    private final long[] checksums;
    private final String identity;

    ListedFile(
            final String name,
            final long length,
            final boolean isShared,
            final int pieceLength,
            final long[] checksums) {
        this.name = name;
        this.length = length;
        this.isShared = isShared;
        this.pieceLength = pieceLength;
        this.checksums = checksums;
        final ByteBuffer all = ByteBuffer.allocate((1 + checksums.length) * Long.BYTES);
        all.asLongBuffer().put(length).put(checksums);
        identity = name + "." + UUID.nameUUIDFromBytes(all.array());
    }

    static boolean isName(final String name) {
        return NAME.matcher(name).matches();
    }

    static long pieceCountOf(final long length, final int pieceLength) {
        return length == 0 ? 0 : (length - 1) / pieceLength + 1;
    }

    /**
     * Returns the checksum of the bytes before the buffer's limit, and rewinds the buffer. It combines two polynomials, because it also
     * tells files apart: all files that end with their own CRC have the same CRC.
     */
    static long checksumOf(final ByteBuffer piece) {
        final CRC32C high = new CRC32C();
        final CRC32 low = new CRC32();
        high.update(piece.rewind());
        low.update(piece.rewind());
        piece.rewind();
        return high.getValue() << Integer.SIZE | low.getValue();
    }

    String name() {
        return name;
    }

    long length() {
        return length;
    }

    /** Returns whether the state machine has linked this file into its checkpoint, rather than copied it. */
    boolean isShared() {
        return isShared;
    }

    /** Returns a file name that is equal for files with the same name and content. */
    String identity() {
        return identity;
    }

    int pieceCount() {
        return checksums.length;
    }

    long offsetOf(final int piece) {
        return (long) piece * pieceLength;
    }

    int lengthOf(final int piece) {
        return (int) Math.min(pieceLength, length - offsetOf(piece));
    }

    long checksum(final int piece) {
        return checksums[piece];
    }

    /**
     * Reads a piece into the buffer, and returns whether it has the listed checksum.
     *
     * @param start offset in {@code source} at which this file begins
     */
    boolean readsIntact(final DiskFile source, final long start, final int piece, final ByteBuffer bytes)
            throws IOException {
        source.read(start + offsetOf(piece), bytes.clear().limit(lengthOf(piece)));
        return checksumOf(bytes) == checksums[piece];
    }
}
