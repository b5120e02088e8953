package io.balsa.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.SampleRun;
import io.balsa.compare.report.Chart;
import io.balsa.testing.Slow;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class RunChartsTest {
    @Test
    void shouldMarkAPauseOfTheMachineBesideTheEventsOfTheNodes(@TempDir final Path runs) throws Exception {
        final RunDirectory directory = SampleRun.write(runs);
        final LoadRecord load = directory.readRun().loads().get(0);
        final List<Histogram> intervals =
                new ArrayList<>(directory.readHistograms(load.hlog(), LoadRecord.hiccupTag(load.name())));
        intervals.get(4).setAutoResize(true);
        intervals.get(4).recordValue(30_000_000);
        intervals.addAll(directory.readHistograms(load.hlog(), load.name()));
        directory.writeHistograms(load.name(), intervals);

        final List<Chart.Event> events = new RunCharts(directory.readRun(), directory)
                .all().stream().flatMap(chart -> chart.events().stream()).toList();

        assertThat(events).extracting(Chart.Event::kind).contains("SLOW_SYNC").containsOnlyOnce("PAUSE");
        assertThat(events).contains(new Chart.Event(1, 1.25, "PAUSE"));
    }
}
