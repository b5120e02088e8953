package io.balsa.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts a new process, because a process loads the library only once. */
class NativeLibraryTest {
    public static void main(final String[] arguments) {
        DatabaseFiles.loadLibrary();
    }

    @Test
    void shouldNameTheVariableWhenTheTemporaryFolderCannotBeWritten(@TempDir final Path folder) throws Exception {
        final Path missing = folder.resolve("missing");
        final ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + missing,
                "-cp",
                System.getProperty("java.class.path"),
                getClass().getName());
        builder.environment().remove("ROCKSDB_SHAREDLIB_DIR");

        final Process process = builder.start();

        assertThat(process.getErrorStream())
                .asString(StandardCharsets.UTF_8)
                .contains("cannot be loaded: folder=", "ROCKSDB_SHAREDLIB_DIR");
        assertThat(process.waitFor()).isOne();
    }

    @Test
    void shouldDeleteOnlyItsOwnOldCopies(@TempDir final Path folder) throws Exception {
        for (final String name : List.of("balsa-rocksdb1", "balsa-rocksdb-data", "balsa-rocksdb2")) {
            Files.createFile(Files.createDirectory(folder.resolve(name)).resolve("library.dll"));
        }
        Files.setLastModifiedTime(folder.resolve("balsa-rocksdb1"), FileTime.fromMillis(0));
        Files.setLastModifiedTime(folder.resolve("balsa-rocksdb-data"), FileTime.fromMillis(0));

        DatabaseFiles.deleteEarlierCopies(folder);

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("balsa-rocksdb-data", "balsa-rocksdb2");
    }
}
