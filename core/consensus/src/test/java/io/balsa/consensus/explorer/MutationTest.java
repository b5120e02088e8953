package io.balsa.consensus.explorer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The explorer must find planted bugs. Only then is a result without violations meaningful. */
class MutationTest {
    private static final Path HOME = Path.of("../..");
    private static final Path SOURCES = Path.of("src/main/java");
    private static final int MAX_STATES = 2_000_000;

    @TempDir
    private Path work;

    static List<PlantedBug> bugs() throws IOException {
        final List<PlantedBug> explored = new ArrayList<>();
        for (final PlantedBug bug : PlantedBug.all(HOME)) {
            if (bug.exploration() != null) {
                explored.add(bug);
            }
        }
        return explored;
    }

    @Thorough
    @ParameterizedTest
    @MethodSource("bugs")
    void shouldFindTheShortestPathToAPlantedBug(final PlantedBug bug) throws Exception {
        final String[] expected = Objects.requireNonNull(bug.exploration()).split("( events?)?, ", 3);

        final String report =
                String.valueOf(bug.plant().probe(MutationTest.class, "explore").call(expected[0]));

        System.out.println(bug + ": " + report.lines().findFirst().orElse(""));
        assertThat(report)
                .as("replay with: scripts/explore --mutation %s --plan %s", bug, expected[0])
                .startsWith("length=" + expected[1] + " ")
                .contains(expected[2])
                .contains("add-nodes ");
    }

    @Test
    void shouldRejectAPatchThatDoesNotApply() throws IOException {
        final Path patch = work.resolve("old.patch");
        Files.writeString(patch, """
            --- io/balsa/consensus/Voter.java
            +++ io/balsa/consensus/Voter.java
            @@
            -        what is not there
            +        what would be
            """);

        assertThatThrownBy(() -> new Mutant(patch, SOURCES))
                .hasMessageContaining("a patch must apply in exactly one place");
    }

    /** Runs with the classes of the mutant. Returns the result of the exploration, and the scenario. */
    static String explore(final String name) {
        final Plan plan = Plan.of(name, 3);
        final Explorer.Result result = new Explorer(plan, MAX_STATES, (at, count) -> {}).explore(Integer.MAX_VALUE);
        return "length=" + result.depth() + " states=" + result.states() + " core-runs=" + result.coreRuns() + " "
                + result.violation() + "\n"
                + (result.violation() == null ? "" : ScenarioScript.of(plan, result));
    }
}
