package io.balsa.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WindowsNamesTest {
    private static final Path DATA = Path.of("/data");
    private static final Path FOLDER = DATA.resolve("folder");
    private static final Path FILE = FOLDER.resolve("inner/file");

    private final SimDisk disk = new SimDisk(Platform.WINDOWS);

    @BeforeEach
    void createFile() throws IOException {
        List.of(DATA, FOLDER, FILE.getParent()).forEach(disk::createDirectory);
        disk.replace(FILE, new byte[] {7});
    }

    private DiskMapping map() throws IOException {
        try (DiskFile file = disk.open(FILE)) {
            return file.map(1);
        }
    }

    @Test
    void shouldFreeTheNameOfAMappedFileAtOnceAndItsSpaceLater() throws IOException {
        try (DiskMapping mapping = map()) {
            disk.delete(FILE);

            assertThat(disk.list(FILE.getParent())).isEmpty();
            disk.create(FILE).close();
            assertThat(mapping.buffer().get(0)).isEqualTo((byte) 7);
            assertThat(disk.files()).hasSize(2);
        }

        assertThat(disk.list(FILE.getParent())).containsExactly(FILE);
        assertThat(disk.files()).containsExactly(FILE);
    }

    @Test
    void shouldLeaveNoWasteWhenAFileIsNotInUse() throws IOException {
        disk.delete(FILE);

        assertThat(disk.files()).isEmpty();
        assertThatThrownBy(() -> disk.delete(FILE)).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void shouldRemoveEarlierWasteWithTheNextDeletion() throws IOException {
        final Path other = DATA.resolve("other");
        disk.replace(other, new byte[] {8});
        final DiskMapping mapping = map();
        disk.delete(FILE);
        mapping.close();

        disk.delete(other);

        assertThat(disk.files()).isEmpty();
    }

    @Test
    void shouldDeleteAFileWhenTheDiskTakesNoNewName() throws IOException {
        disk.failWriteIf(path -> !disk.exists(path));

        disk.delete(FILE);

        assertThat(disk.files()).isEmpty();
    }

    @Test
    void shouldDeleteAFolderWhileItsFileIsRead() throws IOException {
        assertThatThrownBy(() -> disk.delete(FOLDER)).isInstanceOf(DirectoryNotEmptyException.class);
        try (DiskFile reader = disk.openToKeep(FILE)) {
            Folders.delete(disk, FOLDER);

            assertThat(disk.list(DATA)).isEmpty();
            reader.read(0, ByteBuffer.allocate(1));
        }

        disk.list(DATA);
        assertThat(disk.files()).isEmpty();
    }

    @Test
    void shouldRenameAFolderWithWasteOverAnEmptyOne() throws IOException {
        final Path target = DATA.resolve("target");
        disk.createDirectory(target);
        map();
        disk.delete(FILE);

        disk.rename(FOLDER, target);

        assertThat(disk.list(target)).containsExactly(target.resolve("inner"));
        assertThat(disk.refusedRenames()).isEmpty();
    }

    @Test
    void shouldRemoveTheWasteOfAKilledProcess() throws IOException {
        map();
        disk.delete(FILE);

        disk.killProcess();

        assertThat(disk.list(FILE.getParent())).isEmpty();
        assertThat(disk.files()).isEmpty();
    }

    @Slow
    @Test
    void shouldKeepBothFilesWhenTheTargetOfARenameStaysOpen() throws IOException {
        try (DiskFile reader = disk.openToRead(FILE)) {
            assertThatThrownBy(() -> WholeFile.replace(disk, FILE, file -> {}))
                    .isInstanceOf(AccessDeniedException.class);
            assertThat(reader.size()).isOne();
        }

        assertThat(disk.contentOf(FILE)).containsExactly(7);
        assertThat(disk.files()).hasSize(2);
    }

    @Test
    void shouldRepeatARenameThatAVirusScannerBlocks() throws IOException {
        final List<Path> attempts = new ArrayList<>();
        final FileNames scanned = new FileNames() {
            @Override
            public boolean isDirectory(final Path path) {
                return false;
            }

            @Override
            public List<Path> list(final Path directory) {
                throw new AssertionError(directory);
            }

            @Override
            public void delete(final Path path) {
                throw new AssertionError(path);
            }

            @Override
            public void rename(final Path from, final Path to) throws IOException {
                attempts.add(from);
                if (attempts.size() < 3) {
                    throw new AccessDeniedException(from.toString());
                }
            }
        };

        new WindowsNames(scanned).rename(FILE, FILE.resolveSibling("other"));

        assertThat(attempts).containsExactly(FILE, FILE, FILE);
    }
}
