package io.balsa.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A simulated disk in memory. A power cut removes unsynced data, and operations fail if a test requests it.
 *
 * <p>Each change is one operation: create, write, force, delete, rename or directory sync. A test can cut the power at an operation with a
 * given number. {@link Survival} defines what is left after a power cut.
 */
public final class SimDisk implements Disk {
    /** Which unsynced data survives a power cut. */
    public enum Survival {
        /** None. */
        FORCED_ONLY,
        /** All: the process ended, but the operating system still runs. */
        ALL,
        /** All writes and directory changes up to some point; the last write is incomplete. */
        SOME_FIRST,
        /** Any sectors and directory changes, in any order. */
        ANY
    }

    /** The power was cut, so the disk does not execute any more operations. */
    public static final class PowerCut extends Error {
        PowerCut(final long operation) {
            super("power cut at operation " + operation);
        }
    }

    /** An error that the test requested. */
    public static final class Refused extends IOException {
        private static final long serialVersionUID = 1L;
        private final IoFault refusal;
        private final transient Path path;

        Refused(final IoFault refusal, final String action, final Path path) {
            super(
                    refusal == IoFault.ROOM
                            ? "No space left on device"
                            : action + " failed: file=" + path + ", reason=Input/output error");
            this.refusal = refusal;
            this.path = path;
        }

        /** Returns the kind of operation that failed. */
        public IoFault refusal() {
            return refusal;
        }

        /** Returns the file or directory. */
        public Path path() {
            return path;
        }
    }

    /** Number of bytes that the operating system reads and writes together. */
    public static final int PAGE = 4096;

    private static final Predicate<Path> NONE = path -> false;

    private final SimNames names;
    private final Set<Path> locked = new HashSet<>();

    private long operations;
    private long cutAtOperation = Long.MAX_VALUE;
    private boolean dead;
    private long roomBytes = Long.MAX_VALUE;
    private long capacityBytes = Long.MAX_VALUE;
    private Predicate<Path> failingForce = NONE;
    private Predicate<Path> failingWrite = NONE;
    private @Nullable String lyingForce;
    private @Nullable Consumer<Path> duringForce;
    private BiConsumer<IoFault, Path> whenRefusing = (refusal, path) -> {};
    private long failAtOperation = Long.MAX_VALUE;
    private long reads;
    private long readBytes;
    private long failAtRead = Long.MAX_VALUE;
    private final List<Path> forcedFiles = new ArrayList<>();
    /**
     * The last array of zeroes that was written. It is used again, because most files start with the same number of zeroes, and the array
     * is never changed.
     */
    private byte[] zeroes = new byte[0];

    /** Creates an empty disk. */
    public SimDisk() {
        this(new SimNames());
    }

    private SimDisk(final SimNames names) {
        this.names = names;
    }

    /** Cuts the power at an operation. The next operation has number 1. */
    public void cutPowerAfter(final long operationCount) {
        cutAtOperation = operations + operationCount;
    }

    /** Makes one operation fail without any effect. The next operation has number 1. */
    public void failOperationAfter(final long operationCount) {
        failAtOperation = operations + operationCount;
    }

    /** Makes one read fail. Opening and mapping a file also count as reads. The next read has number 1. */
    public void failReadAfter(final long readCount) {
        failAtRead = reads + readCount;
    }

    /** Returns whether a failure that was requested by number has happened. */
    public boolean hasFailed() {
        return operations >= failAtOperation || reads >= failAtRead;
    }

    /** Makes syncs succeed without saving anything if the file name contains {@code part}; null for no file. */
    public void lieOnForceOf(final @Nullable String part) {
        lyingForce = part;
    }

    /** Returns the number of operations so far. */
    public long operations() {
        return operations;
    }

    /**
     * Sets an action that runs in the middle of each sync of a file. At that point, the disk has chosen the bytes to save, but none of them
     * is durable yet. An exception of the action ends the sync.
     *
     * @param action receives the file; null for no action
     */
    public void duringForce(final @Nullable Consumer<Path> action) {
        duringForce = action;
    }

    /** Sets a listener for the failures that the test requested. */
    public void whenRefusing(final BiConsumer<IoFault, Path> listener) {
        whenRefusing = listener;
    }

    /** Makes all syncs fail if the file name contains {@code part}; null for no file. */
    public void failForceOf(final @Nullable String part) {
        failForceIf(part == null ? NONE : path -> path.toString().contains(part));
    }

    /** Makes all syncs of some files and directories fail. */
    public void failForceIf(final Predicate<Path> isFailing) {
        failingForce = isFailing;
    }

    /** Makes all writes fail if the file name contains {@code part}; null for no file. */
    public void failWriteTo(final @Nullable String part) {
        failWriteIf(part == null ? NONE : path -> path.toString().contains(part));
    }

