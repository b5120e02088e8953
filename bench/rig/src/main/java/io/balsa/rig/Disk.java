package io.balsa.rig;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A real file system of a fixed size. It needs Linux and root.
 *
 * <p>Another process may unmount the disk. Its path then leads to a file system of the machine, so each operation checks the device first.
 *
 * <p>Threading: one thread.
 */
public final class Disk implements AutoCloseable {
    /**
     * EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH: the file system stops, and writes neither its data nor its journal. The script
     * checks the device of the opened folder, which no later unmount can change.
     */
    private static final String SHUT_DOWN = """
        open(my $disk, '<', $ARGV[1]) or die $!;
        (stat $disk)[0] == $ARGV[0] or die 'another file system is at this path';
        ioctl($disk, 0x8004587D, my $how = pack('L', 2)) or die $!
        """;

    private static final long NOT_MOUNTED = -1;

    private static final int PAGE_BYTES = 4096;
    /** The last bytes are written page by page, because the file system needs some of them for itself. */
    private static final long WRITTEN_BYTES = 1 << 20;

    private final Path path;
    private final Path image;
    private final Path filler;
    private final Path unsynced;
    private long device = NOT_MOUNTED;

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
        disk.mountImage();
        return disk;
    }

    /** Mounts a file system in memory, which cannot lose its power. Even when it is full, it takes new folders and empty files. */
    public static Disk inMemory(final Path path, final int mib) throws IOException {
        final Disk disk = new Disk(path);
        disk.mount("tmpfs", "size=" + mib + "m", "tmpfs");
        return disk;
    }

    private void mountImage() throws IOException {
        // The journal is then written when a process syncs, and not every five seconds.
        mount("ext4", "loop,commit=300", image);
    }

    private void mount(final String type, final String options, final Object source) throws IOException {
        final long before = deviceOf(path);
        Shell.run("mount", "-t", type, "-o", options, source, path);
        final long after = deviceOf(path);
        device = after == before ? NOT_MOUNTED : after;
        requireMounted();
    }

    private static long deviceOf(final Path folder) throws IOException {
        return (Long) Files.getAttribute(folder, "unix:dev");
    }

    private boolean isMounted() throws IOException {
        return device != NOT_MOUNTED && Files.exists(path) && deviceOf(path) == device;
    }

    private void requireMounted() throws IOException {
        if (!isMounted()) {
            throw new IOException("the disk is not mounted, so its path leads to another file system: path=" + path
                    + "; check what has unmounted it");
        }
    }

    /** Returns the mount point. */
    public Path path() {
        return path;
    }

    /** Takes all free space except for some bytes. Returns whether no more than these are free afterwards. */
    public boolean fill(final long leftBytes) throws IOException {
        requireMounted();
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

    /** Checks the device afterwards, so that the free space of another file system never decides how much is written. */
    private long freeBytes() throws IOException {
        final long bytes = path.toFile().getUsableSpace();
        requireMounted();
        return bytes;
    }

    /** Releases what {@link #fill} has taken. The deletion is synced, so a power cut does not fill the disk again. */
    public void free() throws IOException {
        requireMounted();
        Files.deleteIfExists(filler);
        Shell.run("sync", path);
    }

    /** Drops the files above 64 KiB from the page cache. Pages that are mapped or not yet written stay. */
    public void cool() throws IOException {
        requireMounted();
        // A file may be deleted meanwhile, and a disk without power cannot be read.
        Shell.run("sh", "-c", "find \"$0\" -type f -size +64k -exec dd if={} iflag=nocache count=0 ';'; true", path);
    }

    /** Loses all that is not synced. The processes that use the disk must be dead. */
    public void cutPower() throws IOException {
        requireMounted();
        Files.writeString(unsynced, "lost");
        Shell.run("perl", "-e", SHUT_DOWN, device, path);
    }

    /** Mounts the disk after a power cut. Returns whether a write without a sync was really lost. */
    public boolean boot() throws IOException {
        requireMounted();
        Shell.run("umount", path);
        device = NOT_MOUNTED;
        // A mount namespace that was created meanwhile has a copy of the mount, which keeps the stopped file system
        // alive. Deleting the mount point ends all copies.
        Files.delete(path);
        Files.createDirectory(path);
        mountImage();
        final boolean isLost = !Files.exists(unsynced) || Files.size(unsynced) == 0;
        Files.deleteIfExists(unsynced);
        return isLost;
    }

    /** Unmounts the disk, and keeps its image. */
    @Override
    public void close() throws IOException {
        if (isMounted()) {
            device = NOT_MOUNTED;
            Shell.run("umount", "--lazy", path);
        }
    }
}
