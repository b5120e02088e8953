package io.balsa.compare.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the folders of a run that is still active, and of a run that was killed. */
class ScratchFolderTest {
    @TempDir
    Path place;

    @Test
    void shouldKeepTheDataOfAnotherRunWhileThatRunIsAlive() throws IOException {
        try (ScratchFolder running = ScratchFolder.create(place)) {
            Files.writeString(running.path().resolve("entry"), "acknowledged");

            ScratchFolder.create(place).close();

            assertThat(running.path().resolve("entry")).exists();
        }
        assertThat(place).isEmptyDirectory();
    }

    @Test
    void shouldKeepAPrivateFolderUntilTheProcessEnds() throws IOException {
        final Path kept = ScratchFolder.untilExit(place);

        ScratchFolder.create(place).close();

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(kept)))
                .isEqualTo("rwx------");
    }

    @Test
    void shouldRemoveTheDataWhenTheirRunWasKilled() throws IOException {
        Files.createFile(place.resolve(".nodes-17.lock"));
        Files.createFile(Files.createDirectory(place.resolve(".nodes-17")).resolve("entry"));

        ScratchFolder.create(place).close();

        assertThat(place).isEmptyDirectory();
    }
}
