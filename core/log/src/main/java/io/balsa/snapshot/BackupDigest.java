package io.balsa.snapshot;

import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.LongConsumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Identifies backups by SHA-256. Every machine gets the same result, so separate restores of one backup can form a cluster. For the same
 * reason, later releases must compute the same results.
 *
 * <p>Threading: one owner; does blocking disk I/O.
 */
public final class BackupDigest {
    private static final int PIECE_BYTES = 64 << 10;

    private final MessageDigest digest;

    /** Starts an empty digest. */
    public BackupDigest() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the checksum of a file, as {@code sha256sum} prints it. */
    public static String ofFile(final Disk disk, final Path path, final LongConsumer progress) {
        final MessageDigest digest = new BackupDigest().digest;
        final ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
        try (DiskFile file = disk.openToRead(path)) {
            final long length = file.size();
            for (long at = 0; at < length; at += piece.limit()) {
                file.read(at, piece.clear().limit((int) Math.min(PIECE_BYTES, length - at)));
                digest.update(piece.flip());
                progress.accept(piece.limit());
            }
        } catch (final IOException e) {
            throw Damage.unreadable(path, e);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Adds what a restore takes from a backup. The files of a checkpoint count by their checksums, which the content lists. */
    public BackupDigest addState(final Disk disk, final Path backup, final LongConsumer progress) {
        final UnsafeBuffer piece = new UnsafeBuffer(new byte[PIECE_BYTES]);
        try (SnapshotReader reader = SnapshotReader.open(disk, backup)) {
            final SnapshotHead head = reader.head();
            add(head.index(), head.term(), head.commandVersion(), head.maxResponseBytes(), reader.remaining());
            while (reader.remaining() > 0) {
                final int length = (int) Math.min(PIECE_BYTES, reader.remaining());
                reader.read(piece, 0, length);
                digest.update(piece.byteArray(), 0, length);
                progress.accept(length);
            }
        }
        return this;
    }

    /** Adds options of a restore. */
    public BackupDigest add(final long... numbers) {
        for (final long number : numbers) {
            digest.update(ByteBuffer.allocate(Long.BYTES).putLong(number).flip());
        }
        return this;
    }

    /** Ends the digest, and returns the origin for a restored log, which is never 0. */
    public long toOrigin() {
        return ByteBuffer.wrap(digest.digest()).getLong() | 1;
    }
}
