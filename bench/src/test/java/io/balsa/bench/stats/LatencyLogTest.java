package io.balsa.bench.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LatencyLogTest {
    private static final long SECOND = 1_000_000_000;
    private static final long DAY = 86_400 * SECOND;

    @TempDir
    private Path directory;

    @Test
    @Thorough
    void shouldWriteEachIntervalOfALongLoadAndReadABoundedNumber() throws IOException {
        final Path file = directory.resolve("day.hlog");
        final LatencyTrack track;
        try (LatencyLog log = new LatencyLog(file, 0, DAY, SECOND)) {
            track = log.track("day", List.of("usual", "rare"));
            for (int second = 0; second < 600; second++) {
                track.record(second * SECOND, 1_000L + second, second == 400 ? 1 : 0);
                log.drain();
            }
            assertThat(Files.readAllLines(file))
                    .filteredOn(line -> line.startsWith("Tag=day,"))
                    .hasSize(599);
        }

        final List<Histogram> read = HistogramLog.read(file, "day");
        assertThat(read).hasSize(300).allMatch(interval -> interval.getTotalCount() == 2);
        assertThat(read)
                .allMatch(interval -> Math.abs(interval.getEndTimeStamp() - interval.getStartTimeStamp() - 2_000) <= 1);
        assertThat(HistogramLog.sum(read)).isEqualTo(track.total());
        assertThat(HistogramLog.read(file, "day.op.rare").get(200).getTotalCount())
                .isOne();
        final List<Histogram> overview = HistogramLog.read(LatencyLog.shortestOf(file), "day");
        assertThat(overview).extracting(Histogram::getTotalCount).containsExactly(169L, 169L, 169L, 93L);
        assertThat(HistogramLog.sum(overview)).isEqualTo(track.total());
    }

    @Test
    void shouldLoseNothingWhenTheWriterFallsBehind() throws IOException {
        final Path file = directory.resolve("day.hlog");
        try (LatencyLog log = new LatencyLog(file, 0, DAY, 60 * SECOND)) {
            final LatencyTrack track = log.track("day", List.of());
            for (int minute = 0; minute < 200; minute++) {
                track.record(minute * 60L * SECOND, 1_000);
            }
        }

        assertThat(HistogramLog.sum(HistogramLog.read(file, "day")).getTotalCount())
                .isEqualTo(200);
    }

    @Test
    void shouldLengthenTheIntervalsOfATrackWithoutALog() {
        final LatencyTrack track = new LatencyTrack("day", 0, DAY, SECOND / 4, 0);
        track.record(DAY / 2, 1_000);

        assertThat(track.intervals()).hasSize(LatencyTrack.MOST_INTERVALS);
        assertThat(track.intervals().get(LatencyTrack.MOST_INTERVALS / 2).getTotalCount())
                .isOne();
    }
}
