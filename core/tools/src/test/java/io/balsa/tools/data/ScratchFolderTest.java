package io.balsa.tools.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.disk.FileDisk;
import io.balsa.testing.ChildJvm;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchFolderTest {
    private static final int INTERRUPTED = 130;

    @TempDir
    private Path folder;

    @Test
    void shouldLeaveNoCopyWhenTheProcessEnds() throws Exception {
        final Process process =
                new ProcessBuilder(ChildJvm.command(List.of(), Restore.class, folder.toString())).start();

        assertThat(process.waitFor()).isEqualTo(INTERRUPTED);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void shouldLeaveNoCopyWhenItsWriterFails() {
        assertThatThrownBy(() -> Restore.run(folder, () -> {
                    throw new IllegalStateException("the disk is full");
                }))
                .hasMessage("the disk is full");

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void shouldLeaveNoCopyWhenFilesAppearDuringTheDeletion() {
        final Path scratch = folder.resolve("scratch");
        final StoppingDisk disk = new StoppingDisk(done -> {
            if (done < 6 && Files.exists(scratch)) {
                Restore.write(scratch.resolve("part-" + done));
            }
        });

        ScratchFolder.use(disk, scratch, new PrintWriter(Writer.nullWriter()), used -> {});

        assertThat(folder).isEmptyDirectory();
    }

    static final class Restore {
        private Restore() {}

        /** Like Ctrl-C, an exit runs the hooks, but no finally block. */
        public static void main(final String[] arguments) {
            run(Path.of(arguments[0]), () -> System.exit(INTERRUPTED));
        }

        /** Finishes one temporary backup, and begins a second one, as the restore of an archive with a bump does. */
        static void run(final Path folder, final Runnable whileWriting) {
            final RestoreFolder place = new RestoreFolder(new FileDisk(), folder);
            final PrintWriter err = new PrintWriter(Writer.nullWriter());
            place.withBackup(
                    ".first",
                    err,
                    Restore::write,
                    first -> place.withBackup(
                            ".second",
                            err,
                            second -> {
                                write(Path.of(second + ".unfinished"));
                                whileWriting.run();
                            },
                            second -> {}));
        }

        private static void write(final Path file) {
            try {
                Files.writeString(file, "all data");
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
