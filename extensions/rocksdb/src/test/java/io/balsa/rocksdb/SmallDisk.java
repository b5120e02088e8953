package io.balsa.rocksdb;

import static org.junit.jupiter.api.Assumptions.abort;

import io.balsa.rig.Disk;
import io.balsa.statemachine.NoRoomException;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;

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

    /** Repeats a call until it returns a result other than false, and has found room. RocksDB checks the disk only every five seconds. */
    static <T> T await(final Callable<T> call) {
        final AtomicReference<T> result = new AtomicReference<>();
        Spin.poll("room on the disk", Spin.LIMIT, NoRoomException.class, () -> {
            try {
                result.set(call.call());
            } catch (final RuntimeException e) {
                throw e;
            } catch (final Exception e) {
                throw new AssertionError(e);
            }
            return !Boolean.FALSE.equals(result.get());
        });
        return result.get();
    }
}
