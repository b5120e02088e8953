package io.balsa.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.OnlyOnLinux;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a process is not confused with another one. */
class ProcessMarkTest {
    private static final long HOUR_MS = 3_600_000;

    private Process process;

    @BeforeEach
    void start() throws IOException {
        process = new ProcessBuilder("sleep", "600").start();
    }

    @AfterEach
    void end() {
        process.destroyForcibly();
    }

    @Test
    @OnlyOnLinux("a start time that no clock changes")
    void shouldRecognizeAProcessWhenTheClockWasCorrected() {
        final ProcessMark mark = mark();
        final ProcessMark before = new ProcessMark(mark.pid(), mark.bootedStart(), mark.startEpochMs() - HOUR_MS, "");

        assertThat(ProcessMark.read(before.toProperties()).running()).contains(process.toHandle());
    }

    @Test
    void shouldNotRecognizeAnotherProcessWhenItHasTheSameId() {
        final ProcessMark mark = mark();

        assertThat(new ProcessMark(mark.pid(), "another boot+1", mark.startEpochMs(), "").running())
                .isEmpty();
        assertThat(new ProcessMark(mark.pid(), null, mark.startEpochMs() - HOUR_MS, "").running())
                .isEmpty();
    }

    @Test
    void shouldRecognizeAProcessWhenAnOlderReleaseStartedIt() {
        final ProcessMark mark = mark();

        assertThat(new ProcessMark(mark.pid(), null, mark.startEpochMs(), "").running())
                .contains(process.toHandle());
    }

    @Test
    void shouldNotFindAProcessWhenItIsAZombie() throws Exception {
        final ProcessMark mark = mark();

        process.destroyForcibly().waitFor();

        assertThat(mark.running()).isEmpty();
    }

    private ProcessMark mark() {
        return ProcessMark.of(process.toHandle(), Path.of("node-1"));
    }
}
