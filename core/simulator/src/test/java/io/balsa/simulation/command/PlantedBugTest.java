package io.balsa.simulation.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.explorer.Mutant;
import io.balsa.consensus.explorer.PlantedBug;
import io.balsa.simulation.fault.FaultPlan;
import io.balsa.testing.Checkout;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The planted bugs of all modules fit the sources, and each one names what catches it. */
class PlantedBugTest {
    private static final Path HOME = Path.of("../..");

    static List<PlantedBug> bugs() throws IOException {
        return PlantedBug.all(HOME);
    }

    /** The long tests of the other modules compile their bugs when they plant them. */
    static Stream<PlantedBug> bugsOfNodes() throws IOException {
        return bugs().stream().filter(bug -> bug.name().startsWith(PlantedBug.NODES));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void shouldChangeTheSourcesAndNameWhatCatchesIt(final PlantedBug bug) throws IOException {
        final Path[] sources = bug.sources();
        final Map<String, String> mutated = Mutant.patched(bug.patch(), sources);

        assertThat(mutated).isNotEmpty();
        mutated.forEach((file, content) ->
                assertThat(Mutant.find(file, sources)).content().isNotEqualTo(content));
        if (bug.name().startsWith(PlantedBug.NODES)) {
            assertThat(bug.plan())
                    .isIn(FaultPlan.all().stream().map(FaultPlan::name).toList());
        } else if (bug.name().startsWith(PlantedBug.RANGES)) {
            assertThat(bug.plan()).isEqualTo("model");
        } else {
            assertThat(bug.exploration()).matches("[a-z-]+, \\d+ events?, .+");
        }
    }

    @Thorough
    @ParameterizedTest
    @MethodSource("bugsOfNodes")
    void shouldCompile(final PlantedBug bug) {
        assertThatCode(bug::plant).doesNotThrowAnyException();
    }

    @Test
    void shouldApplyAPatchThatChangesTwoModules(@TempDir final Path folder) throws IOException {
        final PlantedBug ofConsensus = new PlantedBug(HOME, "nodes/ack-before-sync");
        final String ofLog = Files.readString(new PlantedBug(HOME, "nodes/log-written-and-not-forced").patch());
        final Path patch = Files.writeString(
                folder.resolve("both.patch"),
                Files.readString(ofConsensus.patch()) + ofLog.substring(ofLog.indexOf("--- ")));

        assertThat(Mutant.patched(patch, ofConsensus.sources()).keySet())
                .anyMatch(file -> file.startsWith("io/balsa/consensus/"))
                .anyMatch(file -> file.startsWith("io/balsa/log/"));
    }

    @Test
    void shouldHaveTheTestOfEachRetiredBug() throws IOException {
        final Map<String, Path> classes = new HashMap<>();
        for (final String module : List.of("consensus", "core", "simulator", "ranges", "rocksdb")) {
            for (final Path sources : Checkout.sourceFolders(module)) {
                try (Stream<Path> files = Files.walk(sources.getParent().resolveSibling("test"))) {
                    files.forEach(file -> classes.put(module + " " + file.getFileName(), file));
                }
            }
        }

        final Map<String, String> retired = PlantedBug.retired(HOME);

        assertThat(retired)
                .isNotEmpty()
                .doesNotContainKeys(bugs().stream().map(PlantedBug::name).toArray(String[]::new));
        for (final Map.Entry<String, String> row : retired.entrySet()) {
            final String[] test = row.getValue().split("(\\$\\w+)?#", 2);
            final Path file = classes.get(test[0] + ".java");
            assertThat(file != null && Files.readString(file).contains("void " + test[1] + "("))
                    .as("retired.txt must name the test that now catches this bug: %s", row)
                    .isTrue();
        }
    }

    @Test
    void shouldRefuseToPlantARetiredBugAndNameItsTest() {
        assertThatThrownBy(new PlantedBug(HOME, "nodes/empty-log-needs-a-new-file")::plant)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("-Dtest='NewestSnapshotTest#should");
    }
}
