package io.balsa.rig.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessMeterTest {
    @Test
    void shouldKeepTheTimeOfACompilerThreadThatHasEnded(@TempDir final Path proc) throws IOException {
        stat(proc.resolve("7"), "a (b) c", 100);
        stat(proc.resolve("7/task/7"), "java", 60);
        stat(proc.resolve("7/task/8"), "C1 CompilerThre", 10);
        final Path ending = stat(proc.resolve("7/task/9"), "C2 CompilerThre", 30);
        final ProcessMeter meter = new ProcessMeter(proc);
        final ProcessUse before = meter.read(List.of(7L, 404L));

        Files.delete(ending);

        assertThat(meter.read(List.of(7L))).isEqualTo(before).isEqualTo(new ProcessUse(1_000_000_000, 400_000_000));
    }

    private static Path stat(final Path folder, final String name, final int ticks) throws IOException {
        return Files.writeString(
                Files.createDirectories(folder).resolve("stat"),
                "7 (" + name + ") S" + " 5".repeat(10) + " " + (ticks - 1) + " 1 5 5");
    }
}
