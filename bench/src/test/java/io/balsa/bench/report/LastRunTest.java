package io.balsa.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.SampleRun;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class LastRunTest {
    private static final String METRIC = "load.closed-256.throughput";

    @TempDir
    private Path runs;

    private RunDirectory earlier;
    private RunDirectory now;

    /** The same run twice, a day apart. */
    @BeforeEach
    void write() throws IOException, ProfileException {
        now = SampleRun.write(runs);
        final Path older = runs.resolve("20261122T084000Z-quick-86efc49");
        Files.move(now.path(), older);
        earlier = RunDirectory.open(older);
        now = SampleRun.write(runs);
        change(earlier, run -> {
            run.putArray("problems");
            // One load of the sample failed.
            final JsonNode loads = run.get("loads");
            ((ArrayNode) loads).remove(loads.size() - 1);
        });
    }

    private interface Change {
        void on(ObjectNode run);
    }

    private static void change(final RunDirectory directory, final Change change) throws IOException {
        final Path file = directory.path().resolve("run.json");
        final ObjectNode run = (ObjectNode) new ObjectMapper().readTree(file.toFile());
        change.on(run);
        Files.writeString(file, run.toString());
    }

    private static void setThroughput(final ObjectNode run, final double perSecond) {
        ((ObjectNode) run.get("loads").get(2).get("numbers")).put("commandsPerSecond", perSecond);
    }

    @Test
    void shouldReportNoChangeWhenTheFiguresAreClose() throws IOException {
        change(earlier, run -> setThroughput(run, 95_000));

        assertThat(LastRun.before(now).words(METRIC)).contains("like the last run");
    }

    @Test
    void shouldSayBetterOrWorseWhenTheDifferenceIsLarge() throws IOException {
        change(earlier, run -> setThroughput(run, 60_000));
        assertThat(LastRun.before(now).words(METRIC)).contains("better than the last run: 60,000 commands/s");

        change(earlier, run -> setThroughput(run, 150_000));
        assertThat(LastRun.before(now).words(METRIC)).contains("worse than the last run: 150,000 commands/s");
    }

    @Test
    void shouldPassOverRunsOfOtherProfilesAndInvalidOnes() throws IOException {
        change(earlier, run -> run.put("profile", "full"));
        assertThat(LastRun.before(now).words(METRIC)).isEmpty();

        change(earlier, run -> run.put("profile", "quick").putArray("problems").add("cut short"));
        assertThat(LastRun.before(now).words(METRIC)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"cluster.nodes", "cluster.groups", "cluster.delay.ms", "cluster.slow.follower.ms", "hosts.nodes"
            })
    void shouldPassOverRunsOfAnotherTopology(final String key) throws IOException {
        change(earlier, run -> ((ObjectNode) run.get("settings")).put(key, "5"));

        assertThat(LastRun.before(now).words(METRIC)).isEmpty();
    }

    @Test
    void shouldCompareTheTimeToFullSpeedOnlyWhenTheWarmUpHasSettled() throws IOException {
        assertThat(LastRun.before(now).words("warmup.full-speed")).contains("like the last run");

        change(
                earlier,
                run -> ((ObjectNode) run.at("/cluster/warmup"))
                        .putNull("fullSpeedSeconds")
                        .put("remark", "limit"));

        assertThat(LastRun.before(now).words("warmup.full-speed")).isEmpty();
        final Validity validity = Validity.of(earlier.readRun());
        assertThat(validity.standing()).isEqualTo("VALID, BUT THE CODE MAY BE COLD");
        assertThat(validity.reasons()).containsExactly("limit");
    }

    @Test
    void shouldReportNoDifferenceWhenItIsTheFirstRun() throws IOException {
        assertThat(LastRun.before(earlier).words(METRIC)).isEmpty();
    }
}
