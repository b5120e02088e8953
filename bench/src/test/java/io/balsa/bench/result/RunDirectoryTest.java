package io.balsa.bench.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.bench.cluster.ClusterForm;
import io.balsa.bench.load.Arrivals;
import io.balsa.bench.profile.ProfileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunDirectoryTest {
    private static final Path OLD_RUN = Path.of("src/test/resources/old-run");

    @TempDir
    private Path runs;

    @Test
    void shouldAddMissingFieldsOfAnOlderRun() throws IOException {
        final Path copy = Files.createDirectory(runs.resolve("old"));
        Files.copy(OLD_RUN.resolve("run.json"), copy.resolve("run.json"));
        Files.copy(OLD_RUN.resolve("env.json"), copy.resolve("env.json"));

        final RunRecord run = RunDirectory.open(copy).readRun();

        assertThat(run.cluster()).isEqualTo(new ClusterRecord(ClusterForm.PROCESSES, 3, null));
        assertThat(run.knee()).isNull();
        assertThat(run.loads()).isNotEmpty().allSatisfy(load -> {
            assertThat(load.events()).isEmpty();
            assertThat(load.arrivals()).isEqualTo(load.kind() == LoadRecord.Kind.OPEN ? Arrivals.Kind.CONSTANT : null);
        });
        assertThat(RunDirectory.open(copy).readEnvironment().fingerprint()).isEqualTo("amd-epyc-2c-24g");
    }

    @Test
    void shouldFindTheRegressionsOfAnOlderRun() throws IOException, ProfileException {
        final RunDirectory sample = SampleRun.write(runs);
        final Path file = sample.path().resolve("run.json");
        final String allocates = "a benchmark of the commit path allocates: benchmark=LogAppendBenchmark.append";
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("\"regressions\"", "\"fieldOfAnotherRelease\"")
                        .replace("\"problems\" : [ ", "\"problems\" : [ \"" + allocates + "\", "));

        final RunRecord run = sample.readRun();

        assertThat(run.problems()).hasSize(2);
        assertThat(run.regressions()).containsExactly(allocates);
    }

    /** A file system without links fails in the same way. */
    @Test
    void shouldContinueWhenTheLinkToTheLatestRunCannotBeCreated() throws IOException, ProfileException {
        final Path latest = Files.createDirectory(runs.resolve("latest"));

        SampleRun.write(runs).pointLatestHere();

        assertThat(latest).isEmptyDirectory();
    }

    @Test
    void shouldReadBackAllThatWasWritten() throws IOException, ProfileException {
        final RunDirectory sample = SampleRun.write(runs);
        final RunRecord run = sample.readRun();

        sample.write(run);

        assertThat(sample.readRun()).isEqualTo(run);
        assertThat(run.loads().get(0).events()).hasSize(18);
        assertThat(run.knee()).isNotNull();
    }

    @Test
    void shouldNameTheFileWhenARunIsDamaged() throws IOException, ProfileException {
        final RunDirectory sample = SampleRun.write(runs);
        final Path file = sample.path().resolve("run.json");
        final String whole = Files.readString(file);
        Files.writeString(file, whole.replace("\"failovers\"", "\"failures\""));

        assertThatThrownBy(sample::readRun)
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("not a run: file=" + file + ", problem=");
    }
}
