package io.balsa.ci;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.ci.FakeCheckout.Outcome;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code .ci/full} passes a stage only on proof, and remembers that proof. */
@OnlyOnLinux("the GNU tools that the scripts in .ci need")
@Slow
class FullCheckTest {
    private static final String LOG_TEST = "core/src/test/java/io/balsa/log/LogTest.java";

    private FakeCheckout checkout;

    @BeforeEach
    void create(@TempDir final Path folder) throws IOException, InterruptedException {
        checkout = new FakeCheckout(folder);
        checkout.write(LOG_TEST, "getBoolean(\"balsa.long\")");
        checkout.write("bench/pom.xml", "<artifactId>balsa-core</artifactId>\n<artifactId>versus</artifactId>");
        checkout.write("compare/pom.xml", "");
        checkout.write("core/consensus/pom.xml", "");
        checkout.write("core/pom.xml", "<artifactId>balsa-consensus</artifactId>");
        checkout.write("core/src/test/java/io/balsa/log/Helper.java", "\"../notes/log\"");
        checkout.write("bench/faults/src/test/java/io/balsa/faults/RunTest.java", "");
        for (final String test : List.of(
                "core/consensus/consensus/Vote",
                "core/node/Node",
                "core/simulator/simulation/Seeds",
                "core/upgrade/OldBuilds",
                "core/upgrade/OldHosts",
                "extensions/ranges/upgrade/OldStore",
                "extensions/etcd/etcd/PortFuzz",
                "compare/compare/PlainJmh",
                "compare/compare/Verdict",
                "bench/bench/PlantedSetting",
                "bench/bench/PlantedSlowdowns",
                "bench/peers/peers/Adapter",
                "extensions/ranges/ranges/Model")) {
            checkout.write(test.replaceFirst("/(\\w+/\\w+)$", "/src/test/java/io/balsa/$1") + "Test.java", "");
        }
        checkout.commit(0);
    }

    @Test
    void shouldContinueWithTheStagesThatHaveNotPassed() throws Exception {
        checkout.program("dist/try", "[ -z \"$KILLS\" ] || kill -KILL $SHELL_PID");
        assertThat(checkout.run("KILLS=yes exec .ci/full").output()).doesNotContain("result:");

        final Outcome rest = checkout.succeed(".ci/full");

        assertThat(rest.output()).containsPattern("\njavadoc +\\d+ s +passed before, in \\d+ s\n");
        assertThat(rest.callsOf("javadoc:javadoc")).isEmpty();
        assertThat(rest.calls()).contains("try ", "simulate --mutations");
    }

