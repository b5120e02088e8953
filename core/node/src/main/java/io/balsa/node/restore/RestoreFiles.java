package io.balsa.node.restore;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotHead;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;

/**
 * The files of one run of a restore or a recovery on a host, in a folder of their own. Nothing in the folder survives a restart of the host.
 *
 * <p>Threading: one thread at a time; does blocking disk I/O.
 */
public record RestoreFiles(Disk disk, Path folder, StorageIdentity owner) {
    /** Room for the backup, the snapshot made from it, and a state on disk. */
    private static final int COPIES = 3;

    private static final long FORCE_BYTES = 4 << 20;

    Path backup() {
        return folder.resolve("backup");
    }

    /** Returns the future folder of the group, which exists after {@link #adopt}. */
    public Path groupFolder() {
        return folder.resolve("group");
    }

    /** Stores the next piece of a backup of this length. */
    public void write(final long length, final long offset, final byte[] piece) throws IOException {
        if (offset == 0) {
            disk.createDirectories(folder);
            requireRoom(length);
        }
        try (DiskFile file = offset == 0 ? disk.create(backup()) : disk.open(backup())) {
            if (offset != file.size() || piece.length > length - offset) {
                throw new IllegalArgumentException("not the next piece of the backup: offset=" + offset + ", expected="
                        + file.size() + ", pieceBytes=" + piece.length + ", length=" + length);
            }
            file.write(offset, ByteBuffer.wrap(piece));
            // A sync of the log must not wait behind the whole file.
            if (offset / FORCE_BYTES != (offset + piece.length) / FORCE_BYTES) {
                file.force();
            }
        }
    }

    /** A full disk would make all groups of the host reject writes. */
    void requireRoom(final long length) {
        final long freeBytes = disk.freeBytes(folder).getAsLong();
        if (length > freeBytes / COPIES) {
            throw new StorageException("the disk has too little room for " + COPIES + " copies of the state: bytes="
                    + length + ", freeBytes=" + freeBytes + "; make room, or choose another host");
        }
    }

    /** Turns the stored backup into the first snapshot of a log that begins at an index. */
    public SnapshotHead adopt(final Membership members, final long index) throws IOException {
        final SnapshotFile first =
                SnapshotCopy.adopt(disk, backup(), groupFolder(), owner, members, index, bytes -> {});
        disk.delete(backup());
        return first.head();
    }

    /** Returns the length of the backup, followed by a piece of it. */
    public byte[] read(final long offset, final int maxBytes) throws IOException {
        try (DiskFile file = disk.openToRead(backup())) {
            final long left = file.size() - Objects.checkIndex(offset, file.size() + 1);
            final ByteBuffer answer = ByteBuffer.allocate((int) Math.min(maxBytes, Long.BYTES + left));
            file.read(offset, answer.putLong(file.size()));
            return answer.array();
        }
    }
}
