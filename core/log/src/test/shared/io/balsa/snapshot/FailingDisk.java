package io.balsa.snapshot;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.DiskLock;
import io.balsa.disk.FilterFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/** A disk on which one operation with a given number fails. Reads also count as operations. */
final class FailingDisk implements Disk {
    private final Disk disk;
    private final boolean full;
    private long untilFailure = Long.MAX_VALUE;

    /**
     * Creates the disk.
     *
     * @param full whether the error is a full disk instead of a broken device
     */
    FailingDisk(final Disk disk, final boolean full) {
        this.disk = disk;
        this.full = full;
    }

    /** Makes one operation fail. The next operation has number 1. */
    void failAt(final long operation) {
        untilFailure = operation;
    }

    /** Returns whether the operation has not failed yet. */
    boolean isWaiting() {
        return untilFailure > 0;
    }

    private void operate(final Path path, final boolean takesRoom) throws IOException {
        if (full && !takesRoom) {
            return;
        }
        untilFailure--;
        if (untilFailure == 0) {
            throw full
                    ? new DiskFullException("write failed: file=" + path, new IOException("No space left on device"))
                    : new IOException("Input/output error: file=" + path);
        }
    }

    @Override
    public void createDirectory(final Path directory) throws IOException {
        operate(directory, true);
        disk.createDirectory(directory);
    }

    @Override
    public boolean exists(final Path path) {
        return disk.exists(path);
    }

    @Override
    public boolean isDirectory(final Path path) {
        return disk.isDirectory(path);
    }

    @Override
    public List<Path> list(final Path directory) throws IOException {
        operate(directory, false);
        return disk.list(directory);
    }

    @Override
    public DiskFile create(final Path file) throws IOException {
        operate(file, true);
        return new FailingFile(disk.create(file));
    }

    @Override
    public DiskFile open(final Path file) throws IOException {
        operate(file, false);
        return new FailingFile(disk.open(file));
    }

    @Override
    public DiskFile openToRead(final Path file) throws IOException {
        return open(file);
    }

    @Override
    public void delete(final Path file) throws IOException {
        operate(file, false);
        disk.delete(file);
    }

    @Override
    public void rename(final Path from, final Path to) throws IOException {
        operate(from, true);
        disk.rename(from, to);
    }

    @Override
    public void syncDirectory(final Path directory) throws IOException {
        operate(directory, true);
        disk.syncDirectory(directory);
    }

    @Override
    public DiskLock lock(final Path file, final String holder) throws IOException {
        return disk.lock(file, holder);
    }

    private final class FailingFile extends FilterFile {
        private FailingFile(final DiskFile file) {
            super(file);
        }

        @Override
        public long size() throws IOException {
            operate(path(), false);
            return super.size();
        }

        @Override
        public void read(final long position, final ByteBuffer destination) throws IOException {
            operate(path(), false);
            super.read(position, destination);
        }

        @Override
        public void write(final long position, final ByteBuffer source) throws IOException {
            operate(path(), true);
            super.write(position, source);
        }

        @Override
        public void writeZeroes(final long position, final long length) throws IOException {
            operate(path(), true);
            super.writeZeroes(position, length);
        }

        @Override
        public void force() throws IOException {
            operate(path(), true);
            super.force();
        }
    }
}
