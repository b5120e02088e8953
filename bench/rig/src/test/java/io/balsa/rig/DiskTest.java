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
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** The enclosing file system is a disk of this test, too. So a failure cannot harm the machine. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLeaveOtherFileSystemsAloneWhenItWasUnmounted(final boolean isReplaced) throws IOException {
        try (Disk enclosing = mount()) {
            final Path path = enclosing.path().resolve("inner");
            final Disk disk = Disk.inMemory(path, 1);
            Shell.run("umount", path);
            try (Disk other = isReplaced ? Disk.ext4(path, 16) : null) {
                final Path filler = Files.writeString(path.resolve("filler"), "foreign");

                assertThat(List.<ThrowingCallable>of(
                                disk::cutPower, () -> disk.fill(0), disk::free, disk::cool, disk::boot))
                        .allSatisfy(fault -> assertThatThrownBy(fault).hasMessageContaining("not mounted"));
                disk.close();

                assertThat(filler).hasContent("foreign");
                assertThat(path.resolve("unsynced")).doesNotExist();
                assertThat((other == null ? enclosing : other).fill(1 << 20)).isTrue();
            }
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
