package io.balsa.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One round of the faults that need no root. A run throws if it finds a violation, or if any of them has had no effect. */
@Thorough
@Timeout(400)
class UnprivilegedRunTest {
    @ParameterizedTest
    @EnumSource(names = {"NODE", "HOSTS", "ETCD"})
    void shouldFindNoViolation(final Systems system, @TempDir final Path folder) throws IOException {
        system.run(
                folder,
                1,
                Systems.LEAST_VOTERS,
                Systems.Harshness.UNPRIVILEGED,
                false,
                Duration.ofSeconds(10),
                folder.resolve("history.edn"));

        assertThat(folder.resolve("history.edn")).isNotEmptyFile();
    }
}
