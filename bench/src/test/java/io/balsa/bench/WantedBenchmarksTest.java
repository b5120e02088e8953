package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.ProfileCatalog;
import io.balsa.bench.profile.ProfileException;
import io.balsa.compare.fork.BenchmarkLister;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParameterException;

class WantedBenchmarksTest {
    private final WantedBenchmarks wanted = new WantedBenchmarks(Main.commandLine());

    @Test
    void shouldTakeAllValuesOfAParameterThatAProfileLeavesOut() throws ProfileException {
        final BenchSettings settings = BenchSettings.of(Map.of(
                BenchSetting.COMPARE_BENCHMARKS.key(), "QuorumBenchmark.committedIndex; LogAppendBenchmark.append"));

        assertThat(wanted.of(settings))
                .contains("QuorumBenchmark.committedIndex{voters=3}", "QuorumBenchmark.committedIndex{voters=5}")
                .contains("LogAppendBenchmark.append{payloadLength=256}");
    }

    @Test
    void shouldLetAChangeChooseAmongAllBenchmarksWithTheirTypicalSizes() throws ProfileException {
        final List<String> candidates = wanted.candidates(
                new ProfileCatalog(Path.of("../profiles")).load("quick").settings());

        assertThat(BenchmarkLister.here())
                .allMatch(one -> candidates.stream().anyMatch(text -> one.isCalled(text.replaceFirst("[{@].*", ""))));
        assertThat(candidates)
                .contains(
                        "ReadIndexBenchmark.round{batch=16, size=3}",
                        "WholeClusterBenchmark.commit{batch=16, payloadBytes=256, size=3}@sample",
                        "TransportBenchmark.roundTrip{batch=16, carrier=IN_PROCESS, payloadBytes=1024}",
                        "TransportBenchmark.roundTrip{batch=16, carrier=TCP, payloadBytes=1024}")
                .filteredOn(text -> text.matches("(ReadIndex|WholeCluster).*"))
                .hasSize(2);
    }

    @Test
    void shouldLimitTheChoiceToTheListOfAProfile() throws ProfileException {
        final String one = "QuorumBenchmark.committedIndex{voters=5}";

        assertThat(wanted.candidates(BenchSettings.of(Map.of("compare.benchmarks", one))))
                .containsExactly(one);
    }

    @Test
    void shouldKeepANameThatOnlyAnotherCommitHas() {
        assertThat(wanted.find(List.of("OldBenchmark.run"))).containsExactly("OldBenchmark.run");
        assertThatThrownBy(() -> wanted.find(List.of("no|such"))).isInstanceOf(ParameterException.class);
    }
}
