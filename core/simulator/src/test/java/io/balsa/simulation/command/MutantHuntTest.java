package io.balsa.simulation.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.command.MutantHunt.Count;
import io.balsa.simulation.fault.Effects;
import io.balsa.simulation.fault.FaultPlan;
import io.balsa.simulation.fault.RunResult;
import io.balsa.simulation.run.RunSpec;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code scripts/simulate --mutations} plants all bugs. These tests plant one. */
@ExtendWith(QuietNodes.class)
class MutantHuntTest {
    private static final String QUICKLY_FOUND = "ack-before-sync";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private Path home = Path.of("../..");
    private Function<RunSpec, RunResult> original = spec -> spec.run(RunTrace.NONE);

    private int hunt(final String bugs, final @Nullable Count count) throws Exception {
        final PrintStream printed = new PrintStream(out, true, StandardCharsets.UTF_8);
        return new MutantHunt(home, printed, count, new Watchdog(threadId -> 0), original).run(bugs);
    }

    private String printed() {
        return out.toString(StandardCharsets.UTF_8);
    }

    /** {@code .ci/record} reads the name and the time. */
    @Slow
    @Test
    void shouldFindABugWithThePlanThatItNames() throws Exception {
        assertThat(hunt(QUICKLY_FOUND, null)).isZero();
        assertThat(printed()).matches(QUICKLY_FOUND + " +plan calm: found by 1 of \\d+ seeds, .* \\([0-9.]+ s\\)\\R");
    }

    @Thorough
    @Test
    void shouldFailWhenTheRunHasAViolationWithoutTheBug() throws Exception {
        original = spec -> new RunResult(new SimViolation("liveness", "no leader"), 0, 0, 0, 0, 0, 0, new Effects());

        assertThat(hunt(QUICKLY_FOUND, null)).isOne();
        assertThat(printed())
                .contains(QUICKLY_FOUND + ": VIOLATED without the bug, too: liveness", "--plan calm --nodes ")
                .doesNotContain("found by");
    }

    /** The plan has only a log, so a follower's bug has no effect in it. */
    @Thorough
    @Test
    void shouldFailWhenAPlanMissesTheBug() throws Exception {
        assertThat(hunt(QUICKLY_FOUND, new Count(2, FaultPlan.of("log"), 0, () -> true)))
                .isOne();
        assertThat(printed()).contains("plan log: NOT CAUGHT, found by 0 of 2 seeds");
    }

    /** Only the patched file is compiled. Its callers then miss a method, which any plan would notice. */
    @Thorough
    @Test
    void shouldRefuseAPatchThatDoesNotFitTheOtherClasses(@TempDir final Path checkout) throws Exception {
        final String source = "io/balsa/consensus/Persistence.java";
        final String path = "core/consensus/src/main/java/" + source;
        write(checkout.resolve(path), Files.readString(home.resolve(path)));
        write(checkout.resolve("core/simulator/src/test/mutations/retired.txt"), "");
        write(checkout.resolve("core/simulator/src/test/mutations/nodes/unlinked.patch"), """
                caught by: plan calm
                +++ %s
                -    long persistedIndex() {
                +    Long persistedIndex() {
                """.formatted(source));
        home = checkout;

        assertThatThrownBy(() -> hunt("unlinked", null), "%s", out)
                .hasStackTraceContaining("a patch does not fit the other classes")
                .hasRootCauseInstanceOf(NoSuchMethodError.class);
    }

    private static void write(final Path file, final String content) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, content);
    }

    @Test
    void shouldStopCountingWhenTheTimeIsOver() throws Exception {
        assertThat(hunt(QUICKLY_FOUND, new Count(2, null, 0, () -> false))).isEqualTo(3);
        assertThat(printed()).contains(QUICKLY_FOUND + ": the time is over");
    }

    @Test
    void shouldAnswerARetiredBugWithItsTest() throws Exception {
        assertThat(hunt("empty-log-needs-a-new-file,log/vote-not-forced", null)).isZero();
        assertThat(printed().lines())
                .hasSize(2)
                .allMatch(line ->
                        line.matches("\\S+: retired, .*: mvn -pl :balsa-core -am test .* -Dtest=\\S+Test#should\\S+"));
    }

    @Test
    void shouldRefuseAnUnknownBug() {
        assertThatThrownBy(() -> hunt("no-bug", null))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("no such bug", "nodes/no-bug.patch");
    }
}
