package io.balsa.compare.fork;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.compare.fork.ForkPlan.Mode;
import io.balsa.compare.fork.ForkSchedule.Contest;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The forks of several arms run at the same time, but only one of them runs an iteration. */
@Slow
class ForkRunnerTest {
    private static final Path CLASSES = Path.of(System.getProperty("java.class.path"));
    private static final int WARMUP = 2;
    private static final int MEASURED = 3;

    @TempDir
    private Path directory;

    private Arm arm(final String name, final String... flags) {
        final List<String> arguments = new ArrayList<>(
                List.of("-Xmx64m", "-Dturns.name=" + name, "-Dturns.notes=" + directory.resolve("notes.txt")));
        arguments.addAll(List.of(flags));
        return new Arm(name, name, "unknown", CLASSES, arguments, false);
    }

    private List<ForkRecord> run(final Arm... arms) throws Exception {
        final ForkPlan plan = ForkPlan.parse("TurnsBenchmark.add", WARMUP, MEASURED, 20);
        return new ForkRunner(CLASSES, directory).run(new Contest(plan, List.of(arms)), 4, 10);
    }

    @Thorough
    @Test
    void shouldUseTheFlagsThatABenchmarkRequests() throws Exception {
        final ForkPlan plan = ForkPlan.parse("TurnsBenchmark.own", WARMUP, MEASURED, 20);

        new ForkRunner(CLASSES, directory).run(new Contest(plan, List.of(arm("A"))), 0, 0);

        assertThat(Files.readAllLines(directory.resolve("notes.txt"))).contains("A asked");
    }

    @Test
    void shouldStartTheChosenJvm() throws Exception {
        assertThatThrownBy(() -> new JvmChoice(directory, List.of())).hasMessageStartingWith("not a JDK");
        final Path java = Files.createDirectory(directory.resolve("bin")).resolve("java");
        assertThat(Files.writeString(java, "#!/bin/sh\necho chosen; exit 1\n")
                        .toFile()
                        .setExecutable(true))
                .isTrue();

        final Arm arm = new JvmChoice(directory, List.of("-Dx")).applyTo(arm("A"));

        assertThat(arm.addedArguments()).containsExactly("-Dx");
        assertThatThrownBy(() -> run(arm)).hasMessageContaining("output=chosen");
    }

    @Test
    void shouldCountAllocatedBytesAndCollections() throws Exception {
        final ForkPlan plan = ForkPlan.parse("TurnsBenchmark.allocate", WARMUP, MEASURED, 100);

        final List<ForkRecord> records =
                new ForkRunner(CLASSES, directory).run(new Contest(plan, List.of(arm("A", "-Xmn1m"))), 0, 0);

        // An array has a header, and the benchmark allocates a little in each iteration to write its notes.
        assertThat(records.get(0).iterations())
                .hasSize(MEASURED)
                .allMatch(iteration -> iteration.allocatedBytes() > 1024)
                .anyMatch(iteration -> iteration.allocatedBytes() < 1536 && iteration.collections() > 0);
    }

    @Thorough
    @Test
    void shouldPassAParameterWhenItContainsAComma() throws Exception {
        final ForkPlan plan =
                new ForkEffort(WARMUP, MEASURED, 20).plan("TurnsBenchmark.echo", Map.of("text", "a,b=c"), Mode.AVERAGE);

        final List<ForkRecord> records =
                new ForkRunner(CLASSES, directory).run(new Contest(plan, List.of(arm("A"))), 0, 0);

        assertThat(records.get(0).failure()).isNull();
        assertThat(Files.readAllLines(directory.resolve("notes.txt"))).contains("A [a,b=c]");
    }

    @Thorough
    @Test
    void shouldEndAForkWhenItsBenchmarkLeavesAThreadRunning() throws Exception {
        final List<ForkRecord> records = run(arm("A", "-Dturns.strays=true"));

        assertThat(records.get(0).failure()).isNull();
        assertThat(records.get(0).iterations()).hasSize(MEASURED);
    }

