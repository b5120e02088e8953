package io.balsa.ci;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.ci.FakeCheckout.Outcome;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code .ci/run} and {@code .ci/quick} check what a change touches, within their budgets. */
@OnlyOnLinux("the GNU tools that the scripts in .ci need")
@Slow
class GateTest {
    private static final String LOG = "core/src/main/java/io/balsa/log/Log.java";
    private static final String STORE = "extensions/ranges/src/main/java/io/balsa/ranges/Store.java";
    private static final String LOG_TEST = "core/src/test/java/io/balsa/log/LogCrashTest.java";
    private static final String LOG_USER = "extensions/etcd/src/test/java/io/balsa/etcd/ImportTest.java";
    private static final String HUGE_TEST = "core/src/test/java/io/balsa/log/LogHugeTest.java";
    private static final String BUGS = "core/simulator/src/test/mutations/nodes/";
    private static final int OTHERS = 8;

    private FakeCheckout checkout;

    /** Each long class and each bug takes about a third of its budget. */
    @BeforeEach
    void create(@TempDir final Path folder) throws IOException, InterruptedException {
        checkout = new FakeCheckout(folder);
        for (final String module : List.of(
                "extensions/ranges",
                "extensions/etcd",
                "core/simulator",
                "bench",
                "bench/peers",
                "bench/peers/aeron",
                "bench/peers/ignite")) {
            checkout.write(module + "/pom.xml", "<artifactId>balsa-core</artifactId>");
        }
        checkout.write(LOG, "");
        checkout.write(STORE, "");
        checkout.write("extensions/ranges/src/test/java/io/balsa/ranges/model/ModelTest.java", "    @Slow");
        checkout.write("core/src/test/java/io/balsa/PageTest.java", "@Slow\n\"../notes/page\"");
        checkout.write("core/src/test/java/io/balsa/LayersTest.java", "@Slow");
        checkout.write("bench/peers/src/test/java/io/balsa/peers/AdapterTest.java", "");
        checkout.write(LOG_TEST, "@Thorough");
        checkout.write(HUGE_TEST, "@Thorough");
        checkout.write(LOG_USER, "import io.balsa.log.Log; balsa.thorough");
        checkout.write(BUGS + "torn.patch", "+++ io/balsa/log/Log.java");
        final StringBuilder seconds = new StringBuilder("long 900 %s\nlong 60 %s\nlong 60 %s\nbug 24 %storn.patch"
                .formatted(HUGE_TEST, LOG_TEST, LOG_USER, BUGS));
        for (int other = 0; other < OTHERS; other++) {
            final String test = "extensions/etcd/src/test/java/io/balsa/etcd/Other" + other + "Test.java";
            checkout.write(test, "Seeds.forEach");
            checkout.write(BUGS + other + ".patch", "+++ io/balsa/kv/Keys.java");
            seconds.append("\nlong 60 %s\nbug 24 %s%d.patch".formatted(test, BUGS, other));
        }
        checkout.write(".ci/seconds", seconds.toString());
        checkout.commit(0);
    }

    private List<String> select(final String arguments) throws IOException, InterruptedException {
        return checkout.succeed("BASE=HEAD .ci/select " + arguments + " 2>/dev/null")
                .output()
                .lines()
                .toList();
    }

    @Test
    void shouldChooseTheClosestChecksThatFitTheBudget() throws Exception {
        checkout.write(LOG, "changed");

        assertThat(select("tests 5")).containsExactly(LOG_TEST, LOG_USER);
        assertThat(select("bugs 5")).containsExactly(BUGS + "torn.patch");
    }

    @Test
    void shouldPreferATestThatIsNamedAfterThePackageToOthersOfTheModule() throws Exception {
        final String placement = "core/src/test/java/io/balsa/node/PlacementTest.java";
        final String neighbour = "core/src/test/java/io/balsa/node/HostTest.java";
        checkout.write(placement, "@Thorough");
        checkout.write(neighbour, "@Thorough");
        checkout.commit(1);
        checkout.write("core/src/main/java/io/balsa/node/placement/Moves.java", "");

        assertThat(select("tests 0")).containsExactly(placement);
    }