    /** Makes all writes to some files fail, and all changes of their names. If a directory matches, all changes of names in it fail. */
    public void failWriteIf(final Predicate<Path> isFailing) {
        failingWrite = isFailing;
    }

    /** Sets the free space in bytes. Deleted files do not add to it, as if another program used their space. */
    public void leaveRoom(final long bytes) {
        roomBytes = bytes;
    }

    /** Limits the total length of all files. So deleted files leave room for others. */
    public void limitTo(final long bytes) {
        capacityBytes = bytes;
    }

    @Override
    public LongSupplier freeBytes(final Path directory) {
        return this::freeBytes;
    }

    private synchronized long freeBytes() {
        final long bytes = Math.min(roomBytes, capacityBytes - usedBytes());
        return bytes > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : bytes;
    }

    /** Cancels all requested failures. */
    public void heal() {
        failingForce = NONE;
        failingWrite = NONE;
        lyingForce = null;
        roomBytes = Long.MAX_VALUE;
        failAtOperation = Long.MAX_VALUE;
        failAtRead = Long.MAX_VALUE;
        cutAtOperation = Long.MAX_VALUE;
    }

    /** Returns the names of the files that were synced so far, in order. */
    public List<String> forcedFiles() {
        return forcedFiles.stream().map(path -> path.getFileName().toString()).toList();
    }

    /** Returns the number of bytes that were read so far. */
    public long readBytes() {
        return readBytes;
    }

    /** Returns the total length of all files. */
    public long usedBytes() {
        return names.files().values().stream().mapToLong(SimContent::length).sum();
    }

    /** Returns all files, sorted by name. */
    public List<Path> files() {
        return List.copyOf(names.files().keySet());
    }

    /** Returns the content of a file. */
    public byte[] contentOf(final Path file) {
        return content(file).bytes();
    }

    /** Changes bytes of a file durably, without a write of the process. */
    public void damage(final Path file, final int position, final byte[] bytes) {
        content(file).damage(position, bytes);
    }

    /**
     * Makes a page unreadable, like a page with worn-out sectors, until the whole page is written.
     *
     * @param offset any offset in the page
     */
    public void wearOut(final Path file, final int offset) {
        content(file).wearOut(offset);
    }

    /** Removes a file durably, without an operation of the process. */
    public void lose(final Path file) {
        names.lose(file);
    }

    /** Creates or replaces a file durably, without an operation of the process. */
    public void replace(final Path file, final byte[] bytes) {
        names.replace(file, SimContent.durableOf(bytes));
    }

    /** Returns the disk as it is after a power cut. */
    public SimDisk afterPowerCut(final Survival survival, final Random random) {
        return new SimDisk(names.afterPowerCut(survival, random));
    }

    /**
     * Kills the process while the machine still runs. The next process sees all changes of this one. But unsynced data is still lost in a
     * later power cut.
     */
    public void killProcess() {
        locked.clear();
        dead = false;
        heal();
    }

    private void operate(final String action, final Path path) throws IOException {
        if (dead) {
            throw new PowerCut(operations);
        }
        operations++;
        if (operations >= cutAtOperation) {
            dead = true;
        }
        if (operations == failAtOperation) {
            throw refused(action.equals("force") ? IoFault.FORCE : IoFault.WRITE, action, path);
        }
    }

    private void look(final Path path) throws IOException {
        reads++;
        if (reads == failAtRead) {
            throw refused(IoFault.READ, "read", path);
        }
    }

    private IOException refused(final IoFault refusal, final String action, final Path path) {
        whenRefusing.accept(refusal, path);
        return new Refused(refusal, action, path);
    }

    private IOException full(final String action, final Path path) {
        whenRefusing.accept(IoFault.ROOM, path);
        return new DiskFullException(action + " failed: file=" + path, new Refused(IoFault.ROOM, action, path));
    }

    /** Throws if the power was cut during this operation. The caller then does not know whether the operation has happened. */
    private void dieIfDead() {
        if (dead) {
            throw new PowerCut(operations);
        }
    }

    /** Starts to create, delete or rename a file. This also writes to its directory. */
    private void changeName(final String action, final Path path, final Path newPath) throws IOException {
        operate(action, path);
        final Path directory = path.getParent();
        if (failingWrite.test(path)
                || failingWrite.test(newPath)
                || (directory != null && failingWrite.test(directory))) {
            throw refused(IoFault.WRITE, action, path);
        }
    }

    private SimContent content(final Path path) {
        final SimContent content = names.files().get(path);
        if (content == null) {
            throw new IllegalArgumentException("no such file: " + path);
        }
        return content;
    }

    @Override
    public synchronized void createDirectory(final Path directory) {
        names.createDirectory(directory);
    }

