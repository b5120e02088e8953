package io.balsa.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class ProcessesCommandTest {
    @ParameterizedTest
    @ValueSource(strings = {"2", "8"})
    void shouldRefuseTooFewOrTooManyNodes(final String nodes, @TempDir final Path folder) throws IOException {
        // A file is no folder, so a wrongly accepted run starts no server.
        final String pages = Files.createFile(folder.resolve("pages")).toString();
        final JavaProgram program =
                JavaProgram.of(ProcessesCommand.class, "--processes", "1", "--nodes", nodes, "--pages", pages);

        try (Child run = Child.start(program.lightCommand(), folder.resolve("output"))) {
            assertThat(run.awaitExit(Spin.LIMIT)).isEqualTo(2);
        }
        assertThat(folder.resolve("output")).content().contains("3 to 7 nodes", "nodes=" + nodes);
    }
}
