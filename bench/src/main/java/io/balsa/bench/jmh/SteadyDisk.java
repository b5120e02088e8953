package io.balsa.bench.jmh;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.DiskLock;
import io.balsa.disk.FileDisk;
import io.balsa.disk.FilterFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.openjdk.jmh.infra.Blackhole;

/**
 * The machine's file system, except for syncs: each sync costs a fixed amount of processor time. The duration of a real sync depends on the
 * device and on other programs that use it. The duration can vary by a factor of ten. With that noise, a comparison of two builds would not
 * detect that one build syncs slightly more often.
 */
final class SteadyDisk implements Disk {
    /**
     * Cost of a sync in tokens of {@link Blackhole#consumeCPU}, about 10 us. This is high enough for a comparison to detect one additional
     * sync per batch. It is also low enough that the other costs stay visible.
     */
    private static final int SYNC_TOKENS = 5_000;

    private final Disk files = new FileDisk();

    @Override
    public void createDirectory(final Path directory) throws IOException {
        files.createDirectory(directory);
    }

    @Override
    public boolean exists(final Path path) {
        return files.exists(path);
    }

    @Override
    public boolean isDirectory(final Path path) {
        return files.isDirectory(path);
    }

    @Override
    public List<Path> list(final Path directory) throws IOException {
        return files.list(directory);
    }

    @Override
    public DiskFile create(final Path file) throws IOException {
        return new SteadyFile(files.create(file));
    }

    @Override
    public DiskFile open(final Path file) throws IOException {
        return new SteadyFile(files.open(file));
    }

    @Override
    public DiskFile openToRead(final Path file) throws IOException {
        return files.openToRead(file);
    }

    @Override
    public void delete(final Path file) throws IOException {
        files.delete(file);
    }

    @Override
    public void rename(final Path from, final Path to) throws IOException {
        files.rename(from, to);
    }

    @Override
    public void syncDirectory(final Path directory) {
        Blackhole.consumeCPU(SYNC_TOKENS);
    }

    @Override
    public DiskLock lock(final Path file, final String holder) throws IOException {
        return files.lock(file, holder);
    }

    private static final class SteadyFile extends FilterFile {
        private SteadyFile(final DiskFile file) {
            super(file);
        }

        @Override
        public void force() {
            Blackhole.consumeCPU(SYNC_TOKENS);
        }
    }
}
