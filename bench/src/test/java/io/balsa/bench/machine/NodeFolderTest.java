package io.balsa.bench.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the folders of a run that is still active, and of a run that was killed. */
class NodeFolderTest {
    @TempDir
    Path place;

    @Test
    void shouldKeepTheDataOfAnotherRunWhileThatRunIsAlive() throws IOException {
        try (NodeFolder running = NodeFolder.create(place)) {
            Files.writeString(running.path().resolve("entry"), "acknowledged");

            NodeFolder.create(place).close();

            assertThat(running.path().resolve("entry")).exists();
        }
        assertThat(place).isEmptyDirectory();
    }

    @Test
    void shouldRemoveTheDataWhenTheirRunWasKilled() throws IOException {
        Files.createFile(place.resolve(".nodes-17.lock"));
        Files.createFile(Files.createDirectory(place.resolve(".nodes-17")).resolve("entry"));

        NodeFolder.create(place).close();

        assertThat(place).isEmptyDirectory();
    }
}
