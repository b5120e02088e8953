package io.balsa.simulation.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests with real threads, which can have races; {@code scripts/simulate --processes} runs longer. */
class ProcessRunTest {
    @TempDir
    private Path folder;

    @Thorough
    @Test
    void shouldFindNoViolationWhenProcessesAreDisturbed() throws Exception {
        assertThat(new ProcessRun(1, 3, folder).run(Duration.ofSeconds(4))).isPositive();
    }
}
