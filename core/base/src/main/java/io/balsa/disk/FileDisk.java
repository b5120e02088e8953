package io.balsa.disk;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/** The file system of the machine. New files and directories are {@link OwnerOnly}. Threading: safe for all threads. */
public final class FileDisk implements Disk {
    /** Length of a lock file in bytes. The name of the holder is padded with spaces. */
    private static final int HOLDER_LENGTH = 32;

    /**
     * Number of bytes that are released at once when a large file is deleted. If ext4 releases a large file in one step, syncs of other
     * files wait until the whole file is released.
     */
    static final long PIECE_LENGTH = 8L << 20;

    /** File systems that write all bytes to a new place, even when a file is overwritten. So overwriting needs free space. */
    private static final Set<String> COPYING_FILE_SYSTEMS = Set.of("btrfs", "zfs", "bcachefs");

    /**
     * File offset of the byte that the next shared lock will cover. Each reader that protects a file locks a different byte. Java does not
     * let a process hold two locks on the same byte, not even shared ones. The locked byte lies beyond the end of every file,
     * because a lock on Windows blocks writes.
     */
    private static final AtomicLong NEXT_KEPT = new AtomicLong(1L << 62);

    private static final FileNames NAMES = Platform.CURRENT.adapt(new SystemNames());

    /**
     * Prefix of the system properties that record which files this process has locked. The process must not open a locked file a second
     * time. On POSIX systems, a process loses all its locks on a file as soon as it closes any channel of that file. A static field would
     * not be sufficient, because each class loader has its own copy of this class.
     */
    private static final String HOLDER_PROPERTY = "io.balsa.lock.";

    @Override
    public void createDirectory(final Path directory) throws IOException {
        try {
            OwnerOnly.createDirectories(directory);
        } catch (final FileSystemException e) {
            if (Files.isSymbolicLink(directory)) {
                throw new FileSystemException(
                        directory.toString(),
                        Files.readSymbolicLink(directory).toString(),
                        "a link to a directory that does not exist; is the disk mounted?");
            }
            throw ChannelFile.fullOr(e, directory);
        }
    }

    @Override
    public boolean exists(final Path path) {
        return Files.exists(path);
    }

    @Override
    public boolean isTaken(final Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }

    @Override
    public boolean isDirectory(final Path path) {
        return Files.isDirectory(path);
    }

    /** @hidden only the node uses it */
    @Override
    public Predicate<Path> safeToOpen() {
        final Set<Object> open = new HashSet<>();
        try {
            list(Path.of("/proc/self/fd")).forEach(descriptor -> open.add(keyOf(descriptor)));
        } catch (final IOException e) {
            // Only Linux has this list.
        }
        return path -> Files.isRegularFile(path) && !open.contains(keyOf(path));
    }

    /** Returns what identifies a file under any of its names. */
    private static Object keyOf(final Path file) {
        try {
            return Objects.requireNonNullElse(Files.getAttribute(file, "fileKey"), file);
        } catch (final IOException e) {
            return file;
        }
    }

    @Override
    public List<Path> list(final Path directory) throws IOException {
        return NAMES.list(directory);
    }

    @Override
    public DiskFile create(final Path file) throws IOException {
        return new ChannelFile(
                file, make(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE));
    }

