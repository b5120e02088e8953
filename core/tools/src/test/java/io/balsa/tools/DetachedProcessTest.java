package io.balsa.tools;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Spin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DetachedProcessTest {
    /** The shell notices a failed write in the same way as a killed command. */
    @Test
    void shouldLeaveNoProcessWhenItsIdIsNotStored(@TempDir final Path folder) {
        final String mark = "-Dfolder=" + folder;

        assertThatThrownBy(() -> new DetachedProcess(1, folder).start(System.getProperty("java.class.path"), path -> {
                    Files.createDirectories(folder.resolve("process.properties/in-the-way"));
                    return List.of(mark, "-cp", path, Idle.class.getName());
                }))
                .hasMessageContaining("cannot be started");

        Spin.until(() -> ProcessHandle.allProcesses()
                .noneMatch(process -> process.info().commandLine().orElse("").contains(mark)));
    }

    /** A process that never ends. */
    static final class Idle {
        private Idle() {}

        public static void main(final String[] arguments) {
            while (true) {
                LockSupport.park();
            }
        }
    }
}
