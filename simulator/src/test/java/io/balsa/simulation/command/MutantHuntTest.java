package io.balsa.simulation.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.balsa.consensus.explorer.Mutant;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.command.MutantHunt.Limits;
import io.balsa.simulation.command.MutantHunt.Outcome;
import io.balsa.simulation.fault.Effects;
import io.balsa.simulation.fault.FaultPlan;
import io.balsa.simulation.fault.RunResult;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each planted bug compiles with the current sources, and there is a known run that finds it. */
@ExtendWith(QuietNodes.class)
class MutantHuntTest {
    private static final Path HOME = Path.of("..");
    private static final Path[] SOURCES = MutantHunt.sourcesOf(HOME);
    private static final String QUICKLY_FOUND = "ack-before-sync";

    @TempDir
    private Path work;

    static List<String> bugs() throws IOException {
        return MutantHunt.names(HOME);
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void shouldChangeTheSourcesWithEachBug(final String bug) throws IOException {
        final Map<String, String> mutated = Mutant.patched(patchOf(bug), SOURCES);

        assertThat(mutated).isNotEmpty();
        mutated.forEach((file, content) ->
                assertThat(Mutant.find(file, SOURCES)).content().isNotEqualTo(content));
    }

    @Thorough
    @ParameterizedTest
    @MethodSource("bugs")
    void shouldCompileEachBug(final String bug) {
        assertThatCode(() -> new Mutant(patchOf(bug), SOURCES)).doesNotThrowAnyException();
    }

    @Test
    void shouldApplyAPatchThatChangesBothModules(@TempDir final Path folder) throws IOException {
        final String ofLog = Files.readString(patchOf("log/vote-not-forced"));
        final Path patch = Files.writeString(
                folder.resolve("both.patch"),
                Files.readString(patchOf("half-is-a-majority")) + ofLog.substring(ofLog.indexOf("--- ")));

        assertThat(Mutant.patched(patch, SOURCES).keySet())
                .anyMatch(file -> file.startsWith("io/balsa/consensus/"))
                .anyMatch(file -> file.startsWith("io/balsa/log/"));
    }

    private static Path patchOf(final String bug) {
        return MutantHunt.patchOf(HOME, bug);
    }

    @Test
    void shouldHaveAKnownRunForEachBug() throws IOException {
        final SortedMap<String, FoundBug> table = FoundBug.read(MutantHunt.tableOf(HOME));

        final Set<String> explored = new TreeSet<>();
        table.forEach((bug, found) -> {
            if (found.plan().equals(FoundBug.EXPLORER)) {
                explored.add(bug);
            }
        });
        table.keySet().removeAll(explored);

        assertThat(table.keySet()).containsExactlyElementsOf(bugs());
        assertThat(table).hasSizeGreaterThanOrEqualTo(25);
        assertThat(table.values()).allSatisfy(found -> assertThat(found.seed()).isPositive());
        assertThat(explored)
                .containsExactlyElementsOf(MutantHunt.namesIn(HOME.resolve("consensus/src/test/mutations")));
    }

    /** {@code scripts/simulate --mutations} checks the whole table. */
    @Test
    void shouldFindABugAgainWithTheKnownRun() throws Exception {
        final FoundBug known =
                Objects.requireNonNull(FoundBug.read(MutantHunt.tableOf(HOME)).get(QUICKLY_FOUND));
        final ByteArrayOutputStream out = new ByteArrayOutputStream();

        final Outcome outcome = newHunt(out, new Limits(0, () -> false), false).run(QUICKLY_FOUND);

        assertThat(outcome).isEqualTo(Outcome.FOUND);
        assertThat(out.toString(StandardCharsets.UTF_8)).contains(known.row(QUICKLY_FOUND));
    }

    @Thorough
    @Test
    void shouldFailWhenTheRunHasAViolationWithoutTheBug() throws Exception {
        final FoundBug known =
                Objects.requireNonNull(FoundBug.read(MutantHunt.tableOf(HOME)).get(QUICKLY_FOUND));
        final RunResult violated =
                new RunResult(new SimViolation("liveness", "no leader"), 0, 0, 0, 0, 0, 0, new Effects());
        final ByteArrayOutputStream out = new ByteArrayOutputStream();

        final Outcome outcome = newHunt(out, new Limits(0, () -> true), false).run(QUICKLY_FOUND, spec -> violated);

        assertThat(outcome).isEqualTo(Outcome.MISSED);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains(QUICKLY_FOUND + ": VIOLATED without the bug, too: liveness")
                .contains("--seed " + known.seed() + " --plan " + known.plan() + " --nodes " + known.nodes())
                .doesNotContain(known.row(QUICKLY_FOUND));
    }

    @Test
    void shouldLeaveABugUndecidedWhenTheTimeForItsSearchIsOver() throws Exception {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();

        final Outcome outcome = newHunt(out, new Limits(MutantHunt.MOST_RUNS, () -> false), true)
                .run(QUICKLY_FOUND);

        assertThat(outcome).isEqualTo(Outcome.UNDECIDED);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains(QUICKLY_FOUND + ": UNDECIDED", "scripts/simulate --mutation " + QUICKLY_FOUND);
    }

    private static MutantHunt newHunt(final ByteArrayOutputStream out, final Limits limits, final boolean afresh) {
        final PrintStream printed = new PrintStream(out, true, StandardCharsets.UTF_8);
        return new MutantHunt(HOME, printed, FaultPlan.all(), 0, limits, afresh, new Watchdog());
    }

    @Test
    void shouldReadTheTableThatItWrote() throws IOException {
        final SortedMap<String, FoundBug> table = new TreeMap<>();
        table.put("one", new FoundBug("calm", 1, 5, "election safety"));
        table.put("another", new FoundBug("membership", 51, 2, "liveness"));

        FoundBug.write(work.resolve("found.txt"), table);

        assertThat(FoundBug.read(work.resolve("found.txt"))).isEqualTo(table);
    }
}
