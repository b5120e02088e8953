package io.balsa.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Allocation;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log writes, syncs and prepares its next segment while commands are processed. None of this may allocate memory. */
class FileDiskAllocationTest {
    private static final int OPERATIONS = 100;
    private static final int LENGTH = 64 * 1024;

    @TempDir
    private Path folder;

    @Test
    void shouldAllocateNothingWhenWritingZeroesWritingReadingAndForcing() throws Exception {
        final ByteBuffer bytes = ByteBuffer.allocateDirect(LENGTH);
        final long least;
        try (DiskFile file = new FileDisk().create(folder.resolve("file"))) {
            file.writeZeroes(0, LENGTH);
            final DiskWord word = file.word(0);
            least = Allocation.leastBytesPerRound(() -> {
                for (int i = 0; i < OPERATIONS; i++) {
                    file.writeZeroes(0, LENGTH);
                    file.write(0, bytes.clear());
                    file.read(0, bytes.clear());
                    file.force();
                    word.set(i);
                }
            });
            word.close();
        }

        assertThat(least).isZero();
    }
}
