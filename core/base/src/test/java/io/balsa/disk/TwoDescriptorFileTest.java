package io.balsa.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.disk.SimDisk.Survival;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulated disk reports a failed sync once to each open descriptor of the file, like Linux. */
class TwoDescriptorFileTest {
    private static final Path FILE = Path.of("/file");

    private final SimDisk disk = new SimDisk();
    private TwoDescriptorFile file;

    @BeforeEach
    void open() throws IOException {
        disk.create(FILE).close();
        disk.syncDirectory(Path.of("/"));
        file = TwoDescriptorFile.open(disk, FILE);
    }

    @AfterEach
    void close() throws IOException {
        file.close();
    }

    private void write(final int position, final int value) throws IOException {
        file.write(position, ByteBuffer.wrap(new byte[] {(byte) value}));
    }

    /** Writes and syncs again while a sync is running. */
    private void forceDuringForce() {
        disk.duringForce(path -> {
            disk.duringForce(null);
            try {
                write(1, 2);
                file.force();
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    void shouldMakeAllBytesDurableWhenSyncsOverlap() throws IOException {
        write(0, 1);
        forceDuringForce();

        file.force();

        assertThat(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1)).contentOf(FILE))
                .containsExactly(1, 2);
    }

    @Test
    void shouldFailBothSyncsWhenTheDeviceFailsOnceDuringBoth() throws IOException {
        final boolean[] hasFailed = new boolean[1];
        write(0, 1);
        disk.duringForce(path -> {
            disk.duringForce(null);
            disk.failForceOf("file");
            assertThatThrownBy(file::force).isInstanceOf(IOException.class);
            disk.failForceOf(null);
            hasFailed[0] = true;
        });

        assertThatThrownBy(file::force).isInstanceOf(IOException.class);

        assertThat(hasFailed).containsExactly(true);
    }

    @Test
    void shouldNeverSyncAgainAfterAFailedSync() throws IOException {
        write(0, 1);
        disk.failForceOf("file");
        assertThatThrownBy(file::force).isInstanceOf(IOException.class);
        disk.failForceOf(null);

        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(file::force).isInstanceOf(IOException.class);
        }
    }

    /** Each sync of the log sets a word, and the next sync has to wait for it. So this must be fast. */
    @Test
    void shouldSetAWordWithoutAWriteIfTheFileSupportsIt(@TempDir final Path folder) throws IOException {
        final FileDisk files = new FileDisk();
        final Path path = folder.resolve("file");
        try (DiskFile made = files.create(path)) {
            made.writeZeroes(0, 4096);
        }
        try (TwoDescriptorFile opened = TwoDescriptorFile.open(files, path);
                DiskWord word = opened.word(0)) {
            assertThat(word).isInstanceOf(MappedWord.class);
        }
    }
}
