package io.balsa.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.jmh.LogAppendBenchmark;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkPlan;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the benchmarks of this build with a second build. That build contains a single class, and takes all other classes from this
 * build.
 */
class BenchmarkEditsTest {
    private static final List<ForkPlan> PLANS = Stream.of(
                    "LogAppendBenchmark.append{payloadLength=16}",
                    "LogAppendBenchmark.append{payloadLength=256}",
                    "QuorumBenchmark.commitIndex")
            .map(text -> ForkPlan.parse(text, 1, 1, 1))
            .toList();

    @TempDir
    Path other;

    private Path own;

    @BeforeEach
    void findClasses() throws URISyntaxException {
        own = Path.of(LogAppendBenchmark.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
    }

    private List<String> edits() throws IOException {
        return BenchmarkEdits.between(arm("A", other), arm("B", own), own, PLANS);
    }

    private static Arm arm(final String name, final Path classes) {
        return new Arm(name, name, "unknown", classes, List.of(), false);
    }

    private void put(final String file, final boolean edited) throws IOException {
        final byte[] code = Files.readAllBytes(own.resolve(file));
        code[code.length - 1] ^= (byte) (edited ? 1 : 0);
        Files.createDirectories(other.resolve(file).getParent());
        Files.write(other.resolve(file), code);
    }

    @Test
    void shouldNameTheBenchmarkOnceWhenItWasEdited() throws IOException {
        put("io/balsa/bench/jmh/LogAppendBenchmark.class", true);

        assertThat(edits()).containsExactly("LogAppendBenchmark.append");
    }

    @Test
    void shouldNameTheBenchmarkWhenAClassThatItNeedsWasEdited() throws IOException {
        put("io/balsa/bench/log/TemporaryFolder.class", true);

        assertThat(edits()).containsExactly("LogAppendBenchmark.append");
    }

    @Test
    void shouldNameNoneWhenOnlyOthersWereEdited() throws IOException {
        put("io/balsa/bench/jmh/LogAppendBenchmark.class", false);
        put("io/balsa/bench/jmh/LogReadBenchmark.class", true);

        assertThat(edits()).isEmpty();
    }
}
