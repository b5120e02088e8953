package io.balsa.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.disk.SimDisk.Survival;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SimDiskTest {
    private static final Path FILE = Path.of("/file");

    private final SimDisk disk = new SimDisk();

    private static void write(final DiskFile file, final int position, final String text) {
        try {
            file.write(position, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
        } catch (final IOException e) {
            throw new AssertionError(e);
        }
    }

    private String forced() {
        final SimDisk found = disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1));
        return new String(found.contentOf(FILE), StandardCharsets.UTF_8);
    }

    @Test
    void shouldSyncOnlyEarlierWritesWhenMoreIsWrittenDuringASync() throws IOException {
        final DiskFile file = disk.create(FILE);
        disk.syncDirectory(Path.of("/"));
        write(file, 0, "one ");
        disk.duringForce(path -> {
            assertThat(forced()).isEmpty();
            write(file, 4, "two ");
        });

        file.force();

        assertThat(forced()).isEqualTo("one ");
        disk.duringForce(null);
        write(file, 8, "three");
        file.force();
        assertThat(forced()).isEqualTo("one two three");
    }

    @Test
    void shouldNotSyncOtherBytesWhenBytesAreDamaged() throws IOException {
        final DiskFile file = disk.create(FILE);
        disk.syncDirectory(Path.of("/"));
        write(file, 0, "one two");
        file.force();
        write(file, 0, "ten six and more");

        disk.damage(FILE, 2, new byte[] {'X', 'X', 'X'});
        disk.damage(FILE, 10, new byte[] {'X'});

        assertThat(forced()).isEqualTo("onXXXwo");
        assertThat(disk.contentOf(FILE)).asString(StandardCharsets.UTF_8).isEqualTo("teXXXix anX more");
    }

    @Test
    void shouldNotChangeNamesWhenWritesToTheirDirectoryFail() throws IOException {
        disk.create(FILE);
        disk.failWriteIf(Path.of("/")::equals);

        assertThatThrownBy(() -> disk.create(Path.of("/new"))).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> disk.rename(FILE, Path.of("/new"))).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> disk.delete(FILE)).isInstanceOf(IOException.class);

        assertThat(disk.files()).containsExactly(FILE);
    }

    @Test
    void shouldLoseNamesWhenTheirDirectoryIsNotSynced() throws IOException {
        disk.create(FILE);
        disk.failForceIf(Path.of("/")::equals);

        assertThatThrownBy(() -> disk.syncDirectory(Path.of("/"))).isInstanceOf(IOException.class);

        assertThat(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1)).files())
                .isEmpty();
    }

    @Test
    void shouldKeepTheResultOfASyncThatHappensDuringAnother() throws IOException {
        final DiskFile file = disk.create(FILE);
        disk.syncDirectory(Path.of("/"));
        write(file, 0, "one ");
        disk.duringForce(path -> {
            disk.duringForce(null);
            write(file, 4, "two ");
            try {
                file.force();
            } catch (final IOException e) {
                throw new AssertionError(e);
            }
            write(file, 8, "three");
        });

        file.force();

        assertThat(forced()).isEqualTo("one two ");
    }

    @Test
    void shouldLeaveDirectoriesInStatesOfDifferentTimesWhenNoneWasSynced() throws IOException {
        disk.createDirectory(Path.of("/one"));
        disk.createDirectory(Path.of("/two"));
        disk.create(Path.of("/one/first"));
        disk.create(Path.of("/two/second"));

        final Set<List<Path>> found = new HashSet<>();
        final Random random = new Random(1);
        for (int i = 0; i < 100; i++) {
            found.add(disk.afterPowerCut(Survival.ANY, random).files());
        }

        assertThat(found)
                .containsExactlyInAnyOrder(
                        List.of(),
                        List.of(Path.of("/one/first")),
                        List.of(Path.of("/two/second")),
                        List.of(Path.of("/one/first"), Path.of("/two/second")));
    }

    @Test
    void shouldTearASectorWhenItsPageAlreadyHadUnsavedChanges() throws IOException {
        final DiskFile file = disk.create(FILE);
        disk.syncDirectory(Path.of("/"));
        write(file, 0, "a".repeat(64));
        write(file, 64, "b".repeat(128));

        boolean isTorn = false;
        for (int seed = 0; seed < 1_000 && !isTorn; seed++) {
            final byte[] found =
                    disk.afterPowerCut(Survival.ANY, new Random(seed)).contentOf(FILE);
            isTorn = found[0] == 'a' && found[64] == 0 && found[128] == 'b';
        }

        assertThat(isTorn).isTrue();
    }
}
