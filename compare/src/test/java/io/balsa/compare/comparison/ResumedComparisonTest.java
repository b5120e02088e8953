package io.balsa.compare.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which comparison is continued. */
class ResumedComparisonTest {
    private static final Map<String, String> SETTINGS = Map.of("compare.iterations", "10", "compare.minutes", "3");

    @TempDir
    private Path comparisons;

    private Path compared(final int second, final String builds) throws IOException {
        return compared(second, builds, ComparisonRecord.Kind.BRANCHES);
    }

    private Path compared(final int second, final String builds, final ComparisonRecord.Kind kind) throws IOException {
        final ComparisonDirectory directory = ComparisonDirectory.create(
                comparisons, Instant.parse("2026-11-25T12:00:00Z").plusSeconds(second), "ab");
        final ComparisonRecord record = SampleForks.begun(kind, 6);
        directory.write(new ComparisonRecord(
                record.schemaVersion(),
                record.id(),
                record.kind(),
                record.startedAt(),
                record.question(),
                0,
                6,
                SETTINGS,
                record.armA(),
                record.armB(),
                record.verdicts(),
                record.allocations(),
                record.problems(),
                record.remarks(),
                false));
        directory.writeBuilds(builds);
        return directory.path();
    }

    @Test
    void shouldContinueTheLatestComparisonOfTheSameBuilds() throws IOException {
        compared(1, "one other");
        final Path latest = compared(2, "one other");
        compared(3, "one third");

        assertThat(ComparisonDirectory.latest(comparisons, "one other", Map.of("compare.iterations", "10")))
                .hasValueSatisfying(found -> assertThat(found.path()).isEqualTo(latest));
    }

    @Test
    void shouldContinueNoneWhenTheSettingsDiffer() throws IOException {
        compared(1, "one other");

        assertThat(ComparisonDirectory.latest(comparisons, "one other", Map.of("compare.iterations", "9")))
                .isEmpty();
        assertThat(ComparisonDirectory.latest(comparisons.resolve("gone"), "one other", SETTINGS))
                .isEmpty();
    }

    @Test
    void shouldNotContinueATestOfTheMachine() throws IOException {
        final Path unchanged = compared(1, "one one");
        compared(2, "one one", ComparisonRecord.Kind.SELF);

        assertThat(ComparisonDirectory.latest(comparisons, "one one", SETTINGS))
                .hasValueSatisfying(found -> assertThat(found.path()).isEqualTo(unchanged));
    }
}
