package io.balsa.rig.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class ScratchTest {
    @Test
    void shouldDeleteOnlyTheFoldersOfRunsThatHaveEnded(@TempDir final Path place) throws IOException {
        final Path kept =
                Files.writeString(Files.createDirectory(place.resolve("kept")).resolve("file"), "");
        try (Scratch own = new Scratch(place);
                Child run = Child.listenTo(
                        JavaProgram.of(ScratchTest.class, place.toString()).lightCommand(),
                        place.resolve("log"),
                        line -> false)) {
            final Path other = Path.of(run.awaitLine("folder ", Spin.LIMIT));
            Files.createSymbolicLink(other.resolve("link"), kept.getParent());
            new Scratch(place).close();
            assertThat(other).exists();

            run.endInput().awaitSuccess(Spin.LIMIT);
            new Scratch(place).close();

            assertThat(other).doesNotExist();
            assertThat(own.path()).exists();
            assertThat(kept).exists();
        }
    }

    /** Leaves a folder behind when the input ends. */
    public static void main(final String[] arguments) throws IOException {
        try (Scratch folder = new Scratch(Path.of(arguments[0]))) {
            System.out.println("folder " + folder.path());
            System.in.readAllBytes();
            System.exit(0);
        }
    }
}
