package io.balsa.bench.tune;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.ProfileCatalog;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.report.tuning.TuningConsole;
import io.balsa.bench.report.tuning.TuningPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a search. */
class TuneRunTest {
    @TempDir
    private Path tunings;

    @TempDir
    private Path profiles;

    @BeforeEach
    void copyTheProfile() throws IOException {
        final Path from = Files.createDirectory(profiles.resolve("default"));
        Files.writeString(from.resolve("bench.properties"), "keys = 77\n");
    }

    @Test
    void shouldWriteAProfileThatRunsAsTheWinnerDidWhenItIsBetter()
            throws IOException, ProfileException, InterruptedException {
        final TuningRecord tuning =
                SampleTuning.better(tunings, profiles, "Xeon").read();

        final Profile written = new ProfileCatalog(profiles).load(SampleTuning.NAME);

        assertThat(tuning.promoted()).isTrue();
        assertThat(tuning.written())
                .isEqualTo(profiles.resolve(SampleTuning.NAME).toString());
        assertThat(Profile.effectiveSettings(written.nodes()))
                .isEqualTo(tuning.after().settings())
                .isNotEqualTo(tuning.before().settings())
                .containsEntry("ingress.batch", "128")
                .containsEntry("threading.mode", "SHARED_INLINE_SYNC");
        assertThat(written.nodes().jvmArguments()).isEqualTo(tuning.after().jvmArguments());
        assertThat(written.settings().values()).containsEntry("keys", "77");
    }

    @Test
    void shouldSayWhatWasChangedAndWhyWhenAProfileIsWritten()
            throws IOException, ProfileException, InterruptedException {
        SampleTuning.better(tunings, profiles, "Xeon");

        final Path folder = profiles.resolve(SampleTuning.NAME);

        assertThat(Files.readString(folder.resolve("README.md")))
                .startsWith("# tuned\n\nThis is the profile `default`, tuned by"
                        + " `balsa bench tune --objective balanced` on Xeon, 2 cores")
                .contains("| ingress.batch and apply.batch: requests and entries per duty cycle | 1024 | 128 |")
                .contains("- mean of all three -");
        assertThat(Files.readAllLines(folder.resolve("node.properties")))
                .contains("# As in default.", "sync.policy = EVERY_BATCH", "apply.batch = 128")
                .doesNotContain("threading.mode = SHARED");
    }

    @Test
    void shouldWriteNoProfileWhenNothingIsBetter() throws IOException, ProfileException, InterruptedException {
        final TuningDirectory directory = SampleTuning.stands(tunings, profiles);

        final TuningRecord tuning = directory.read();

        assertThat(tuning.promoted()).isFalse();
        assertThat(tuning.written()).isNull();
        assertThat(tuning.after()).isEqualTo(tuning.before());
        assertThat(tuning.reasons()).containsExactly("no combination of changes was better than the original profile");
        assertThat(profiles.resolve(SampleTuning.NAME)).doesNotExist();
    }

    @Test
    void shouldJudgeTheGoalWhenNoCandidateIsLeftAfterTheScreen()
            throws IOException, ProfileException, InterruptedException {
        final TuningDirectory directory = SampleTuning.write(
                tunings, profiles, "Xeon", SampleTuning.allWorse(), new Goal(10_000, 50), TunePlan.of(100, 3));

        assertThat(directory.read().winner()).isNull();
        assertThat(directory.read().reasons().get(0)).startsWith("default meets the goal");
        assertThat(TuningPage.write(directory)).content().contains("meets the goal");
    }

    @Test
    void shouldSaySoWhenTheMachineWasBusy() throws IOException, ProfileException, InterruptedException {
        final Arena arena = new SyntheticArena(1).busy("the machine was busy: other programs ran");

        final TuningRecord tuning =
                SampleTuning.write(tunings, profiles, "Xeon", arena).read();

        assertThat(tuning.reasons()).endsWith("the machine was busy: other programs ran");
    }

    @Test
    void shouldKeepEveryTrialInOrderWhenASearchRan() throws IOException, ProfileException, InterruptedException {
        final List<TrialRecord> trials =
                SampleTuning.better(tunings, profiles, "Xeon").readTrials();

        assertThat(trials)
                .extracting(TrialRecord::phase)
                .startsWith(Phase.SCREEN)
                .contains(Phase.RACE)
                .endsWith(Phase.CONFIRM);
        for (int i = 0; i < trials.size(); i++) {
            assertThat(trials.get(i).order()).isEqualTo(i + 1);
            assertThat(trials.get(i).figures() == null).isEqualTo(trials.get(i).failure() != null);
        }
    }

    @Test
    void shouldEndWithTheLinesToCopyAndTheirGain() throws IOException, ProfileException, InterruptedException {
        assertThat(TuningConsole.render(
                        SampleTuning.better(tunings, profiles, "Xeon").read()))
                .containsPattern("# measured gain: overall cost -\\d+%, throughput \\+\\d+%")
                .endsWith(
                        "node.properties:\napply.batch = 128\ningress.batch = 128\nthreading.mode = SHARED_INLINE_SYNC\n");
    }
}
