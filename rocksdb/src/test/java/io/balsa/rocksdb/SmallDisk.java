package io.balsa.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.statemachine.NoRoomException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** A real file system of a fixed size, in memory. Mounting it needs root. */
record SmallDisk(Path path) implements AutoCloseable {
    static SmallDisk mount(final Path path, final int mib) throws IOException {
        Files.createDirectories(path);
        assumeTrue(run("mount -t tmpfs -o size=" + mib + "m tmpfs \"$0\"", path) == 0, "no permission to mount");
        return new SmallDisk(path);
    }

    private static int run(final String command, final Path path) throws IOException {
        return new ProcessBuilder("sh", "-c", command, path.toString())
                .start()
                .onExit()
                .join()
                .exitValue();
    }

    /** Takes all free space except for some bytes. */
    void fill(final long leftBytes) throws IOException {
        final byte[] page = new byte[4096];
        try (OutputStream filler =
                Files.newOutputStream(path.resolve("filler"), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (path.toFile().getUsableSpace() > leftBytes) {
                filler.write(page);
            }
        } catch (final IOException e) {
            // Another writer has taken the last page.
            assertThat(path.resolve("filler")).exists();
        }
    }

    /** Repeats a call until it returns a result other than false, and has found room. The timeout of the test ends the wait. */
    static <T> T await(final Callable<T> call) throws Exception {
        while (true) {
            try {
                final T result = call.call();
                if (!Boolean.FALSE.equals(result)) {
                    return result;
                }
            } catch (final NoRoomException e) {
                // RocksDB checks the disk only every five seconds.
            }
            assertThat(Thread.interrupted()).as("timed out").isFalse();
            LockSupport.parkNanos(20_000_000);
        }
    }

    void free() throws IOException {
        Files.deleteIfExists(path.resolve("filler"));
    }

    @Override
    public void close() throws IOException {
        assertThat(run("umount -l \"$0\"", path)).isZero();
    }
}
