package io.balsa.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.compare.build.ClassReport;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.platform.Git;
import io.balsa.compare.platform.SampleRepository;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Verdict;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plain JMH is the referee. It runs both commits of each {@link Layout} in fresh clones, as the project itself would. Versus must agree, or refuse
 * with the cause. {@code -Dbalsa.layouts=REGEX} selects layouts by name, and {@code -Dbalsa.third=1}, {@code 2} or {@code 3} selects every third one.
 */
@Thorough
@Timeout(900)
class PlainJmhTest {
    private static final double MARGIN = 1.3;
    private static final Pattern PERCENTILE = Pattern.compile("[ :]p\\d");
    private static final Map<String, Outcome> PLANTED = Map.of(
            "Bench.slower", Outcome.REGRESSED, "Bench.faster", Outcome.IMPROVED, "Bench.same", Outcome.EQUIVALENT);

    /** The functions of {@link Layout#plain}. {@code $R} is Maven's local repository. */
    private static final String FUNCTIONS = """
        build() { mvn -q -B -Dmaven.repo.local="$R" -DskipTests "$@"; }
        twice() { "$@" && mv "$R/scores.csv" "$R/first.csv" && "$@" && cat "$R/first.csv" >>"$R/scores.csv"; }
        jmh() {
          J=$R/org/openjdk/jmh/jmh-core/1.37/jmh-core-1.37.jar:$R/net/sf/jopt-simple/jopt-simple/5.0.4/jopt-simple-5.0.4.jar
          twice java -Djmh.ignoreLock=true -cp "$1:$J:$R/org/apache/commons/commons-math3/3.6.1/commons-math3-3.6.1.jar" org.openjdk.jmh.Main \\
            -foe true -f 1 -wi 1 -w 50ms -i "${ITERATIONS:-5}" -r "${LENGTH:-50ms}" -rf csv -rff "$R/scores.csv" "${@:2}"
        }
        """;

    @TempDir
    private static Path plugins;

    @TempDir
    private Path folder;

    /** Installs the plugin, and an earlier release of the library. */
    @BeforeAll
    static void install(@TempDir final Path release) throws Exception {
        SampleProject.installPlugin(plugins);
        final SampleProject project = new SampleProject(release, plugins);
        project.module("lib", "");
        new Layout.Version(project, false).library("lib/src/main/java", "int released;", Layout::sleep);
        shell(
                release,
                "sed 's#<version>1<#<version>0<#' lib/pom.xml >lib/release.xml && build install -f lib/release.xml");
    }

