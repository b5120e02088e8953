package io.balsa.compare.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessLockTest {
    private static final int TAKEN = 0;
    private static final int REFUSED = 7;

    @Test
    void shouldExcludeOtherProcessesAfterThisProcessTriedAgain(@TempDir final Path folder) throws Exception {
        final Path file = folder.resolve("lock");
        final Path link = Files.createSymbolicLink(folder.resolve("link"), folder);
        final ProcessLock held = ProcessLock.take(file);
        try (held) {
            assertThat(ProcessLock.tryTake(file)).isNull();
            assertThat(ProcessLock.tryTake(link.resolve("lock"))).isNull();

            assertThat(tryInAnotherProcess(file)).isEqualTo(REFUSED);
        }
        try (ProcessLock again = ProcessLock.tryTake(file)) {
            assertThat(again).isNotNull();
        }
    }

    private static int tryInAnotherProcess(final Path file) throws IOException, InterruptedException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        ProcessLockTest.class.getName(),
                        file.toString())
                .start()
                .waitFor();
    }

    public static void main(final String[] arguments) throws IOException {
        System.exit(ProcessLock.tryTake(Path.of(arguments[0])) == null ? REFUSED : TAKEN);
    }
}
