package io.balsa.compare.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.history.Figure.Better;
import io.balsa.compare.history.HistoryRecord.Kind;
import io.balsa.compare.history.MetricHistory.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

/** Tests the rows of the history and their changes of level. */
class MetricHistoryTest {
    private static List<HistoryRecord> clean() {
        return SampleHistory.records().stream()
                .filter(record -> !record.dirty())
                .toList();
    }

    private static MetricHistory of(final String metric) {
        return MetricHistory.of(clean(), metric::equals, Ancestry.UNKNOWN).stream()
                .filter(history -> history.key().fingerprint().equals(SampleHistory.MACHINE))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldCreateOneRowPerMachine() {
        final List<MetricHistory> histories =
                MetricHistory.of(clean(), SampleHistory.THROUGHPUT::equals, Ancestry.UNKNOWN);

        assertThat(histories)
                .extracting(history -> history.key().fingerprint())
                .containsExactly(SampleHistory.MACHINE, SampleHistory.OTHER);
        assertThat(histories.get(1).points()).hasSize(1);
    }

    @Test
    void shouldSortByCommitWhenMeasuredInAnyOrder() {
        final List<HistoryRecord> shuffled = new ArrayList<>(clean());
        Collections.shuffle(shuffled, new Random(3));

        assertThat(MetricHistory.of(shuffled, SampleHistory.TIME::equals, Ancestry.UNKNOWN))
                .singleElement()
                .extracting(MetricHistory::points)
                .isEqualTo(of(SampleHistory.TIME).points());
    }

    @Test
    void shouldBlameTheCommitWhenATimeIncreases() {
        final MetricHistory history = of(SampleHistory.TIME);

        final Change change = history.changes().get(0);
        assertThat(history.changes()).hasSize(1);
        assertThat(history.points().get(change.at()).record().commit7())
                .isEqualTo(SampleHistory.commit7(SampleHistory.SLOWER));
        assertThat(change.logRatio()).isCloseTo(Math.log(92.0 / 80), Offset.offset(0.02));
        assertThat(change.isWorse(Better.LESS)).isTrue();
        assertThat(change.isOfCommit()).isTrue();
    }

    @Test
    void shouldFindTheCommitWhenNothingWasAllocatedBefore() {
        final MetricHistory history = of(SampleHistory.ALLOCATED);

        assertThat(history.changes()).extracting(Change::at).containsExactly(SampleHistory.ALLOCATING);
        assertThat(history.changes().get(0).before()).isCloseTo(0, Offset.offset(1e-9));
        assertThat(history.changes().get(0).after()).isCloseTo(24, Offset.offset(1e-9));
    }

    @Test
    void shouldFindNoChangeWhenThereIsNoise() {
        assertThat(of(SampleHistory.THROUGHPUT).changes()).isEmpty();
    }

    @Test
    void shouldBlameNoCommitWhenRunsDiffer() {
        final Random random = new Random(5);
        final List<HistoryRecord> records = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            final double value = (i < 8 ? 80 : 100) + random.nextGaussian();
            records.add(SampleHistory.record(
                    i,
                    Kind.RUN,
                    SampleHistory.MACHINE,
                    false,
                    List.of(new Figure("limit", "ms", Better.LESS, value, null, 1))));
        }

        assertThat(MetricHistory.of(records, metric -> true, Ancestry.UNKNOWN)
                        .get(0)
                        .changes())
                .singleElement()
                .matches(change -> !change.isOfCommit())
                .extracting(Change::at)
                .isEqualTo(8);
    }

    @Test
    void shouldCallLessWorseWhenMoreIsBetter() {
        assertThat(new Change(3, 10, 8, false).isWorse(Better.MORE)).isTrue();
        assertThat(new Change(3, 8, 10, false).isWorse(Better.MORE)).isFalse();
    }
}
