package io.balsa.compare.scores;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The page of a log shows when its latency was high. */
class TimelineTest {
    private static final Pattern DATA = Pattern.compile("id=\"charts\">(.*?)</script>", Pattern.DOTALL);
    private static final long START_SECONDS = 1_700_000_000L;
    private static final long USUAL_NS = 1_000;
    private static final long STALL_NS = 3_000_000_000L;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"60, 0, 1", "60, 1700000000, 1", "2000, 0, 5"})
    void shouldShowAStallWhereItHappened(final int seconds, final long first, final int stepSeconds)
            throws IOException {
        final JsonNode chart = charts(log -> {
                    log.outputStartTime(START_SECONDS * 1000);
                    for (int second = 0; second < seconds; second++) {
                        write(log, "", first + second, second == 43 ? STALL_NS : USUAL_NS);
                    }
                })
                .get(0);

        assertThat(stalls(chart)).hasSize(2).allMatch(at -> Math.abs(at - 43) <= stepSeconds);
        assertThat(chart.get("x").size()).isLessThanOrEqualTo(1000);
        assertThat(chart.get("x").get(chart.get("x").size() - 1).asDouble()).isEqualTo(seconds);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldLeaveAGapWhereNothingWasRecorded(final boolean writesEmptyIntervals) throws IOException {
        final JsonNode chart = charts(log -> {
                    write(log, "", 0, USUAL_NS);
                    for (int second = 1; writesEmptyIntervals && second < 4; second++) {
                        log.outputIntervalHistogram(second, second + 1, new Histogram(2));
                    }
                    write(log, "", 4, STALL_NS);
                })
                .get(0);

        assertThat(stalls(chart)).containsExactly(4.0, 5.0);
        assertThat(chart.at("/series/2/y/2").isNull()).isTrue();
    }

    @Test
    void shouldPlaceAllTagsAndAppendedLogsOnOneAxis() throws IOException {
        final List<JsonNode> charts = charts(log -> {
            log.outputStartTime(START_SECONDS * 1000);
            write(log, "read", 0, USUAL_NS);
            write(log, "read", 1, USUAL_NS);
            log.outputStartTime((START_SECONDS + 100) * 1000);
            write(log, "write", 0, USUAL_NS);
            write(log, "write", 1, STALL_NS);
        });

        assertThat(charts).map(TimelineTest::stalls).containsExactly(List.of(), List.of(101.0, 102.0));
    }

    @Test
    void shouldDrawNoTimeWhenTheLogHasNoTimeStamps() throws IOException {
        final Histogram unstamped = new Histogram(2);
        unstamped.recordValue(USUAL_NS);

        assertThat(charts(log -> IntStream.range(0, 3).forEach(i -> log.outputIntervalHistogram(unstamped))))
                .isEmpty();
    }

    private static void write(final HistogramLogWriter log, final String tag, final long second, final long ns) {
        final Histogram interval = new Histogram(1);
        interval.recordValueWithCount(USUAL_NS, 999);
        interval.recordValue(ns);
        interval.setTag(tag.isEmpty() ? null : tag);
        log.outputIntervalHistogram((double) second, second + 1.0, interval);
    }

    /** Returns the times at which the line of the maximum is above a second. */
    private static List<Double> stalls(final JsonNode chart) {
        return IntStream.range(0, chart.get("x").size())
                .filter(i -> chart.at("/series/2/y/" + i).asDouble() > 1000)
                .mapToObj(i -> chart.get("x").get(i).asDouble())
                .toList();
    }

    private List<JsonNode> charts(final Consumer<HistogramLogWriter> lines) throws IOException {
        final Path log = folder.resolve("other.hlog");
        try (PrintStream out = new PrintStream(log.toFile(), StandardCharsets.UTF_8)) {
            lines.accept(new HistogramLogWriter(out));
        }
        final ResultFile file = ResultFile.read(log, "ns");
        assertThat(file.notes).isEmpty();
        final Matcher data = DATA.matcher(Files.readString(ScorePage.write(ScoreComparison.of(List.of(file)), folder)));
        assertThat(data.find()).isTrue();
        final List<JsonNode> charts = new ArrayList<>();
        new ObjectMapper().readTree(data.group(1)).forEach(charts::add);
        charts.removeIf(chart -> !chart.get("kind").asText().equals("time"));
        return charts;
    }
}
