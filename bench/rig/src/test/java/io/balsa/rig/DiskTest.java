package io.balsa.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskTest {
    @TempDir
    private Path folder;

    private Disk mount() {
        try {
            return Disk.ext4(folder.resolve("disk"), 32);
        } catch (final IOException e) {
            return abort("cannot mount: " + e.getMessage());
        }
    }

    @Test
    void shouldKeepOnlyWhatWasSyncedWhenThePowerIsCut() throws IOException {
        try (Disk disk = mount()) {
            final Path file = Files.writeString(disk.path().resolve("file"), "synced");
            Shell.run("sync", file, disk.path());
            final Path other = Files.writeString(disk.path().resolve("other"), "not synced");

            disk.cutPower();

            assertThat(disk.boot()).isTrue();
            assertThat(file).hasContent("synced");
            assertThat(other.toFile().length()).isZero();
        }
    }

    @Slow
    @Test
    void shouldBootWhileAnotherNamespaceHasACopyOfTheMount() throws IOException {
        final List<String> command = List.of("unshare", "--mount", "sh", "-c", "echo ready; exec cat");
        try (Disk disk = mount();
                Child other = Child.listenTo(command, folder.resolve("log"), line -> false)) {
            other.awaitLine("ready", Spin.LIMIT);
            disk.cutPower();

            assertThat(disk.boot()).isTrue();

            assertThat(Files.writeString(disk.path().resolve("file"), "new")).hasContent("new");
        }
    }

    @Test
    void shouldKeepItsFreedSpaceWhenThePowerIsCut() throws IOException {
        try (Disk disk = mount()) {
            disk.fill(0);
            Shell.run("sync", "--file-system", disk.path());
            disk.free();

            disk.cutPower();
            disk.boot();

            assertThat(disk.path().toFile().getUsableSpace()).isGreaterThan(16 << 20);
        }
    }

    @Test
    void shouldDropAFileFromTheCacheWhenItCools() throws IOException {
        try (Disk disk = mount()) {
            final Path file = Files.write(disk.path().resolve("file"), new byte[1 << 20]);
            Shell.run("sync", file);

            disk.cool();

            try (FileChannel channel = FileChannel.open(file)) {
                assertThat(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size())
                                .isLoaded())
                        .isFalse();
            }
        }
    }

    @Test
    void shouldRefuseWritesOnlyWhileItIsFull() throws IOException {
        try (Disk disk = mount()) {
            final Path file = disk.path().resolve("file");

            assertThat(disk.fill(0)).isTrue();
            assertThatThrownBy(() -> Files.write(file, new byte[64 << 10])).isInstanceOf(IOException.class);
            disk.free();

            assertThat(Files.write(file, new byte[64 << 10])).hasSize(64 << 10);
        }
    }
}
