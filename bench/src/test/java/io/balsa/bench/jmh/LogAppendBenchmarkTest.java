package io.balsa.bench.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class LogAppendBenchmarkTest {
    @ParameterizedTest
    @ValueSource(ints = {256, 4096})
    void shouldNotMeasureTheDisk(final int payloadLength, @TempDir final Path folder) throws IOException {
        final LogAppendBenchmark benchmark = new LogAppendBenchmark();
        benchmark.payloadLength = payloadLength;
        benchmark.open();
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withThreshold(Duration.ZERO);
            recording.start();
            for (int i = 0; i < 50; i++) {
                benchmark.append();
            }
            recording.stop();
            recording.dump(folder.resolve("syncs.jfr"));
        } finally {
            benchmark.close();
        }

        assertThat(RecordingFile.readAllEvents(folder.resolve("syncs.jfr")))
                .extracting(sync -> String.valueOf(sync.getString("path")))
                .noneMatch(path -> path.contains("balsa-bench-log-"));
    }
}
