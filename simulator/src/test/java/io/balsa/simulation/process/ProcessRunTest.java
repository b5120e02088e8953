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
        assertThat(new ProcessRun(1, 3, false, folder).run(Duration.ofSeconds(4)))
                .matches("answered=[1-9]\\d*");
    }

    @Thorough
    @Test
    void shouldPlaceAllGroupsWhenAHostIsAddedAndAnotherIsKilled() throws Exception {
        assertThat(new ProcessRun(1, 3, true, folder).runPlaced()).matches("answered=[1-9]\\d* groups=12");
    }

    @Thorough
    @Test
    void shouldFindNoViolationWhenGroupsSplitAndMove() throws Exception {
        assertThat(new ProcessRun(1, 3, true, folder).run(Duration.ofSeconds(10)))
                .contains("splits=", "moves=")
                .doesNotContain("=0");
    }
}
