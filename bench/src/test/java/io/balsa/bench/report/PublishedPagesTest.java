package io.balsa.bench.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.bench.peers.PeersDirectory;
import io.balsa.bench.report.peers.PeersPage;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.SampleRun;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The published results have no raw latencies. */
@Slow
class PublishedPagesTest {
    private static final Path CAMPAIGN = Path.of("..", "results", "campaign");

    @TempDir
    private Path place;

    static List<Path> published() throws IOException {
        try (Stream<Path> all = Files.list(CAMPAIGN)) {
            return all.filter(PeersDirectory::isPeers).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("published")
    void shouldWriteThePageAndSayWhatItLacks(final Path published) throws IOException {
        assertThat(page(copy(published))).content().contains("<table>", "no folder hlog");
    }

    @Test
    void shouldWriteThePageOfARunWithoutItsLogs(@TempDir final Path runs) throws Exception {
        assertThat(page(copy(SampleRun.write(runs).path()))).content().contains("<table>", "no folder hlog");
    }

    @Test
    void shouldNameALogThatIsMissingFromItsFolder(@TempDir final Path runs) throws Exception {
        final Path damaged = copy(SampleRun.write(runs).path());
        Files.createDirectory(damaged.resolve("hlog"));

        assertThatThrownBy(() -> page(damaged)).hasMessageContaining("no such histogram log");
    }

    @Test
    void shouldCallOnlyHostsBalsaWhenThereAreManyGroups() throws IOException {
        assertThat(page(copy(CAMPAIGN.resolve("groups"))))
                .content()
                .contains(">RaftNode</td>", ">Balsa, 100 groups</td>")
                .doesNotContain(">Balsa<");
    }

    private static Path page(final Path directory) throws IOException {
        if (PeersDirectory.isPeers(directory)) {
            return PeersPage.write(PeersDirectory.open(directory));
        }
        final RunDirectory run = RunDirectory.open(directory);
        HtmlReport.write(run);
        assertThat(ShortAnswer.render(run)).contains("commands/s");
        return run.report();
    }

    private Path copy(final Path published) throws IOException {
        final Path copy = Files.createDirectory(place.resolve("copy"));
        try (Stream<Path> files = Files.list(published)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        return copy;
    }
}
