package io.balsa.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.balsa.rig.Disk;
import io.balsa.statemachine.NoRoomException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** For tests that fill a real file system. */
final class SmallDisk {
    private SmallDisk() {}

    /** Skips the test unless it may mount. */
    static Disk mount(final Path path) {
        try {
            return Disk.inMemory(path, 128);
        } catch (final IOException e) {
            return abort("cannot mount: " + e.getMessage());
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
}