    @Thorough
    @Test
    void shouldTakeTurnsWhenArmsRunTogether() throws Exception {
        final List<ForkRecord> records = run(arm("A"), arm("B"), arm("C"));

        assertThat(records).extracting(ForkRecord::arm).containsExactly("A", "B", "C");
        assertThat(records).extracting(ForkRecord::order).containsExactly(10, 11, 12);
        assertThat(records).allSatisfy(record -> {
            assertThat(record.failure()).isNull();
            assertThat(record.block()).isEqualTo(4);
            assertThat(record.warmup())
                    .hasSizeBetween(WARMUP, ForkPlan.LONGEST_WARMUP * WARMUP)
                    .hasSameSizeAs(records.get(0).warmup());
            assertThat(record.iterations()).hasSize(MEASURED);
        });
        final List<String> all = Files.readAllLines(directory.resolve("notes.txt"));
        final List<String> notes =
                all.subList(0, 2 * 3 * (records.get(0).warmup().size() + MEASURED));
        assertThat(all.subList(notes.size(), all.size()))
                .as("no fork ends before all have finished their last iteration")
                .containsExactlyInAnyOrder("A leave", "B leave", "C leave");
        for (int at = 0; at < notes.size(); at += 2) {
            final String name = notes.get(at).substring(0, 1);
            assertThat(notes.subList(at, at + 2)).containsExactly(name + " begin", name + " end");
        }
        for (int at = 0; at < notes.size(); at += 6) {
            assertThat(List.of(notes.get(at), notes.get(at + 2), notes.get(at + 4)))
                    .as("round %d", at / 6)
                    .containsExactlyInAnyOrder("A begin", "B begin", "C begin");
        }
    }

    @Thorough
    @Test
    void shouldStopAllThreadsOfAForkThatWaits() throws Exception {
        run(arm("A", "-Dturns.ticks=true"), arm("B"));

        assertThat(Files.readString(directory.resolve("notes.txt")))
                .contains("A tick", "B begin")
                .doesNotContainPattern("B begin\n(A tick\n){2}");
        assertThat(Files.readAllLines(directory.resolve("notes.txt")).stream()
                        .filter(line -> line.endsWith("begin"))
                        .map(line -> line.substring(0, 1))
                        .collect(Collectors.joining()))
                .as("the measured iterations of both forks are one long turn")
                .matches(".*(AAABBB|BBBAAA)");
    }

    @Test
    void shouldReportWhereAForkHasFoundItsClasses() throws Exception {
        final ForkRunner runner = new ForkRunner(CLASSES, Files.createDirectory(directory.resolve("a b,c:d")));
        final List<ClassLog.Load> seen = new ArrayList<>();
        runner.watch((arm, plan, module, loads) -> seen.addAll(loads));

        runner.run(new Contest(ForkPlan.parse("TurnsBenchmark.add", 0, 1, 1), List.of(arm("A"))), 0, 0);

        assertThat(seen)
                .filteredOn(load -> load.file().equals("io/balsa/compare/fork/TurnsBenchmark.class"))
                .extracting(load -> Path.of(load.source()))
                .containsExactly(Path.of("target/test-classes").toRealPath());
    }

    @Thorough
    @Test
    void shouldGiveTheCompilerTheHintsOfJmh() throws Exception {
        run(arm("A", "-XX:+PrintFlagsFinal"));

        assertThat(Files.readString(directory.resolve("fork-0.log"))).containsPattern("CompileCommandFile += \\S+");
    }

    @Thorough
    @Test
    void shouldMeasureTheOthersWhenOneFails() throws Exception {
        final List<ForkRecord> records = run(arm("A"), arm("B", "-Dturns.fails=true"));

        assertThat(records.get(0).failure()).isNull();
        assertThat(records.get(0).iterations()).hasSize(MEASURED);
        assertThat(records.get(1).failure()).contains("as it was told to");
    }

    @Thorough
    @Test
    void shouldMeasureTheOthersWhenOneDoesNotStart() throws Exception {
        final List<ForkRecord> records = run(arm("A"), arm("B", "-XX:+NoSuchFlag"));

        assertThat(records.get(0).failure()).isNull();
        assertThat(records.get(1).failure()).contains("NoSuchFlag");
    }
}