    @Override
    public synchronized boolean exists(final Path path) {
        return names.files().containsKey(path) || isDirectory(path);
    }

    @Override
    public synchronized boolean isDirectory(final Path path) {
        return names.isDirectory(path);
    }

    @Override
    public synchronized List<Path> list(final Path directory) {
        return names.list(directory);
    }

    @Override
    public synchronized DiskFile create(final Path file) throws IOException {
        if (names.files().containsKey(file)) {
            throw new FileAlreadyExistsException(file.toString());
        }
        if (freeBytes() <= 0) {
            throw full("create", file);
        }
        changeName("create", file, file);
        final SimContent content = new SimContent();
        names.put(file, content);
        dieIfDead();
        return new SimFile(this, file, content);
    }

    @Override
    public synchronized DiskFile open(final Path file) throws IOException {
        final SimContent content = names.files().get(file);
        if (content == null) {
            throw new NoSuchFileException(file.toString());
        }
        look(file);
        return new SimFile(this, file, content);
    }

    @Override
    public DiskFile openToRead(final Path file) throws IOException {
        return open(file);
    }

    @Override
    public synchronized void delete(final Path file) throws IOException {
        if (!names.files().containsKey(file)) {
            throw new NoSuchFileException(file.toString());
        }
        changeName("delete", file, file);
        names.remove(file);
        dieIfDead();
    }

    @Override
    public synchronized void rename(final Path from, final Path to) throws IOException {
        final SimContent content = names.files().get(from);
        if (content == null) {
            throw new NoSuchFileException(from.toString());
        }
        changeName("rename", from, to);
        names.rename(from, to, content);
        dieIfDead();
    }

    @Override
    public synchronized void syncDirectory(final Path directory) throws IOException {
        operate("force", directory);
        dieIfDead();
        if (failingForce.test(directory)) {
            throw refused(IoFault.FORCE, "force", directory);
        }
        names.sync(directory);
    }

    @Override
    public synchronized DiskLock lock(final Path file, final String holder) throws IOException {
        if (locked.contains(file)) {
            throw new DiskLockedException(file, new String(contentOf(file), StandardCharsets.UTF_8));
        }
        if (!names.files().containsKey(file)) {
            create(file).close();
        }
        locked.add(file);
        content(file).write(0, holder.getBytes(StandardCharsets.UTF_8));
        return () -> {
            synchronized (this) {
                locked.remove(file);
            }
        };
    }

    /** Reads from an open file. */
    synchronized void read(final Path path, final SimContent content, final int position, final ByteBuffer destination)
            throws IOException {
        look(path);
        if (position + destination.remaining() > content.length()) {
            throw new IOException("file ends too early: file=" + path);
        }
        if (content.isWornOut(position, destination.remaining())) {
            throw refused(IoFault.READ, "read", path);
        }
        readBytes += destination.remaining();
        content.read(position, destination);
    }

    /** Writes zeroes to an open file. */
    synchronized void writeZeroes(final Path path, final SimContent content, final int position, final int length)
            throws IOException {
        if (zeroes.length != length) {
            zeroes = new byte[length];
        }
        write(path, content, position, zeroes);
    }

    /** Writes to an open file. The disk becomes the owner of the array. */
    synchronized void write(final Path path, final SimContent content, final int position, final byte[] bytes)
            throws IOException {
        operate("write", path);
        if (failingWrite.test(path)) {
            throw refused(IoFault.WRITE, "write", path);
        }
        final int growth = Math.max(0, position + bytes.length - content.length());
        if (growth > 0 && growth > freeBytes()) {
            throw full("write", path);
        }
        if (!content.canWrite(position, bytes.length)) {
            throw refused(IoFault.WRITE, "write", path);
        }
        roomBytes -= growth;
        content.write(position, bytes);
        dieIfDead();
    }

    /** Syncs an open file. */
    void force(final Path path, final SimContent content) throws IOException {
        final long covered;
        synchronized (this) {
            try {
                operate("force", path);
                dieIfDead();
            } catch (final IOException e) {
                content.failForce();
                throw e;
            }
            covered = content.writeCount();
        }
        final Consumer<Path> meanwhile = duringForce;
        if (meanwhile != null) {
            meanwhile.accept(path);
        }
        synchronized (this) {
            if (failingForce.test(path)) {
                content.failForce();
                throw refused(IoFault.FORCE, "force", path);
            }
            forcedFiles.add(path);
            if (lyingForce == null || !path.toString().contains(lyingForce)) {
                content.force(covered);
            }
        }
    }

    /** Maps an open file. */
    synchronized ByteBuffer map(final Path path, final SimContent content, final int length) throws IOException {
        look(path);
        return content.map(length);
    }
}
