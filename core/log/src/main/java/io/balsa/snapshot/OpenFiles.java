package io.balsa.snapshot;

import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/**
 * Reads the files of a snapshot as one sequence of checked pieces.
 *
 * <p>The node may replace the snapshot during a long transfer or backup. Its store keeps the folder for its own readers, so they open one file at a
 * time. A reader in another process keeps all files open instead.
 *
 * <p>Threading: one thread, which does blocking disk I/O. Errors: {@link StorageException}.
 */
final class OpenFiles implements AutoCloseable {
    /** @param start offset in {@code source} at which the file begins */
    private record Place(ListedFile file, Supplier<DiskFile> source, long start, int firstPiece) {}

    private final NavigableMap<Integer, Place> byFirstPiece = new TreeMap<>();
    private final Map<Path, DiskFile> opened = new HashMap<>();
    private int pieceCount;

    private OpenFiles() {}

    /** Opens the files in a folder, and checks their lengths. */
    static OpenFiles inFolder(
            final Disk disk, final Path folder, final List<ListedFile> files, final boolean isFolderKept) {
        final OpenFiles result = new OpenFiles();
        try {
            for (final ListedFile file : files) {
                final Path path = folder.resolve(file.name());
                result.open(disk, path, file, isFolderKept);
                result.add(file, () -> result.open(disk, path, file, isFolderKept), 0);
            }
            return result;
        } catch (final RuntimeException e) {
            result.close();
            throw e;
        }
    }

    /** Finds the files in a packed snapshot, where they follow each other from {@code start} on. The caller closes {@code packed}. */
    static OpenFiles packedIn(final DiskFile packed, final long start, final List<ListedFile> files) {
        final OpenFiles result = new OpenFiles();
        long next = start;
        for (final ListedFile file : files) {
            result.add(file, () -> packed, next);
            next += file.length();
        }
        return result;
    }

    private DiskFile open(final Disk disk, final Path path, final ListedFile file, final boolean closesOthers) {
        final DiskFile present = opened.get(path);
        if (present != null) {
            return present;
        }
        if (closesOthers) {
            close();
        }
        try {
            final DiskFile source = disk.openToRead(path);
            opened.put(path, source);
            if (source.size() != file.length()) {
                throw Damage.at(path, 0, file.length() + " bytes", source.size() + " bytes");
            }
            return source;
        } catch (final NoSuchFileException e) {
            throw Damage.missing(path, "only the snapshot that lists it");
        } catch (final IOException e) {
            throw StorageException.of("a file of a snapshot cannot be opened", path, e);
        }
    }

    private void add(final ListedFile file, final Supplier<DiskFile> source, final long start) {
        // This replaces an empty predecessor, which has no pieces.
        byFirstPiece.put(pieceCount, new Place(file, source, start, pieceCount));
        pieceCount += file.pieceCount();
    }

    int pieceCount() {
        return pieceCount;
    }

    int lengthOf(final int number) {
        final Place place = byFirstPiece.floorEntry(number).getValue();
        return place.file().lengthOf(number - place.firstPiece());
    }

    /** Reads and checks a piece. It then lies between the buffer's position 0 and its limit. */
    void read(final int number, final ByteBuffer bytes) {
        final Place place = byFirstPiece.floorEntry(number).getValue();
        final ListedFile file = place.file();
        final DiskFile source = place.source().get();
        final int piece = number - place.firstPiece();
        try {
            if (!file.readsIntact(source, place.start(), piece, bytes)) {
                throw Damage.at(
                        source.path(),
                        place.start() + file.offsetOf(piece),
                        "piece " + piece + " of " + file.name(),
                        "bytes with a wrong checksum");
            }
        } catch (final IOException e) {
            throw Damage.unreadable(source.path(), e);
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(opened.values());
        opened.clear();
    }
}
