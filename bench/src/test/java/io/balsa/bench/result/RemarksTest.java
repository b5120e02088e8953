package io.balsa.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.bench.history.RunFigures;
import io.balsa.bench.probe.Disturbance;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.result.Remarks.Pauses;
import io.balsa.compare.history.Figure;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemarksTest {
    @TempDir
    private Path runs;

    private RunDirectory directory;

    @BeforeEach
    void write() throws IOException, ProfileException {
        directory = SampleRun.write(runs);
    }

    private RunRecord changed(final Consumer<JsonNode> change) throws IOException {
        final Path file = directory.path().resolve("run.json");
        final JsonNode run = new ObjectMapper().readTree(file.toFile());
        change.accept(run);
        Files.writeString(file, run.toString());
        return directory.readRun();
    }

    private static ObjectNode numbers(final JsonNode run, final int load) {
        return (ObjectNode) run.get("loads").get(load).get("numbers");
    }

    @Test
    void shouldHaveNoRemarksWhenTheMachineWasQuiet() throws IOException {
        assertThat(Remarks.of(directory.readRun())).isEmpty();
    }

    @Slow
    @Test
    void shouldNameTheLoadAndKeepItOutOfTheHistoryWhenTheHostKeptProcessorTime() throws IOException {
        final RunRecord run = changed(json -> numbers(json, 1).put("refusedShare", 0.11));

        assertThat(Remarks.of(run))
                .satisfiesExactly(
                        load -> assertThat(load).contains("withheld processor time", "closed-16 11%"),
                        cause -> assertThat(cause).contains("came with the load", "--cores"));
        assertThat(RunFigures.of(run, directory))
                .extracting(Figure::metric)
                .contains("load.closed-1.p50")
                .noneMatch(metric -> metric.startsWith("load.closed-16."));
    }

    @Test
    void shouldBlameTheLoadOnlyIfAMuchLighterOneHadNoPauses() {
        final Pauses heavy = new Pauses(10_000, 0.11);

        assertThat(Remarks.ofPausesUnderLoad(List.of(heavy, new Pauses(1_000, 0.0))))
                .hasValueSatisfying(remark -> assertThat(remark).contains("none at 1,000 commands/s, but at 10,000"));
        assertThat(Remarks.ofPausesUnderLoad(List.of(heavy, new Pauses(1_000, 0.05))))
                .isEmpty();
        assertThat(Remarks.ofPausesUnderLoad(List.of(heavy, new Pauses(1_000, null))))
                .isEmpty();
        assertThat(Remarks.ofPausesUnderLoad(List.of(heavy, new Pauses(9_000, 0.0))))
                .isEmpty();
        assertThat(Remarks.ofPausesUnderLoad(List.of())).isEmpty();
    }

    @Test
    void shouldCountTheDisturbedLoadsOfASeries() {
        final Disturbance quiet = new Disturbance(0.02, 0.15);

        assertThat(Remarks.ofLoads(List.of(quiet, quiet))).isEmpty();
        assertThat(Remarks.ofLoads(List.of(quiet, new Disturbance(0.12, 0), new Disturbance(0.03, 0.4))))
                .satisfiesExactly(
                        host -> assertThat(host).contains("withheld processor time", "up to 12% in 2 of 3 loads"),
                        others -> assertThat(others).contains("other programs", "up to 40% in 1 of 3 loads"));
    }

    @Test
    void shouldNameTheLoadWhenOtherProgramsRan() throws IOException {
        final RunRecord run = changed(json -> numbers(json, 0).put("othersShare", 0.4));

        assertThat(Remarks.of(run)).singleElement().asString().contains("other programs", "closed-1 40%");
    }

    @Slow
    @Test
    void shouldNameTheBenchmarkAndKeepItOutOfTheHistoryWhenItsScoreDidNotSettle() throws IOException {
        final RunRecord run = changed(json ->
                ((ObjectNode) json.get("benchmarks").get(0)).put("score", 9.7).put("scoreError", 17.8));

        assertThat(Remarks.of(run)).singleElement().asString().contains("did not become stable", "9.70 ± 17.8 ns/op");
        assertThat(RunFigures.of(run, directory))
                .extracting(Figure::metric)
                .noneMatch(metric -> metric.startsWith("jmh.KvPutBenchmark"));
    }

    /** Values that an older run lacks do not cause remarks. */
    @Test
    void shouldHaveNoRemarksWhenTheMachineIsUnknown() throws IOException {
        final RunRecord run = changed(json -> {
            numbers(json, 0).remove("refusedShare");
            numbers(json, 0).remove("othersShare");
        });

        assertThat(Remarks.of(run)).isEmpty();
    }
}
