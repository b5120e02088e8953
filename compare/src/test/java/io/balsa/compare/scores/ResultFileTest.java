package io.balsa.compare.scores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.browser.Browser;
import io.balsa.browser.PageCheck;
import io.balsa.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.HdrHistogram.DoubleHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every format gives the same figures, and no result is lost. */
class ResultFileTest {
    private static final String HEAD = "Benchmark,Mode,Threads,Samples,Score,Score Error (99.9%),Unit,Param: size\n";

    @TempDir
    private Path folder;

    private int written;

    private ResultFile read(final String text, final Charset encoding) throws IOException {
        return ResultFile.read(Files.writeString(folder.resolve("f" + written++), text, encoding), null);
    }

    private ResultFile read(final String text) throws IOException {
        return read(text, StandardCharsets.UTF_8);
    }

    private String report(final String... texts) throws IOException {
        final List<ResultFile> files = new ArrayList<>();
        for (final String text : texts) {
            files.add(read(text));
        }
        return ScoreComparison.of(files).render().replaceAll(" +", " ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
                [{"benchmark": "a.Map.get", "mode": "sample", "threads": 8, "params": {"size": "1, 2"},
                  "primaryMetric": {"score": 12.5, "scoreError": 0.5, "scoreUnit": "us/op", "scorePercentiles": {"99.0": 30}},
                  "secondaryMetrics": {"get·p0.99": {"score": 30, "scoreError": "NaN", "scoreUnit": "us/op"},
                    "·gc": {"score": 1e-4, "scoreError": "NaN", "scoreUnit": "B/op"}}}]
                """, """
                "Benchmark";"Mode";"Threads";"Samples";"Score";"Score Error (99,9%)";"Unit";"Param: size";"Param: no"
                "a.Map.get";"sample";8;5;12,5;0,5;"us/op";"1, 2";
                "a.Map.get:p0.99";"sample";8;1;30,0;NaN;"us/op";"1, 2";
                "a.Map.get:gc";"sample";8;1;0,0001;NaN;"B/op";"1, 2";
                """, HEAD + """
                a.Map.get,sample,8,5,"12,5","0,5",us/op,"1, 2"
                a.Map.get:get·p0.99,sample,8,1,30,,us/op,"1, 2"
                a.Map.get:gc,sample,8,1,1E-4,,B/op,"1, 2"
                """, """
                [info] # Threads: 8 threads, will synchronize iterations
                [info] # Benchmark: a.Map.get
                [info] Benchmark      (no)  (size)    Mode  Cnt   Score   Error  Units
                [info] Map.get         N/A    1, 2  sample    5  12,500 ± 0,500  us/op
                [info] Map.get:p0.99   N/A    1, 2  sample       30,000          us/op
                [info] Map.get:·gc     N/A    1, 2  sample    5  ≈ 10⁻⁴           B/op
                [success] Total time: 5 s
                """})
    void shouldReadTheSameScoresInEveryFormatAndRefuseOtherEncodings(final String text) throws IOException {
        for (final String saved : List.of(text, "\uFEFF" + text.replace("\n", "\r\n"))) {
            assertThat(ScoreRow.of(List.of(read(saved))))
                    .map(row -> row.name() + " " + row.first().value() + " "
                            + row.first().error())
                    .containsExactly(
                            "Map.get{size=1, 2} sample, 8 threads 12.5 0.5",
                            "Map.get{size=1, 2} sample, 8 threads: p99 30.0 NaN",
                            "Map.get{size=1, 2} sample, 8 threads: gc 1.0E-4 NaN");
            for (final Charset other : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
                assertThatThrownBy(() -> read(saved, other)).hasMessageContainingAll("UTF-16", "save it as UTF-8");
            }
        }
        final String latin = text.replace("1, 2", "1, é").replaceAll("[^\\x00-\\xFF]", "?");
        assertThatThrownBy(() -> read(latin, StandardCharsets.ISO_8859_1))
                .hasMessageContainingAll("not UTF-8", "size=1, ");
    }

    @Test
    void shouldReadALogWhoseOtherBytesAreNotUtf8() throws IOException {
        final String log =
                "Tests für Map\nBenchmark  Mode  Cnt   Score   Error  Units\nMap.get    avgt    5  12,500 ± 0,500  us/op";

        assertThat(read(log, StandardCharsets.ISO_8859_1).scores)
                .map(Score::value)
                .containsExactly(12.5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\t", "|", " "})
    void shouldRefuseSeparatorsThatJmhDoesNotWrite(final String separator) {
        assertThatThrownBy(() -> read((HEAD + "M.a,avgt,1,5,10,1,ns/op,8").replace(",", separator)))
                .hasMessageContaining("commas or semicolons");
    }

    @Test
    void shouldTellAJarFromTextInAnyEncoding() throws IOException {
        final Path jar = folder.resolve("benchmarks");
        new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();

        assertThat(ResultFile.isText(jar)).isFalse();
        assertThat(ResultFile.isText(Files.writeString(folder.resolve("csv"), HEAD, StandardCharsets.UTF_16)))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Total,,5,5,10,,",
                "M.a,avgt,1,5,\"2,953\",,ns/op",
                "M.a,avgt,1,5,2,9,0,1,ns/op",
                "M.a,avgt,1,5,#REF!,,ns/op",
                "M.a,avgt,1,5,2,,\"ns/o",
                "M.a,avgt,1"
            })
    void shouldNameARowThatIsNoClearScore(final String row) {
        assertThatThrownBy(() -> read(HEAD + row)).hasMessageContaining("first=2");
    }

    @Test
    void shouldKeepThreadCountsAndRepeatsApart() throws IOException {
        final String then = HEAD
                + "M.get,avgt,1,5,10,,ns/op\nM.get,avgt,8,5,50,,ns/op\nM.get,avgt,8,5,60,,ns/op\nM.get:gc,avgt,8,5,16,,B/op";

        assertThat(report(then, then.replace("10", "80").replace("16", "32")))
                .contains(
                        "{@threads=1} avgt 8.0× slower 10 ns/op 80 ns/op",
                        "{@threads=8} avgt +0.0% 50",
                        "avgt #2 +0.0% 60",
                        "#2: gc 2.0× more 16 B/op 32 B/op",
                        "2.0× slower avgt 3 62.14 ns/op");
    }

    @Test
    void shouldConvertUnitsAndWarnOfOtherThreads() throws IOException {
        assertThat(report(
                        HEAD + "M.a,avgt,1,5,1,,us/op\nM.b,thrpt,1,5,2,,ops/ms",
                        HEAD + "M.a,avgt,8,5,2000,,ns/op\nM.b,thrpt,1,5,1000,,ops/s"))
                .contains(
                        "2.0× slower 1 us/op 2 us/op",
                        "2.0× slower 2 ops/ms 1 ops/ms",
                        "threads differ: M.a avgt, 1 against 8 threads");
    }

    @Test
    void shouldReadWhatHdrHistogramWritesAndNameADamagedLine() throws IOException {
        final ByteArrayOutputStream log = new ByteArrayOutputStream();
        final ByteArrayOutputStream table = new ByteArrayOutputStream();
        final HistogramLogWriter writer = new HistogramLogWriter(log);
        final Histogram histogram = new Histogram(3);
        histogram.recordValueWithCount(1000, 95);
        histogram.recordValueWithCount(2000, 5);
        writer.outputIntervalHistogram(0, 1, histogram);
        writer.outputIntervalHistogram(1, 2, histogram);
        final DoubleHistogram tagged = new DoubleHistogram(4);
        tagged.recordValue(500);
        tagged.setTag("read");
        writer.outputIntervalHistogram(1, 2, tagged);
        histogram.outputPercentileDistribution(new PrintStream(table, true, StandardCharsets.UTF_8), 1e6);
        final String rows = table.toString(StandardCharsets.UTF_8);

        assertThat(report(log.toString(StandardCharsets.UTF_8) + "2.0,1.0,0.1,HISTFAAA", rows, rows.replace('.', ',')))
                .contains(
                        "f0 200 0.001 0.001 0.002",
                        "f0 read 1 0.0005",
                        "f1 100 0.001 0.001 0.002",
                        "f2 100 0.001 0.001 0.002",
                        "lines=1, first=4");
    }

    @Test
    @Thorough
    void shouldDrawChartsAndKeepNamesAsText(@TempDir final Path scratch) throws IOException {
        final String text = HEAD
                + "M.a,sample,1,5,1,,us/op,</script>\nM.a,sample,1,5,2,,us/op,8\nM.a:p0.50,sample,1,5,2,,us/op,8\nM.a:p0.99,sample,1,5,9,,us/op,8";

        try (Browser browser =
                Browser.open(ScorePage.write(ScoreComparison.of(List.of(read(text), read(text))), folder), scratch)) {
            assertThat(browser.dom()).contains("data-charts=\"2\"", "size=&lt;/script&gt;");
            PageCheck.check(browser);
        }
    }
}