    @Thorough
    @Test
    void shouldRotateThroughEquallyCloseChecks() throws Exception {
        checkout.write("extensions/etcd/src/main/java/io/balsa/etcd/Port.java", "");
        checkout.write("core/src/main/java/io/balsa/kv/Keys.java", "");
        final Set<String> chosen = new HashSet<>();

        for (int number = 0; number < OTHERS + 3; number++) {
            chosen.addAll(assertThat(select("tests " + number)).hasSize(3).actual());
            chosen.addAll(assertThat(select("bugs " + number)).hasSize(3).actual());
        }

        assertThat(chosen).hasSize(2 * OTHERS + 1).doesNotContain(HUGE_TEST, LOG_TEST);
    }

    @Test
    void shouldNameAChangedTestThatExceedsTheBudgetInTheSummary() throws Exception {
        checkout.write(HUGE_TEST, "@Thorough changed");

        assertThat(checkout.succeed("BASE=HEAD .ci/run long").output())
                .containsSubsequence(
                        "total", "changed, but beyond the budget: " + HUGE_TEST + " (900 s)", "result: GREEN");
    }

    @Test
    void shouldPlantTheBugsOfAChangedClassOfTheRangeStore() throws Exception {
        checkout.write("extensions/ranges/src/test/java/io/balsa/ranges/PlantedBugsTest.java", "balsa.thorough");
        checkout.write("extensions/ranges/src/test/mutations/lost-lock.patch", "+++ io/balsa/ranges/Store.java");
        checkout.commit(1);
        checkout.write(STORE, "changed");

        assertThat(checkout.succeed("BASE=HEAD .ci/run long").callsOf("thorough=true"))
                .singleElement()
                .asString()
                .contains(" -Dbalsa.bugs=lost-lock ", "ranges/PlantedBugsTest");
    }

    @Test
    void shouldNameTheBaseInTheCommandThatRepeatsAFailure() throws Exception {
        checkout.program("scripts/bench", "false");
        checkout.commit(10);
        final String base = checkout.succeed("git rev-parse HEAD~1").output().substring(0, 12);

        assertThat(checkout.run(".ci/run allocation").output())
                .contains("repeat with: BASE=" + base + " .ci/run allocation");
    }

