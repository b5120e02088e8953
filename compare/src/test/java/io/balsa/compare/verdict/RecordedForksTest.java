package io.balsa.compare.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.verdict.Replay.Answers;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the verdicts on forks from real, noisy machines, which are replayed as comparisons of ten minutes.
 * {@code scripts/bench aa --record} created the recordings in {@code results/aa}.
 */
@Thorough
class RecordedForksTest {
    private static final Path RECORDINGS = Path.of("../results/aa");
    private static final int COMPARISONS = 200;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "amd-epyc-2c-24g/20261217T075803Z-aa-0593f98.ndjson.gz",
                "amd-epyc-2c-24g/20261217T090133Z-aa-a580075.ndjson.gz",
                // Five benchmarks, one of them with percentiles. This machine was 50% faster for some seconds at a
                // time.
                "amd-epyc-25-1-2c-24g/20261223T173612Z-aa-f5d2b5a.ndjson.gz"
            })
    void shouldPassIdenticalCodeAndFindASlowdownOfATenth(final String recording) throws IOException {
        final Replay replay = new Replay(ForkFile.read(RECORDINGS.resolve(recording)), 1);

        final Answers identical = Answers.of(replay.compare(COMPARISONS, 1, Question.DEFAULT));
        final Answers slower = Answers.of(
                replay.hasSlowed()
                        ? replay.compareSlowed(COMPARISONS, Question.DEFAULT)
                        : replay.compare(COMPARISONS, 1.1, Question.DEFAULT));

        assertThat(identical.notSlower()).as("identical code: %s", identical).isGreaterThanOrEqualTo(0.9);
        assertThat(identical.slower()).as("identical code: %s", identical).isLessThanOrEqualTo(0.05);
        assertThat(slower.slower()).as("slower by a tenth: %s", slower).isGreaterThanOrEqualTo(0.9);
    }
}
