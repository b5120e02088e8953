package io.balsa.compare.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.compare.fork.ForkFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files with measurements of identical code. */
class NoiseStoreTest {
    @TempDir
    Path results;

    @Test
    void shouldExplainWhatToDoWhenARecordingIsDamaged() throws IOException {
        final NoiseStore store = new NoiseStore(results, SampleEnvironment.of("AMD EPYC", "17"));
        final Path file = store.add("20261125T120000Z-aa-86efc49", SampleForks.pairs(8, 1));
        final byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length / 2));

        assertThatThrownBy(store::history)
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("file=" + file, "problem=incomplete", "or delete it");
    }

    @Test
    void shouldIgnoreFilesThatAKilledProcessLeft() throws IOException {
        final NoiseStore store = new NoiseStore(results, SampleEnvironment.of("AMD EPYC", "17"));
        final Path file = store.add("20261125T120000Z-aa-86efc49", SampleForks.pairs(8, 1));
        final byte[] whole = Files.readAllBytes(file);
        Files.write(file.resolveSibling("later.ndjson.gz.tmp"), Arrays.copyOf(whole, whole.length / 2));

        assertThatCode(store::history).doesNotThrowAnyException();
        assertThat(NoiseStore.allOf(results)).containsExactly(ForkFile.read(file));
    }
}
