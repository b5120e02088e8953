package io.balsa.compare.report.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.history.Ancestry;
import io.balsa.compare.history.Figure.Better;
import io.balsa.compare.history.HistoryRecord;
import io.balsa.compare.history.MetricHistory;
import io.balsa.compare.history.MetricHistory.Change;
import io.balsa.compare.history.SampleHistory;
import io.balsa.compare.report.Table;
import io.balsa.compare.report.TextTables;
import java.util.List;
import org.junit.jupiter.api.Test;

class HistoryTablesTest {
    private static MetricHistory of(final String metric) {
        return MetricHistory.of(SampleHistory.records(), metric::equals, Ancestry.UNKNOWN)
                .get(0);
    }

    @Test
    void shouldShowChangeAndLevelForEachCommit() {
        final Table table = HistoryTables.points(of(SampleHistory.TIME));

        assertThat(table.rows()).hasSize(21);
        assertThat(table.rows().get(0).cells()).contains("c000000", "2026-11-01", "-");
        assertThat(table.rows().get(SampleHistory.SLOWER + 1).cells().get(6)).matches("\\+1[45]\\.\\d%, worse");
        assertThat(table.rows())
                .filteredOn(row -> !row.cells().get(6).isEmpty())
                .hasSize(1);
    }

    @Test
    void shouldShowNoChangeOfBytesThatNoComparisonHasFound() {
        final MetricHistory sample = of(SampleHistory.TIME);
        final MetricHistory.Key bytes = new MetricHistory.Key(
                "m", "25", null, "fork.B.b.allocated", "B/op", sample.key().better());

        final Table table = HistoryTables.points(new MetricHistory(bytes, sample.points(), sample.changes()));

        assertThat(table.rows())
                .filteredOn(row -> !row.cells().get(5).equals("-"))
                .singleElement()
                .matches(row -> row.cells().get(6).endsWith("worse"));
    }

    @Test
    void shouldAddAStarWhenTheSourcesHadUncommittedChanges() {
        assertThat(TextTables.render(HistoryTables.points(of(SampleHistory.TIME))))
                .contains("c000005*");
    }

    @Test
    void shouldSayInTheTitleWhetherMoreIsBetter() {
        assertThat(HistoryTables.title(of(SampleHistory.THROUGHPUT)))
                .isEqualTo("load.closed-16.throughput (quick), commands/s, more is better, Java 17.0.15");
    }

    @Test
    void shouldNotNameTheCauseWhenRunsDiffer() {
        final MetricHistory history = of(SampleHistory.TIME);

        assertThat(HistoryTables.level(history, new Change(3, 100, 80, false)))
                .isEqualTo("-20.0%, better, caused by the code or the machine; compare the commits to see which");
        assertThat(HistoryTables.level(of(SampleHistory.THROUGHPUT), new Change(3, 100, 80, false)))
                .startsWith("-20.0%, worse");
    }

    @Test
    void shouldShowADifferenceWhenThereIsNoRatio() {
        assertThat(HistoryTables.effect(of(SampleHistory.TIME), new Change(3, 0, 24, true)))
                .isEqualTo("+24.00");
        assertThat(HistoryTables.effect(of(SampleHistory.TIME), new Change(3, 24, 0, true)))
                .isEqualTo("-24.00");
        assertThat(new Change(3, 0, 24, true).isWorse(Better.LESS)).isTrue();
    }

    @Test
    void shouldListTheChangesOfAllMetrics() {
        final Table table = HistoryTables.changes(List.of(of(SampleHistory.TIME), of(SampleHistory.ALLOCATED)));

        assertThat(table.rows())
                .extracting(row -> row.cells().get(2))
                .containsExactly(
                        SampleHistory.commit7(SampleHistory.SLOWER), SampleHistory.commit7(SampleHistory.ALLOCATING));
    }

    @Test
    void shouldSaySoWhenNoMetricChanged() {
        assertThat(HistoryTables.changesInWords(List.of(of(SampleHistory.THROUGHPUT))))
                .isEqualTo("Clear changes\n  None: no commit clearly changed a figure.\n");
    }

    @Test
    void shouldNameOtherMachinesWhenThisOneHasNoHistory() {
        final List<HistoryRecord> records = SampleHistory.records();

        assertThat(HistoryTables.nothing("other-cpu", "", records))
                .isEqualTo("nothing was measured: machine=other-cpu; to see another machine, use --fingerprint;"
                        + " available: "
                        + SampleHistory.MACHINE + ", " + SampleHistory.OTHER);
        assertThat(HistoryTables.nothing(SampleHistory.MACHINE, "p50", records))
                .isEqualTo("nothing was measured: machine=" + SampleHistory.MACHINE + ", metric=p50");
        assertThat(HistoryTables.nothing("other-cpu", "p50", List.of()))
                .isEqualTo("nothing was measured: machine=other-cpu, metric=p50");
    }
}
