package io.balsa.rig;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A real file system of a fixed size. It needs Linux and root. Threading: one thread. */
public final class Disk implements AutoCloseable {
    /** EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH: the file system stops, and writes neither its data nor its journal. */
    private static final String SHUT_DOWN =
            "open(my $disk, '<', $ARGV[0]) or die $!; ioctl($disk, 0x8004587D, my $how = pack('L', 2)) or die $!";

    private static final int PAGE_BYTES = 4096;
    /** The last bytes are written page by page, because the file system needs some of them for itself. */
    private static final long WRITTEN_BYTES = 1 << 20;

    private final Path path;
    private final Path image;
    private final Path filler;
    private final Path unsynced;
    private boolean isMounted;

    private Disk(final Path path) throws IOException {
        this.path = Files.createDirectories(path);
        image = path.resolveSibling(path.getFileName() + ".img");
        filler = path.resolve("filler");
        unsynced = path.resolve("unsynced");
    }

    /**
     * Mounts an empty ext4. Its sparse image lies beside the mount point.
     *
     * @throws IOException if this process may not mount
     */
    public static Disk ext4(final Path path, final int mib) throws IOException {
        final Disk disk = new Disk(path);
        Shell.run("truncate", "--size", mib + "M", disk.image);
        Shell.run(
                "mkfs.ext4",
                "-qF",
                "-b",
                PAGE_BYTES,
                "-m",
                0,
                "-N",
                16 * mib,
                "-J",
                "size=" + (mib < 256 ? 4 : 32),
                disk.image);
        disk.mount();
        return disk;
    }

    /** Mounts a file system in memory, which cannot lose its power. Even when it is full, it takes new folders and empty files. */
    public static Disk inMemory(final Path path, final int mib) throws IOException {
        final Disk disk = new Disk(path);
        Shell.run("mount", "-t", "tmpfs", "-o", "size=" + mib + "m", "tmpfs", path);
        disk.isMounted = true;
        return disk;
    }

    private void mount() throws IOException {
        // The journal is then written when a process syncs, and not every five seconds.
        Shell.run("mount", "-o", "loop,commit=300", image, path);
        isMounted = true;
    }

    /** Returns the mount point. */
    public Path path() {
        return path;
    }

    /** Takes all free space except for some bytes. Returns whether no more than these are free afterwards. */
    public boolean fill(final long leftBytes) throws IOException {
        try (OutputStream out = Files.newOutputStream(filler, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            final long bulkBytes = freeBytes() - leftBytes - WRITTEN_BYTES;
            if (bulkBytes > 0) {
                Shell.run("fallocate", "--offset", Files.size(filler), "--length", bulkBytes, filler);
            }
            final byte[] page = new byte[PAGE_BYTES];
            while (freeBytes() > leftBytes) {
                out.write(page);
            }
            return true;
        } catch (final IOException e) {
            // Another writer has taken the last pages.
            return freeBytes() <= leftBytes + WRITTEN_BYTES;
        }
    }

    private long freeBytes() {
        return path.toFile().getUsableSpace();
    }

    /** Releases what {@link #fill} has taken. The deletion is synced, so a power cut does not fill the disk again. */
    public void free() throws IOException {
        Files.deleteIfExists(filler);
        Shell.run("sync", path);
    }

    /** Drops the files above 64 KiB from the page cache. Pages that are mapped or not yet written stay. */
    public void cool() throws IOException {
        // A file may be deleted meanwhile, and a disk without power cannot be read.
        Shell.run("sh", "-c", "find \"$0\" -type f -size +64k -exec dd if={} iflag=nocache count=0 ';'; true", path);
    }

    /** Loses all that is not synced. The processes that use the disk must be dead. */
    public void cutPower() throws IOException {
        Files.writeString(unsynced, "lost");
        Shell.run("perl", "-e", SHUT_DOWN, path);
    }

    /** Mounts the disk after a power cut. Returns whether a write without a sync was really lost. */
    public boolean boot() throws IOException {
        Shell.run("umount", path);
        isMounted = false;
        // A mount namespace that was created meanwhile has a copy of the mount, which keeps the stopped file system
        // alive. Deleting the mount point ends all copies.
        Files.delete(path);
        Files.createDirectory(path);
        mount();
        final boolean isLost = !Files.exists(unsynced) || Files.size(unsynced) == 0;
        Files.deleteIfExists(unsynced);
        return isLost;
    }

    /** Unmounts the disk, and keeps its image. */
    @Override
    public void close() throws IOException {
        if (isMounted) {
            isMounted = false;
            Shell.run("umount", "--lazy", path);
        }
    }
}
