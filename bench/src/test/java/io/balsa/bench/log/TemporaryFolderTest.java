package io.balsa.bench.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class TemporaryFolderTest {
    @TempDir
    private Path directory;

    /** Creates a folder, reports this, and waits until it is interrupted. */
    static final class Owner {
        private Owner() {}

        public static void main(final String[] arguments) throws IOException {
            final TemporaryFolder folder = new TemporaryFolder("owned-");
            Files.writeString(folder.path().resolve("file"), "bytes");
            System.out.println("made");
            System.in.read();
        }
    }

    @Test
    void shouldGoWithTheJvmWhenThatIsInterrupted() throws IOException, InterruptedException {
        final Process owner = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djava.io.tmpdir=" + directory,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Owner.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader said = owner.inputReader(StandardCharsets.UTF_8)) {
            assertThat(said.readLine()).isEqualTo("made");
            assertThat(directory).isNotEmptyDirectory();

            owner.toHandle().destroy();
            owner.waitFor();
        } finally {
            owner.destroyForcibly();
        }

        assertThat(directory).isEmptyDirectory();
    }
}
