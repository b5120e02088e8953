package io.balsa.tools.data;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.DiskLock;
import io.balsa.disk.FileDisk;
import io.balsa.disk.FilterFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntConsumer;

/** The machine's disk, with a hook before each operation that can simulate a crash. */
final class StoppingDisk implements Disk {
    /** Thrown to simulate a crash. */
    static final class Crash extends Error {
        private static final long serialVersionUID = 1L;

        Crash() {
            super("crash");
        }
    }

    private final Disk disk = new FileDisk();
    private final IntConsumer beforeEach;
    private int operations;

    /** @param beforeEach called before each operation with the number of completed ones; may throw a {@link Crash} */
    StoppingDisk(final IntConsumer beforeEach) {
        this.beforeEach = beforeEach;
    }

    private void operate() {
        beforeEach.accept(operations);
        operations++;
    }

    @Override
    public void createDirectory(final Path directory) throws IOException {
        operate();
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
        return disk.list(directory);
    }

    @Override
    public DiskFile create(final Path file) throws IOException {
        operate();
        return new StoppingFile(disk.create(file));
    }

    @Override
    public DiskFile open(final Path file) throws IOException {
        return new StoppingFile(disk.open(file));
    }

    @Override
    public DiskFile openToRead(final Path file) throws IOException {
        return disk.openToRead(file);
    }

    @Override
    public void delete(final Path file) throws IOException {
        operate();
        disk.delete(file);
    }

    @Override
    public void rename(final Path from, final Path to) throws IOException {
        operate();
        disk.rename(from, to);
    }

    @Override
    public void syncDirectory(final Path directory) throws IOException {
        operate();
        disk.syncDirectory(directory);
    }

    @Override
    public DiskLock lock(final Path file, final String holder) throws IOException {
        return disk.lock(file, holder);
    }

    private final class StoppingFile extends FilterFile {
        private StoppingFile(final DiskFile file) {
            super(file);
        }

        @Override
        public void write(final long position, final ByteBuffer source) throws IOException {
            operate();
            super.write(position, source);
        }

        /** Leaves a hole, which also reads as zeroes, because a test creates hundreds of segments. */
        @Override
        public void writeZeroes(final long position, final long length) throws IOException {
            operate();
            super.write(position + length - 1, ByteBuffer.allocate(1));
        }

        @Override
        public void force() {
            operate();
        }
    }
}
