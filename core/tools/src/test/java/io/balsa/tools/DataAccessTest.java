package io.balsa.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Root may access everything, so these tests decide the rights themselves. */
class DataAccessTest {
    @TempDir
    private Path data;

    @ParameterizedTest
    @ValueSource(strings = {"log", "snapshots/7", "loops/0/log"})
    void shouldFindAFolderOfTheNodeThatThisUserCannotWrite(final String name) throws IOException {
        final Path closed = Files.createDirectories(data.resolve(name));

        assertThat(DataAccess.firstRefused(data, path -> !path.equals(closed))).contains(closed);
        assertThat(DataAccess.firstRefused(data)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"hard-state, true", "peers, true", "log/1.log, true", "snapshots/7/data, false", "notes.txt, false"})
    void shouldFindAFileOnlyIfTheNodeWritesIt(final String name, final boolean isWritten) throws IOException {
        final Path file = data.resolve(name);
        Files.createDirectories(file.getParent());
        Files.createFile(file);

        assertThat(DataAccess.firstRefused(data, path -> !path.equals(file)).isPresent())
                .isEqualTo(isWritten);
    }

    @Test
    void shouldAcceptFoldersThatAreMissingOrNotOfTheNode() throws IOException {
        Files.createDirectory(data.resolve("lost+found"));

        assertThat(DataAccess.firstRefused(data, _ -> false)).isEmpty();
    }

    @Test
    void shouldAcceptAFileThatTheRunningNodeDeletes() throws IOException {
        final Path segment =
                Files.createFile(Files.createDirectory(data.resolve("log")).resolve("1.log"));

        assertThat(DataAccess.firstRefused(
                        data, path -> !(path.equals(segment) && segment.toFile().delete())))
                .isEmpty();
        assertThat(segment).doesNotExist();
    }
}
