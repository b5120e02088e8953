package io.balsa.faults.run;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.faults.registers.NodeSubject;
import io.balsa.simulation.SimViolation;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Thorough
@Timeout(400)
class FaultRunTest {
    /** Two voters stop at every fault, and recover after every repair. */
    @Test
    void shouldFailASystemThatNeedsAllItsServers(@TempDir final Path folder) throws IOException {
        try (Site site = new Site(folder, 1, 2, false)) {
            final FaultRun run = new FaultRun(site, new NodeSubject(site), line -> {});

            assertThatThrownBy(() -> run.run(Duration.ofSeconds(1), folder.resolve("history.edn")))
                    .isInstanceOf(SimViolation.class)
                    .hasMessageContaining("while the former leader is down");
        }
    }
}