    /** A new clone has no built release. */
    @Test
    void shouldBuildAReleaseFromTheHistory() throws Exception {
        checkout.write(
                ".ci/releases.sh", Files.readString(FakeCheckout.REAL.resolve(".ci/releases.sh")) + "RELEASE=first");
        checkout.program("../tools/mvn", """
            [ "$1" != -version ] || exec echo Apache Maven 3.10.0
            mkdir -p {core,ranges}/target && touch core/target/balsa{,-core-1}.jar ranges/target/ranges.jar
            """);

        checkout.write("core/src/main/java/io/balsa/node/RaftNode.java", "");

        final Outcome outcome = checkout.succeed("git add -A && git commit -qm first && git tag first && .ci/full api");

        assertThat(outcome.output()).contains("building first", "the API of first is kept");
        assertThat(outcome.callsOf("--old")).singleElement().asString().contains("releases/first/balsa-core-1.jar");
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo edited >>core/pom.xml; .ci/full",
                "mkdir core/src/main && touch core/src/main/New.java; .ci/full",
                "git rm -q core/pom.xml && git commit -qm removed; .ci/full",
                ".ci/full --afresh",
                "BREAKS=yes .ci/full allocation; .ci/full"
            })
    void shouldRunAStageAgainWhenItsProofIsOutdated(final String command) throws Exception {
        checkout.program("scripts/bench", "[ -z \"$BREAKS\" ]");
        checkout.succeed(".ci/full allocation");

        assertThat(checkout.succeed(command).output()).containsPattern("\nallocation +\\d+ s +passed\n");
    }

    @Thorough
    @Test
    void shouldKeepAProofWhenOnlyCommitsAndRecordsChange() throws Exception {
        checkout.write("core/New.java", "");
        checkout.succeed(".ci/full allocation long-core && .ci/record");
        checkout.commit(1);

        assertThat(checkout.succeed(".ci/full").callsOf("bench alloc")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "notes/other, verify",
        "notes/log, verify long-core",
        "compare/src/test/java/Sample.java, verify long-layouts-1",
        "compare/src/main/java/Fork.java, verify allocation long-layouts-1",
        "core/consensus/src/main/java/Raft.java, verify allocation long-core",
        ".mvn/jvm.config, verify allocation long-core long-layouts-1"
    })
    void shouldRunOnlyTheStagesWhoseInputsHaveChanged(final String file, final String stages) throws Exception {
        checkout.succeed(
                "echo 'choose_stages() { STAGES=\"verify allocation long-core long-layouts-1\"; }' >>.ci/lib.sh && .ci/full");
        checkout.write(file, "");

        assertThat(checkout.succeed(".ci/full").output().lines())
                .filteredOn(line -> line.matches("=== .* s passed"))
                .map(line -> line.split(" ", -1)[1])
                .containsExactly(stages.split(" ", -1));
    }

    @Test
    void shouldStopWithoutAProofWhenTheSourcesChangeDuringTheRun() throws Exception {
        checkout.program("scripts/bench", "echo edited >>core/pom.xml");

        final Outcome outcome = checkout.run(".ci/full format allocation javadoc");

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.output()).contains("the sources have changed").doesNotContain("GREEN");
        assertThat(checkout.succeed("ls target/ci").output()).doesNotContain("allocation.passed");
    }

    @Test
    void shouldRefuseASecondRunInTheSameCheckout() throws Exception {
        checkout.program("scripts/bench", ".ci/full format; echo status=$?");

        assertThat(checkout.succeed(".ci/full allocation").output())
                .contains("another check uses this checkout", "status=2");
    }

    @Test
    void shouldLeaveNoMarkOfClassesThatItHasDeleted() throws Exception {
        checkout.succeed(".ci/full verify");

        assertThat(checkout.succeed("ls bench/faults/target").output()).doesNotContain("test-classpath.txt");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<skipped message=\"etcd is not installed\"/>",
                "<skipped type=\"org.opentest4j.TestAbortedException\"><![CDATA[org.opentest4j.TestAbortedException: etcd is not installed"
            })
    void shouldFailAStageWhenATestSkipsItself(final String report) throws Exception {
        final Outcome outcome = checkout.run("REPORT='" + report + "' .ci/full long-etcd");

        assertThat(outcome.exitCode()).isOne();
        assertThat(outcome.output())
                .contains("long-etcd: skipped PortFuzzTest.shouldWork: etcd is not installed")
                .contains("result: RED; repeat with: .ci/full long-etcd");
    }

    @Test
    void shouldNameAClassWhoseReportHasNoTest() throws Exception {
        final Outcome outcome = checkout.run("TESTS=0 .ci/full long-consensus");

        assertThat(outcome.exitCode()).isOne();
        assertThat(outcome.output()).contains("long-consensus: skipped VoteTest: no test has run");
    }

    @Test
    void shouldFailAStageWhenAConditionSkipsATest() throws Exception {
        final String report = "REPORT='<skipped message=\"System property [balsa.slowdowns] does not exist\"/>'";

        assertThat(checkout.run(report + " .ci/full long-suite").exitCode()).isOne();
        final Outcome allSkipped = checkout.run(report + " SKIPPED=1 .ci/full long-suite");
        assertThat(allSkipped.exitCode()).isOne();
        assertThat(allSkipped.output()).containsPattern("tests: 0 passed, 0 failed, [1-9]\\d* skipped");
    }

    @Test
    void shouldFailAStageWhenOnlyAnOldReportNamesAClass() throws Exception {
        checkout.succeed(".ci/full long-core");

        final Outcome outcome = checkout.run("FORGOTTEN=" + LOG_TEST + " .ci/full long-core");

        assertThat(outcome.exitCode()).isOne();
        assertThat(outcome.output()).contains("long-core: did not run " + LOG_TEST);
    }

    @Test
    void shouldFailAStageWhenItsProgramIsMissing() throws Exception {
        checkout.succeed("sed -i.old s/mkdocs/no-such-program/ .ci/full");

        final Outcome outcome = checkout.run(".ci/full site javadoc");

        assertThat(outcome.exitCode()).isOne();
        assertThat(outcome.output())
                .contains("a program is missing and cannot be installed: program=no-such-program")
                .containsPattern("\nsite +\\d+ s +FAILED\njavadoc +\\d+ s +passed\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"core/target/balsa-core.jar", "bench/rig/target/balsa-rig.jar"})
    void shouldFailWhenAJarLacksTheLicence(final String jar) throws Exception {
        checkout.write("extensions/etcd/target/balsa-etcd.jar", "META-INF/LICENSE");
        checkout.write(jar, "META-INF/MANIFEST.MF");

        final Outcome outcome = checkout.run(".ci/full package");

        assertThat(outcome.exitCode()).isOne();
        assertThat(outcome.output()).contains("a jar lacks META-INF/LICENSE: jars=./" + jar + ";");
    }

    @Test
    void shouldRecordTheSecondsOfPassedStages() throws Exception {
        checkout.write(".ci/seconds", "# head\nlong 1.0 " + LOG_TEST + "\nlong 2.0 core/GoneTest.java");
        checkout.write("core/simulator/src/test/mutations/nodes/lost.patch", "");
        checkout.program(
                "scripts/simulate",
                "echo 'lost    plan calm: found by 1 of 1 seeds, first by seed 1: durability (0.4 s)'");

        final Outcome outcome =
                checkout.succeed(".ci/full simulation-bugs long-core >/dev/null; .ci/record; cat .ci/seconds");

        assertThat(outcome.output())
                .contains(
                        "# head\nbug 0.4 core/simulator/src/test/mutations/nodes/lost.patch\n", "long 7.5 " + LOG_TEST)
                .doesNotContain("long 1.0", "GoneTest");
    }

    @ParameterizedTest
    @CsvSource({
        "long-layouts, 22.5",
        "long-layouts-1 long-layouts-2, 900.0",
        "long-layouts-2 long-layouts-3, 900.0",
        "long-layouts-1 long-layouts-3, 900.0"
    })
    void shouldRecordASplitClassOnlyAsAWhole(final String stages, final String seconds) throws Exception {
        final String test = "compare/src/test/java/io/balsa/compare/PlainJmhTest.java";
        checkout.write(".ci/seconds", "long 900.0 " + test);

        checkout.succeed(".ci/full long-core " + stages + " && .ci/record");

        assertThat(checkout.succeed("cat .ci/seconds").output()).contains("long " + seconds + " " + test);
    }

    @Test
    void shouldFailWhenTheApiOfTheLastReleaseBreaks() throws Exception {
        checkout.program("../jdk/bin/java", "[[ $* != */1f54746/* ]]");

        final Outcome outcome = checkout.run(".ci/full api");

        assertThat(outcome.exitCode()).isOne();
        assertThat(outcome.output()).containsOnlyOnce("may break").contains("may break: commit=1f54746");
        assertThat(outcome.callsOf("--error-on-binary-incompatibility"))
                .singleElement()
                .asString()
                .contains(
                        "/1f54746/balsa-core-1.jar",
                        ";io.balsa.node.RaftNode;",
                        ";io.balsa.node.Member;",
                        "--exclude io.balsa.");
    }

    @Test
    void shouldRefuseAnUnknownStage() throws Exception {
        final Outcome outcome = checkout.run(".ci/full lon");

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.output()).contains("no such stage: stage=lon", "long-core");
    }
}