    static List<Layout> layouts() {
        final List<Layout> all = Layout.all();
        final int third = Integer.getInteger("balsa.third", 0);
        return IntStream.range(0, all.size())
                .filter(index -> third == 0 || third == 1 + index % 3)
                .mapToObj(all::get)
                .filter(layout -> layout.name().matches(System.getProperty("balsa.layouts", ".*")))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("layouts")
    void shouldAgreeWithPlainJmhOrRefuse(final Layout layout) throws Exception {
        assumeTrue(!layout.plain().startsWith("gradle") || SampleProject.hasGradle());
        commitBoth(layout);
        final Map<String, Score> before = plain(layout, "old");
        final Map<String, Outcome> referee = new TreeMap<>();
        plain(layout, "new")
                .forEach((name, score) -> referee.put(
                        name, outcome(score.cost() / before.get(name).cost())));
        // Versus gets a work tree with the output of the old commit, in which the change is not committed yet.
        new Git(folder.resolve("old")).carryOut("not changed", "read-tree", "-u", "--reset", "new");
        final SampleProject project = new SampleProject(folder.resolve("old"), plugins);
        final List<String> options = new ArrayList<>(
                List.of("--base=old --minutes=8 --margin=30 --warmup-iterations=0 --allocation=report".split(" ")));
        options.addAll(layout.options());
        if (options.stream().noneMatch(option -> option.startsWith("--iterations"))) {
            options.addAll(List.of("--iterations=3", "--iteration-ms=50"));
        }

        if (layout.refusal().isEmpty()) {
            options.add("--all");
            final ComparisonRecord found = project.compare(layout.start(), options);
            assertThat(found.scope().chosen())
                    .as("the benchmarks that the change alone would not have chosen")
                    .allSatisfy((key, reason) -> assertThat(
                                    reason.equals("all were requested") ? referee.get(key) : Outcome.EQUIVALENT)
                            .isEqualTo(Outcome.EQUIVALENT));
            assertThat(found.verdicts().stream()
                            .filter(verdict ->
                                    !PERCENTILE.matcher(verdict.key()).find())
                            .collect(Collectors.toMap(Verdict::key, Verdict::outcome)))
                    .isEqualTo(referee)
                    .containsAllEntriesOf(PLANTED);
            assertThat(project.latest(layout.start()).readForks())
                    .allSatisfy(fork -> assertThat(fork.details().settings())
                            .containsAllEntriesOf(before.get(fork.key()).settings()));
            assertThat(found.remarks()).noneMatch(remark -> remark.startsWith(ClassReport.NOT_MEASURED));
            assertThat(found.remarks()
                            .toString()
                            .contains("not followed: exec-maven-plugin (-f -r), iterations, warmupIterations"))
                    .isEqualTo(layout.options().contains("-Pbenchmark"));
            assertThat(found.armB().label()).isEqualTo("this work tree");
        } else {
            assertThat(referee.values()).as("the project cannot see its change").containsOnly(Outcome.EQUIVALENT);
            assertThatThrownBy(() -> project.compare(layout.start(), options))
                    .hasMessageContainingAll("does not run the changed code", layout.refusal());
        }
        assertThat(plugins.resolve("scores.csv"))
                .as("a run of the project's own suite")
                .doesNotExist();
    }

    private void commitBoth(final Layout layout) throws Exception {
        final SampleRepository repository = SampleRepository.in(Files.createDirectory(folder.resolve("origin")));
        final SampleProject project = new SampleProject(repository.path(), plugins);
        project.write(".gitignore", "target\nbuild\n.gradle");
        project.write(".mvn/jvm.config", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        for (final String tag : List.of("old", "new")) {
            layout.sources().write(new Layout.Version(project, tag.equals("new")));
            repository.git().carryOut("not added", "add", "--all");
            repository.git().carryOut("not tagged", "tag", tag, repository.commit(tag + ".txt"));
        }
    }

    /** A line of JMH's results. A higher cost is worse. */
    private record Score(double cost, Map<String, String> settings) {
        static Score of(final String[] cells) {
            final double score = Double.parseDouble(cells[4]);
            return new Score(
                    cells[1].equals("thrpt") ? 1 / score : score,
                    Map.of("mode", cells[1], "threads", cells[2], "timeUnit", cells[6]));
        }
    }

    /** Returns the best score of each benchmark. A run is so short that one pause of the machine can exceed the margin. */
    private Map<String, Score> plain(final Layout layout, final String tag) throws Exception {
        new Git(folder).carryOut("not cloned", "clone", "--branch", tag, "origin", tag);
        shell(folder.resolve(tag), layout.plain());
        final List<String> lines = Files.readAllLines(plugins.resolve("scores.csv"));
        Files.delete(plugins.resolve("scores.csv"));
        return lines.stream()
                .filter(line -> !line.equals(lines.get(0)))
                .map(line -> line.replace("\"", "").split(",", -1))
                .filter(cells -> !PERCENTILE.matcher(cells[0]).find())
                .collect(Collectors.toMap(
                        cells -> cells[0].replace("bench.", "").replace(':', ' '),
                        Score::of,
                        BinaryOperator.minBy(Comparator.comparingDouble(Score::cost))));
    }

    private static Outcome outcome(final double ratio) {
        return ratio > MARGIN ? Outcome.REGRESSED : ratio < 1 / MARGIN ? Outcome.IMPROVED : Outcome.EQUIVALENT;
    }

    private static void shell(final Path directory, final String command) throws IOException, InterruptedException {
        final ProcessBuilder builder = new ProcessBuilder("bash", "-c", FUNCTIONS + command)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(Map.of("R", plugins.toString(), "LC_ALL", "C.UTF-8"));
        final Process process = builder.start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
