package io.balsa.log.segment;

import static io.balsa.log.segment.LogFixture.append;
import static io.balsa.log.segment.LogFixture.messageOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.balsa.disk.FileDisk;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.format.LogConfig;
import io.balsa.rig.Disk;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills a real file system of 16 MiB. The test needs permission to mount one. */
@Slow
class LogFullDeviceTest {
    private static final LogConfig CONFIG = new LogConfig(1 << 20, 64 * 1024);

    @TempDir
    Path folder;

    @Test
    void shouldReportAFullDiskKeepItsEntriesAndContinueWhenThereIsRoom() throws Exception {
        try (Disk disk = mount()) {
            fill(disk.path());
        }
    }

    private Disk mount() {
        try {
            return Disk.ext4(folder.resolve("mount"), 16);
        } catch (final IOException e) {
            return abort("cannot mount: " + e.getMessage());
        }
    }

    private static void fill(final Path mount) throws IOException {
        final Path ballast = mount.resolve("ballast");
        Files.write(ballast, new byte[4 << 20]);
        final long held;
        try (DataDirectory directory = open(mount);
                SegmentedLog log = directory.openLog()) {
            final String message = messageOf(() -> {
                while (log.lastIndex() < 100_000) {
                    append(log, 10, 1, 1000);
                    log.force();
                    log.prepare();
                }
            });
            assertThat(message).contains("disk is full", mount.toString(), "make room");
            held = log.lastIndex();
            assertThat(LogFixture.read(log)).as("still readable").hasSize((int) held);
            log.force();

            Files.delete(ballast);
            append(log, 1000, 2, 1000);
            log.force();
            assertThat(log.lastIndex()).isEqualTo(held + 1000);
        }
        try (DataDirectory directory = open(mount);
                SegmentedLog log = directory.openLog()) {
            assertThat(LogFixture.read(log)).hasSize((int) held + 1000);
        }
    }

    private static DataDirectory open(final Path mount) {
        return DataDirectory.open(new FileDisk(), mount.resolve("node"), 7, 1, 1, CONFIG);
    }
}
