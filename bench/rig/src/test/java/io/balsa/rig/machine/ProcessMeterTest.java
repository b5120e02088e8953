package io.balsa.rig.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"C2 Comp..hread0, 0.8", "JIT Com..on-001, 0.8", "Another Optimiz,"})
    void shouldKnowTheShareOfTheCompilerOnlyWhenItFindsAThreadOfIt(
            final String name, final Double share, @TempDir final Path proc) throws IOException {
        stat(proc.resolve("7"), "java", 100);
        stat(proc.resolve("7/task/8"), name, 80);

        final ProcessUse use = new ProcessMeter(proc).read(List.of(7L));

        assertThat(ProcessUse.NONE.plus(use).since(ProcessUse.NONE).compilerShare())
                .isEqualTo(share);
    }

    private static Path stat(final Path folder, final String name, final int ticks) throws IOException {
        return Files.writeString(
                Files.createDirectories(folder).resolve("stat"),
                "7 (" + name + ") S" + " 5".repeat(10) + " " + (ticks - 1) + " 1 5 5");
    }
}