    @Override
    public DiskFile open(final Path file) throws IOException {
        return new ChannelFile(file, FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE));
    }

    /** @hidden only the node uses it */
    @Override
    public @Nullable DiskFile tryOpenDirect(final Path file) {
        return DirectFile.tryOpen(file);
    }

    @Override
    public DiskFile openToRead(final Path file) throws IOException {
        return new ChannelFile(file, FileChannel.open(file, StandardOpenOption.READ));
    }

    @Override
    public DiskFile openToKeep(final Path file) throws IOException {
        final FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
        if (!tryLock(channel, NEXT_KEPT.getAndIncrement(), 1, true)) {
            channel.close();
            throw new NoSuchFileException(file.toString(), null, "the file is being deleted");
        }
        return new ChannelFile(file, channel);
    }

    @Override
    public void delete(final Path file) throws IOException {
        NAMES.delete(file);
    }

    @Override
    public void deleteInPieces(final Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            final boolean isAlone = otherNames(file) == 0;
            delete(file);
            syncDirectory(directoryOf(file));
            if (isAlone && tryLock(channel, 0, Long.MAX_VALUE, false)) {
                for (long left = channel.size() - PIECE_LENGTH; left > 0; left -= PIECE_LENGTH) {
                    channel.truncate(left);
                }
            }
        }
    }

    @Override
    public boolean hasOtherNames(final Path file) throws IOException {
        return otherNames(file) > 0;
    }

    @Override
    public void link(final Path existing, final Path name) throws IOException {
        try {
            Files.createLink(name, existing);
        } catch (final FileSystemException e) {
            throw ChannelFile.fullOr(e, name);
        }
    }

    @Override
    public int linkCount(final Path file) throws IOException {
        return otherNames(file) + 1;
    }

    @Override
    public boolean isSameFile(final Path one, final Path other) throws IOException {
        return Files.isSameFile(one, other);
    }

    /** Returns the number of other hard links to the file, or -1 if the system does not report that number. */
    private static int otherNames(final Path file) throws IOException {
        try {
            return (int) Files.getAttribute(file, "unix:nlink") - 1;
        } catch (final UnsupportedOperationException | IllegalArgumentException e) {
            return -1;
        }
    }

    /**
     * Locks a part of the file until the channel is closed. Returns false if a conflicting lock exists. If the file system does not support
     * locks, a shared lock counts as successful. This is safe because truncating a file needs an exclusive lock, which no process gets on
     * such a file system.
     */
    private static boolean tryLock(
            final FileChannel channel, final long position, final long length, final boolean shared) {
        try {
            return channel.tryLock(position, length, shared) != null;
        } catch (final OverlappingFileLockException e) {
            return false;
        } catch (final IOException e) {
            return shared;
        }
    }

    @Override
    public void rename(final Path from, final Path to) throws IOException {
        NAMES.rename(from, to);
    }

    /** @hidden only the node uses it */
    @Override
    public boolean replacesOpenFiles() {
        return Platform.CURRENT.replacesOpenFiles();
    }

    @Override
    public void syncDirectory(final Path directory) throws IOException {
        if (Platform.CURRENT.syncsDirectories()) {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                force(channel, directory);
            }
        }
    }

    private static void force(final FileChannel directoryChannel, final Path directory) throws IOException {
        try {
            directoryChannel.force(true);
        } catch (final IOException e) {
            throw ChannelFile.failed(e, "force", directory);
        }
    }

    @Override
    public LongSupplier freeBytes(final Path directory) {
        final File place = directory.toFile();
        return () -> {
            final long usableBytes = place.getUsableSpace();
            return usableBytes == 0 && place.getTotalSpace() == 0 ? Long.MAX_VALUE : usableBytes;
        };
    }

    @Override
    public LongSupplier roomToOverwrite(final Path directory) throws IOException {
        return COPYING_FILE_SYSTEMS.contains(typeOf(directory))
                ? new RecentRoom(directory.toFile()::getUsableSpace, SystemNanoClock.INSTANCE)
                : Disk.super.roomToOverwrite(directory);
    }

    /**
     * Returns the type of the file system, or an empty string if the process cannot see the mount. This can happen if the process has
     * another root directory.
     */
    private static String typeOf(final Path directory) {
        try {
            return Files.getFileStore(directory).type();
        } catch (final IOException e) {
            return "";
        }
    }

    /**
     * Syncs the parent directories. Stops before a parent that is on another file system or is not writable for this user. The process
     * cannot have created anything in such a parent, and might be unable to read or sync it.
     */
    @Override
    public void syncWayTo(final Path directory) throws IOException {
        final Path parent = directory.toRealPath().getParent();
        if (Platform.CURRENT.syncsDirectories()
                && parent != null
                && Files.isWritable(parent)
                && deviceOf(parent).equals(deviceOf(directory))) {
            syncWayTo(parent);
            syncDirectory(parent);
        }
    }

    private static Object deviceOf(final Path directory) throws IOException {
        return Files.getAttribute(directory, "unix:dev");
    }

    @Override
    public DiskLock lock(final Path file, final String holder) throws IOException {
        final Properties holders = System.getProperties();
        final String place = HOLDER_PROPERTY + directoryOf(file).toRealPath().resolve(file.getFileName());
        final Object other = holders.putIfAbsent(place, holder);
        if (other != null) {
            throw new DiskLockedException(file, other.toString());
        }
        boolean taken = false;
        try {
            final FileChannel channel = takeLock(file, holder);
            taken = true;
            return () -> {
                try {
                    channel.close();
                } finally {
                    holders.remove(place);
                }
            };
        } finally {
            if (!taken) {
                holders.remove(place);
            }
        }
    }

    private static FileChannel takeLock(final Path file, final String holder) throws IOException {
        final FileChannel channel =
                make(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        boolean taken = false;
        try {
            final ByteBuffer name = ByteBuffer.allocate(HOLDER_LENGTH);
            // The lock leaves out the name, because a lock on Windows blocks reads.
            if (channel.tryLock(HOLDER_LENGTH, Long.MAX_VALUE - HOLDER_LENGTH, false) == null) {
                channel.read(name, 0);
                throw new DiskLockedException(file, new String(name.array(), StandardCharsets.UTF_8).trim());
            }
            // Pad the holder's name to a fixed length. The file then never grows, so this works even on a full disk.
            Arrays.fill(name.array(), (byte) ' ');
            final byte[] bytes = holder.getBytes(StandardCharsets.UTF_8);
            name.put(bytes, 0, Math.min(bytes.length, HOLDER_LENGTH)).clear();
            new ChannelFile(file, channel).write(0, name);
            OwnerOnly.closeIfOpen(directoryOf(file), file);
            taken = true;
            return channel;
        } finally {
            if (!taken) {
                channel.close();
            }
        }
    }

    private static Path directoryOf(final Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent(), "lock file without a parent directory");
    }

    /** Opens a file and creates it if necessary. Throws a {@link DiskFullException} if the disk is full. */
    private static FileChannel make(final Path file, final StandardOpenOption... options) throws IOException {
        try {
            return OwnerOnly.open(file, options);
        } catch (final FileSystemException e) {
            throw ChannelFile.fullOr(e, file);
        }
    }

    private static final class SystemNames implements FileNames {
        @Override
        public boolean isDirectory(final Path path) {
            return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
        }

        @Override
        public List<Path> list(final Path directory) throws IOException {
            try (Stream<Path> entries = Files.list(directory)) {
                return entries.sorted().toList();
            }
        }

        @Override
        public void delete(final Path path) throws IOException {
            Files.delete(path);
        }

        @Override
        public void rename(final Path from, final Path to) throws IOException {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