    /** The last two commits belong to one series. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true                                                             | Second,Third",
                "echo edited >>core/First.java                                    | First",
                "touch core/New.java && git add -A && git commit -qm new          | New",
                "git checkout -qb topic HEAD~ && git mv core/{First,Moved}.java   | First,Moved",
                "git remote rm origin && touch core/New.java                      | New,Second,Third",
                "touch notes.txt && echo '#' >>.ci/seconds                        | Second,Third",
                "touch 'core/src/a\"$b.java'                                       | a.*.*b",
                "export BASE=HEAD~1                                               | Third",
                "export BASE=HEAD~3                                               | First,Second,Third"
            })
    void shouldFindTheChangeInAClone(final String work, final String classes) throws Exception {
        final List<String> names = List.of("First", "Second", "Third");
        for (int commit = 0; commit < names.size(); commit++) {
            checkout.write("core/" + names.get(commit) + ".java", "");
            checkout.commit(commit == 0 ? 1 : 10 + commit);
        }

        final Outcome gate =
                checkout.succeed("git clone -q . ../clone && cd ../clone && " + work + " && .ci/run format");

        assertThat(gate.callsOf("spotless:check"))
                .singleElement()
                .asString()
                .endsWith("/(" + classes.replace(',', '|') + ")\\.java");
    }

    @Test
    void shouldCheckAllFilesWhenTheHistoryIsTooShort() throws Exception {
        final Outcome gate = checkout.succeed(".ci/run style");

        assertThat(gate.output()).contains("base=none");
        assertThat(gate.callsOf("checkstyle")).singleElement().asString().contains("**/Log.java", "**/Store.java");
    }

    @Test
    void shouldCheckAllFilesWhenTheRulesChange() throws Exception {
        checkout.write(".mvn/checkstyle.xml", "");

        assertThat(checkout.succeed("BASE=HEAD .ci/run style").callsOf("includes=**/*.java"))
                .hasSize(1);
    }

    @Test
    void shouldRefuseAnUnknownBase() throws Exception {
        final Outcome gate = checkout.run("BASE=nowhere .ci/run");

        assertThat(gate.exitCode()).isEqualTo(2);
        assertThat(gate.output()).contains("BASE names no commit", "BASE=nowhere");
        assertThat(gate.calls()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        LOG + ", 'io/balsa/LayersTest,io/balsa/PageTest'",
        STORE + ", io/balsa/ranges/model/ModelTest",
        "notes/page, io/balsa/PageTest",
        "pom.xml, 'io/balsa/LayersTest,io/balsa/PageTest,io/balsa/ranges/model/ModelTest'"
    })
    void shouldRunTheSlowTestsOfAChangedModuleAndThoseThatReadAChangedFile(final String file, final String tests)
            throws Exception {
        checkout.write(file, "changed");

        assertThat(checkout.succeed("BASE=HEAD .ci/run slow").callsOf("-Dgroups=slow"))
                .singleElement()
                .asString()
                .endsWith(" -Dtest=" + tests);
    }

    @Test
    void shouldRunASlowTestThatReadsAllModulesAfterAnyChangeOfCode() throws Exception {
        checkout.write("core/src/test/java/io/balsa/ApiTest.java", "@Slow\nPath.of(\"..\", module)");
        checkout.commit(1);
        checkout.write(STORE, "changed");

        assertThat(checkout.succeed("BASE=HEAD .ci/run slow").callsOf("io/balsa/ApiTest,"))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"core/pom.xml", "core/src/main/sbe/peer.xml"})
    void shouldChooseTheLongTestsOfAModuleWhenOtherFilesThanCodeChange(final String file) throws Exception {
        checkout.write(file, "changed");

        assertThat(select("tests 0")).containsExactly(LOG_TEST);
    }

    @Test
    void shouldNeedNoQuickTestsWhenAllRelatedOnesAreSlow() throws Exception {
        checkout.write("notes/page", "");

        assertThat(checkout.succeed("BASE=HEAD .ci/quick tests").output()).contains("not needed: no test is related");
    }

    @Test
    void shouldOnlyVerifyWhenNothingDependsOnTheChange() throws Exception {
        checkout.write("AUTHORS", "");

        assertThat(checkout.succeed("BASE=HEAD .ci/run").calls())
                .filteredOn(call -> !call.endsWith("-version"))
                .singleElement()
                .asString()
                .contains(" verify ");
    }

    @ParameterizedTest
    @CsvSource({"0.2, '', false", "'1,200.5', '', true", "9, '@EndToEnd void shouldWork()', false"})
    void shouldNameASlowTestWithoutATagButPass(final String seconds, final String source, final boolean isNamed)
            throws Exception {
        checkout.write("core/src/test/java/io/balsa/core/PlainTest.java", source);

        final Outcome gate = checkout.succeed("TIME=" + seconds + " BASE=HEAD .ci/run verify");

        assertThat(gate.output().contains("slow without @Slow: PlainTest#shouldWork"))
                .as(gate.output())
                .isEqualTo(isNamed);
    }

    @ParameterizedTest
    @CsvSource({"CI=true, /conformance", "CI=true BALSA_CONFORMANCE=/own, =/own", "CI=, ="})
    void shouldDemandTheConformanceFilesOnABuildServer(final String variables, final String folder) throws Exception {
        checkout.program("scripts/bench", "echo \"files=$BALSA_CONFORMANCE;\"");

        assertThat(checkout.succeed(variables + " .ci/run allocation").output()).contains(folder + ";");
    }

    @Test
    void shouldRunEachKindOfCheckButStartNoOtherSystem() throws Exception {
        checkout.write(LOG, "changed");

        final Outcome gate = checkout.succeed("BASE=HEAD .ci/run");

        assertThat(gate.callsOf(" verify "))
                .singleElement()
                .asString()
                .contains("-Panalysis", "idle-peers")
                .doesNotContain(" -pl ", "-Dtest=");
        assertThat(gate.callsOf("thorough=true")).singleElement().asString().contains("LogCrashTest");
        assertThat(gate.callsOf("--mutation torn")).hasSize(1);
        assertThat(gate.callsOf("AdapterTest")).isEmpty();
        assertThat(gate.output()).containsPattern("\nstyle +\\d+ s +passed\n").contains("result: GREEN");
    }

    @ParameterizedTest
    @CsvSource({
        "bench/peers/aeron/src/main/java/Node.java, -pl bench/peers/aeron -am",
        "bench/src/main/java/io/balsa/bench/peers/Trial.java, -pl !dist",
        "bench/rig/src/main/java/io/balsa/rig/machine/Machine.java, -pl !dist"
    })
    void shouldStartOtherSystemsWhenTheirCodeChanges(final String file, final String modules) throws Exception {
        checkout.write(file, "");

        assertThat(checkout.succeed("BASE=HEAD .ci/run peers").callsOf("AdapterTest"))
                .singleElement()
                .asString()
                .contains(modules);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0, passed", "0, 1, 1, FAILED", "0, 3, 1, FAILED", "1, 0, 1, FAILED"})
    void shouldPassTheSimulationOnlyIfAllSeedsAreCleanAndAllBugsAreCaught(
            final int ofSeeds, final int ofBugs, final int exitCode, final String verdict) throws Exception {
        checkout.write(LOG, "changed");
        checkout.program("scripts/simulate", "[ $1 != --seed ] || exit %d; exit %d".formatted(ofSeeds, ofBugs));

        final Outcome gate = checkout.run("BASE=HEAD .ci/run simulation");

        assertThat(gate.exitCode()).isEqualTo(exitCode);
        assertThat(gate.output()).containsPattern("\nsimulation +\\d+ s +" + verdict + "\n");
    }

    @Test
    void shouldFormatLintAndTestOnlyWhatAChangeTouches() throws Exception {
        checkout.write(STORE, "changed");

        final Outcome quick = checkout.succeed(".ci/quick");

        assertThat(quick.callsOf("mvn -B"))
                .allMatch(call -> call.contains(" -pl extensions/ranges "))
                .satisfiesExactly(
                        call -> assertThat(call).contains("spotless:apply", "(Store)"),
                        call -> assertThat(call).endsWith("includes=**/Store.java"),
                        call -> assertThat(call).contains("-Panalysis"),
                        call -> assertThat(call).endsWith("-Dtest=io/balsa/ranges/model/ModelTest"));
        assertThat(quick.output()).containsPattern("\ntests +\\d+ s +passed\n");
    }

    @Test
    void shouldValidateAChangedBuildAndPointToTheGate() throws Exception {
        checkout.write("pom.xml", "");
        checkout.commit(1);

        final Outcome quick = checkout.succeed(".ci/quick");

        assertThat(quick.callsOf(" validate")).hasSize(1);
        assertThat(quick.output()).contains("Only .ci/run applies them");
    }

    @Test
    void shouldRunAllCasesOfATestThatTheLastCommitChanged() throws Exception {
        checkout.write(HUGE_TEST, "@Thorough changed");
        checkout.commit(1);
        checkout.write("notes.txt", "");

        assertThat(checkout.succeed(".ci/quick").callsOf("thorough=true"))
                .singleElement()
                .asString()
                .endsWith("-Dtest=io/balsa/log/LogHugeTest");
    }
}
