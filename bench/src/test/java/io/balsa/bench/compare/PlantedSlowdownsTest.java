package io.balsa.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.ProfileCatalog;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.turns.ColdProfile;
import io.balsa.compare.SideBySide;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.report.comparison.ComparisonReport;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plants a slowdown in one class of the library, and compares the patched cluster with the original one.
 *
 * <p>{@code -Dbalsa.slowdowns=client,sync} chooses the comparisons. By default, the clusters are cold and the slowdowns are large. With
 * {@code -Dbalsa.slowdowns.minutes=10}, the quick profile must find small slowdowns. The reports are in {@code bench/target/slowdowns}.
 */
class PlantedSlowdownsTest {
    private static final String MINUTES = System.getProperty("balsa.slowdowns.minutes");

    @TempDir
    private Path folder;

    /** A busy wait at the start of a method, and the stage in which it must show. */
    enum Plant {
        CLIENT("client/PipelinedClient", "public long offerCommand(", 4, "client and gateway"),
        GATEWAY("gateway/RequestDispatcher", "Verdict onCommand(", 3, "client and gateway"),
        SYNC("log/segment/SegmentedLog", "void force(", 500, "disks"),
        STORE("kv/KvStateMachine", "public void apply(", 2, "apply");

        private final String file;
        private final String method;
        private final int smallUs;
        private final String stage;

        Plant(final String file, final String method, final int smallUs, final String stage) {
            this.file = file;
            this.method = method;
            this.smallUs = smallUs;
            this.stage = stage;
        }

        String source() throws IOException {
            return Files.readString(Checkout.sources("core").stream()
                    .filter(source -> source.endsWith("io/balsa/" + file + ".java"))
                    .findFirst()
                    .orElseThrow());
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldFindThePlaceOfEachSlowdown(final Plant plant) throws IOException {
        assertThat(plant.source()).containsOnlyOnce(plant.method);
    }

    static Stream<Plant> chosenPlants() {
        final String names = System.getProperty("balsa.slowdowns").toUpperCase(Locale.ROOT);
        return Stream.of(Plant.values()).filter(plant -> names.contains(plant.name()));
    }

    @ParameterizedTest
    @MethodSource("chosenPlants")
    @Tag("slowdowns")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void shouldReportTheSlowdownAndItsStage(final Plant plant) throws Exception {
        final String name = plant.name().toLowerCase(Locale.ROOT);
        final Profile profile = profile();
        final ClusterSpec original = ClusterSpec.of(profile);
        final List<Path> patched = new ArrayList<>(original.program().classPath());
        patched.add(0, compile(plant));
        final Path results = Files.createDirectories(Path.of("target", "slowdowns"));

        final SideBySide.Found found = new LoadComparison(
                        profile, Map.of(), EnvironmentReader.read(Path.of(".."), results, List.of()), results, results)
                .compare(
                        ComparisonRecord.Kind.BRANCHES,
                        name,
                        arm("A", "original", original),
                        arm(
                                "B",
                                "slow " + name,
                                original.withProgram(original.program().withClassPath(patched))),
                        false);

        assertThat(ComparisonReport.tell(found.directory(), System.out)).isEqualTo(Standing.REGRESSED);
        // On a saturated machine, a slowdown also lengthens the queues of other stages.
        assertThat(found.directory().path().resolve("report.md"))
                .content()
                .contains("the stage \"" + (MINUTES == null ? plant.stage : ""));
    }

    private LoadArm arm(final String name, final String label, final ClusterSpec cluster) {
        return new LoadArm(new Arm(name, label, Environment.UNKNOWN, folder, List.of(), false), cluster);
    }

    private static Profile profile() throws ProfileException {
        if (MINUTES == null) {
            return ColdProfile.with(Map.of("turns.loads", "closed-1", "stages.every", "1", "compare.minutes", "4"));
        }
        final Profile quick = new ProfileCatalog(Path.of("../profiles")).load("quick");
        return new Profile(quick.name(), quick.settings().with(BenchSetting.COMPARE_MINUTES, MINUTES), quick.nodes());
    }

    private Path compile(final Plant plant) throws IOException {
        final StringBuilder source = new StringBuilder(plant.source());
        source.insert(
                source.indexOf("{", source.indexOf(plant.method)) + 1,
                "for (final long plantedNs = System.nanoTime(); System.nanoTime() - plantedNs < "
                        + (MINUTES == null ? 3_000 : plant.smallUs) + "_000; ) {}");
        final Path file =
                Files.writeString(folder.resolve(Path.of(plant.file + ".java").getFileName()), source);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-encoding",
                                "UTF-8",
                                "-cp",
                                System.getProperty("java.class.path"),
                                "-d",
                                folder.toString(),
                                file.toString()))
                .isZero();
        return folder;
    }
}
