package io.balsa.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.platform.SampleRepository;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages for wrong command lines. */
class MainTest {
    private final StringWriter said = new StringWriter();

    @TempDir
    private Path folder;

    private int run(final String... arguments) {
        return Main.run(Main.commandLine(new CompareVerb(folder, null)).setErr(new PrintWriter(said)), arguments);
    }

    @ParameterizedTest
    @CsvSource({
        "'', name two jars with benchmarks",
        "a.jar b.jar, no such file: a.jar",
        "--save main, name a jar",
        "run, name a jar",
        "run --base main, a run of one build takes no --base",
        "--benchmarks Sum --resume, a run of one build takes no",
        "compare --base a --baseline b, use one of them",
        "--allocation warn a b, found=warn",
        "--allocation-margin -1 a b, out of range",
        "--minutes 0 a.jar b.jar, out of range",
        "--baseline main, name a jar",
        "--save a/b a.jar b.jar, --save: not a valid name",
        "a.json b.json sum, compared as a whole: unexpected=sum",
        "report, FILE",
        "report --unit h a, found=h",
        "history (, not a regular expression",
        "a.jar b.jar report, no such file: a.jar",
        "bisect a b c, bisect needs --build",
        "--build make a b, --build needs --jar",
        "flame --event heat a b, heat",
        "a b --new-jdk none, --new-jdk: not a JDK",
        "--minuts 3 a b, --minuts"
    })
    void shouldNameTheMistakeWhenTheCommandLineIsWrong(final String line, final String expected) {
        assertThat(run(line.isEmpty() ? new String[0] : line.split(" "))).isEqualTo(64);

        assertThat(said.toString()).startsWith("versus: ").contains(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "run --old-jvm-arg=-Xint, --old-jvm-arg",
        "--save a pom.xml --new-benchmarks, --new-benchmarks",
        "a b --flames --event wall, --event",
        "flame a b --iterations 3, --iterations",
        "flame a b --margin 3, --margin",
        "bisect a b --flames, --flames",
        "a.json b.json --exclude sum, --exclude",
        "pom.xml pom.xml --build-arg=-Pfast, --build-arg",
        "--save a pom.xml --flames, --flames",
        "flame a b --minutes 1, --minutes"
    })
    void shouldOnlyNameAnOptionThatIsNotUsed(final String line, final String option) {
        run(line.split(" "));

        assertThat(said.toString().lines().filter(told -> told.contains(option)))
                .singleElement()
                .asString()
                .startsWith("not used, because");
    }

    @Test
    void shouldBuildTheWorkTreeWhenABenchmarkHasTheNameOfABranch() throws Exception {
        SampleRepository.in(folder).git().carryOut("no branch", "branch", "json");

        run("compare", "--base=HEAD", "json", "--list", "--build=touch built", "--jar=a.jar");

        assertThat(folder.resolve("built")).exists();
    }

    @Test
    void shouldPrintTheVersion() {
        assertThat(Main.run(Main.commandLine().setOut(new PrintWriter(said)), "--version"))
                .isZero();

        assertThat(said.toString()).startsWith("versus ");
    }

    @Test
    void shouldNameTheKeptBuildsWhenTheRequestedOneIsMissing() throws IOException {
        final Path jar = folder.resolve("benchmarks.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("what.txt"));
            out.closeEntry();
        }
        final String output = folder.resolve("out").toString();

        assertThat(run("--output", output, "--save", "main", jar.toString())).isZero();
        assertThat(run("run", "--output", output, jar.toString()))
                .as("a run without benchmarks")
                .isEqualTo(3);
        assertThat(said.toString()).contains("this build has no JMH benchmarks");
        assertThat(run("--output", output, "--baseline", "mein", jar.toString()))
                .isEqualTo(64);

        assertThat(said.toString()).contains("found=mein, expected=main;");
        assertThat(folder.resolve("out/.gitignore")).hasContent("*");
    }
}
