package io.balsa.ci;

import static io.balsa.ci.FakeCheckout.REAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.balsa.ci.FakeCheckout.Outcome;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .ci/full} on the real tests and planted bugs with a fake Maven, and checks what it asks for. */
@OnlyOnLinux("the GNU tools that the scripts in .ci need")
@Slow
class CoverageTest {
    private static final Pattern HAS_TESTS =
            Pattern.compile("^ *@(Test|ParameterizedTest|TestFactory|RepeatedTest|UnderFaults)\\b", Pattern.MULTILINE);
    private static final Pattern NEEDED_PROPERTY =
            Pattern.compile("(?:@Tag\\(\"|Boolean\\.getBoolean\\(\"balsa\\.)(?!accept)([^\"]+)\"\\s*[,)]");

    /** The sources of the test classes, by path. */
    private static final Map<String, String> TESTS = new TreeMap<>();

    private static final List<String> PATCHES = new ArrayList<>();
    private static Outcome full;

    @BeforeAll
    static void runAllStages(@TempDir final Path folder) throws IOException, InterruptedException {
        final FakeCheckout checkout = new FakeCheckout(folder);
        for (final Path file : sourcesOfTests()) {
            final String name = file.toString();
            final String text = name.endsWith(".java") ? Files.readString(REAL.resolve(file)) : "";
            if (name.endsWith("Test.java") || HAS_TESTS.matcher(text).find()) {
                TESTS.put(name, text);
                checkout.write(name, text);
            } else if (name.endsWith(".patch")) {
                PATCHES.add(name);
            }
        }
        checkout.commit(0);
        full = checkout.succeed(".ci/full");
    }

    private static List<Path> sourcesOfTests() throws IOException {
        final List<Path> files = new ArrayList<>();
        try (Stream<Path> modules = Files.walk(REAL, 2).filter(folder -> Files.exists(folder.resolve("pom.xml")))) {
            for (final Path tests : modules.map(module -> module.resolve("src/test"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> all = Files.walk(tests)) {
                    all.filter(file -> !file.startsWith(tests.resolve("resources")))
                            .filter(Files::isRegularFile)
                            .forEach(file -> files.add(REAL.relativize(file)));
                }
            }
        }
        return files;
    }

    /** Returns the calls of Maven that run a test class with all its cases. */
    private static List<String> longRunsOf(final String test) {
        final String name = test.replaceAll(".*/src/test/java/|\\.java$", "");
        return full.callsOf("-Dbalsa.thorough=true").stream()
                .filter(call -> (call + ",").contains("," + name + ",") || (call + ",").contains("=" + name + ","))
                .toList();
    }

    @Test
    void shouldRunEachTestClassWithAllItsCases() {
        assertThat(TESTS).hasSizeGreaterThan(700);
        assertThat(TESTS.keySet())
                .filteredOn(test -> longRunsOf(test).isEmpty())
                .isEmpty();
    }

    /** {@code balsa.accept} is the exception: it makes a test rewrite the file that it expects. */
    @Test
    void shouldSetEachPropertyThatATestWaitsFor() {
        TESTS.forEach((test, source) -> NEEDED_PROPERTY
                .matcher(source)
                .results()
                .forEach(property -> {
                    assertThat(longRunsOf(test))
                            .as(test)
                            .anyMatch(call -> call.contains(" -Dbalsa." + property.group(1) + "="));
                }));
    }

    /** A condition would report its tests as skipped, and hide those for which the machine lacks something. */
    @Test
    void shouldSelectTestsOnlyByTags() {
        final Pattern condition = Pattern.compile("^ *@(Disabled\\b|(En|Dis)abledIf)", Pattern.MULTILINE);

        assertThat(TESTS.keySet())
                .noneMatch(test -> condition.matcher(TESTS.get(test)).find());
    }

    @Test
    void shouldNotDependOnABuildServerOrOnFoldersBesideTheCheckout() throws IOException {
        final Pattern outside = Pattern.compile("getenv\\(\"(CI|GITHUB_ACTIONS)\"|\\.\\./shared\\b");

        assertThat(sourcesOfTests())
                .filteredOn(file -> file.toString().endsWith(".java"))
                .noneMatch(file ->
                        outside.matcher(contentOf(REAL.resolve(file).toFile())).find());
    }

    @Test
    void shouldUseEachProductOnceInTheQuickTests() {
        final Pattern mark = Pattern.compile("^ *@EndToEnd\\(\"(.*)\"\\)", Pattern.MULTILINE);
        final Pattern hidden = Pattern.compile(
                "\n@(Slow|Thorough)\n|@(Slow|Thorough)(\n.+)*@EndToEnd|@EndToEnd(.+\n)+ *@(Slow|Thorough)");

        assertThat(TESTS.values().stream()
                        .filter(source -> mark.matcher(source).find()
                                && !hidden.matcher(source).find())
                        .flatMap(source -> mark.matcher(source).results().map(product -> product.group(1))))
                .doesNotHaveDuplicates()
                .contains(
                        "consensus module",
                        "nodes",
                        "hosts",
                        "key-value store",
                        "gateway for etcd",
                        "range store",
                        "test kit",
                        "suite",
                        "Versus");
    }

    @Test
    void shouldRunEachRehearsal() throws IOException {
        try (Stream<Path> files = Files.list(REAL.resolve("dist/rehearsal"))) {
            assertThat(files.filter(Files::isExecutable))
                    .isNotEmpty()
                    .allMatch(script ->
                            full.calls().stream().anyMatch(call -> call.startsWith(script.getFileName() + " ")));
        }
    }

    /** {@code PlantedBugTest} checks that each patch in these folders names its plan. */
    @Test
    void shouldPlantEachBug() {
        assertThat(full.calls()).contains("simulate --mutations");
        assertThat(full.callsOf("-Dbalsa.bugs")).isEmpty();
        assertThat(PATCHES).hasSizeGreaterThan(100);
        assertThat(PATCHES)
                .filteredOn(patch -> !patch.matches("core/simulator/src/test/mutations/nodes/[^/]+"))
                .allMatch(patch -> patch.matches("(core/consensus|extensions/ranges)/src/test/mutations/[^/]+"))
                .allMatch(patch -> TESTS.keySet().stream().anyMatch(test -> plants(test, Path.of(patch))));
    }

    private static boolean plants(final String test, final Path patch) {
        return test.startsWith(patch.subpath(0, 2) + "/")
                && TESTS.getOrDefault(test, "").contains("PlantedBug.all(")
                && !longRunsOf(test).isEmpty();
    }

    /** At least two classes run at a time, but a third of a class runs alone. The build takes a few minutes. */
    @Test
    void shouldFitTheRecordedSecondsOfEachStageIntoHalfAnHour() throws IOException {
        final Map<String, Double> seconds = new HashMap<>();
        for (final String row : Files.readAllLines(REAL.resolve(".ci/seconds"))) {
            final String[] columns = row.split(" ", -1);
            if (columns[0].equals("long")) {
                for (final String run : longRunsOf(columns[2])) {
                    seconds.merge(
                            run,
                            Double.parseDouble(columns[1]) / (run.contains("-Dbalsa.third=") ? 3 : 2),
                            Double::sum);
                }
            }
        }

        assertThat(seconds.values()).isNotEmpty().allMatch(sum -> sum < 25 * 60, "split the stage in .ci/full");
    }
}
