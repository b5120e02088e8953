package io.balsa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the scripts in directories as users may have them. A fake Java prints its arguments. */
class ScriptsTest {
    private static final Path SCRIPTS = Path.of("").toAbsolutePath().resolveSibling("scripts");
    /** The last bytes of a jar. {@code lib.sh} accepts a file with these bytes as complete. */
    private static final byte[] WHOLE = {'P', 'K', 5, 6, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0};

    @TempDir
    Path folder;

    private Path java;

    /** The result of a script. */
    private record Outcome(int exitCode, String output) {}

    @BeforeEach
    void prepare() throws IOException {
        java = Files.createDirectories(folder.resolve("a jdk"));
        Files.writeString(java.resolve("release"), "JAVA_VERSION=\"17.0.1\"\n");
        program(java.resolve("bin/java"), "printf '%s\\n' \"$@\"");
        program(java.resolve("bin/javac"), "exit 0");
        program(
                folder.resolve("maven/bin/mvn"),
                "[ \"$1\" = -version ] && echo Apache Maven 3.9.0 || printf '\\033[1mbuilds\\033[0m'; exit 0");
    }

    private static void program(final Path file, final String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Creates a checkout that seems to be built. */
    private Path checkout(final String name) throws IOException {
        final Path home = Files.createDirectories(folder.resolve(name));
        Files.createDirectories(home.resolve("scripts"));
        try (Stream<Path> all = Files.list(SCRIPTS)) {
            for (final Path script : all.toList()) {
                Files.copy(script, home.resolve("scripts").resolve(script.getFileName()));
            }
        }
        for (final String module : List.of("compare", "core", "simulator", "bench")) {
            Files.createDirectories(home.resolve(module).resolve("target"));
            Files.writeString(home.resolve(module).resolve("pom.xml"), "");
        }
        Files.writeString(home.resolve("pom.xml"), "");
        Files.writeString(home.resolve("core/target/test-classpath.txt"), "classes of the tests");
        Files.writeString(home.resolve("simulator/target/test-classpath.txt"), "classes of the tests");
        Files.write(home.resolve("core/target/balsa.jar"), WHOLE);
        Files.write(home.resolve("bench/target/benchmarks.jar"), WHOLE);
        return home;
    }

    private Outcome run(final Path home, final String script) throws IOException, InterruptedException {
        return run(home, script, "an argument");
    }

    private Outcome run(final Path home, final String script, final String argument)
            throws IOException, InterruptedException {
        final ProcessBuilder builder = new ProcessBuilder(
                        home.resolve("scripts").resolve(script).toString(), argument)
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", folder.resolve("maven/bin") + ":/usr/bin:/bin");
        builder.environment().put("JAVA_HOME", java.toString());
        final Process process = builder.start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), output);
    }

    @ParameterizedTest
    @CsvSource({
        "cluster, io.balsa.kv.ClusterCommand",
        "log, io.balsa.kv.LogCommand",
        "backup, io.balsa.kv.BackupCommand",
        "bench, io.balsa.bench.Main",
        "counters, io.balsa.counters.CountersCommand",
        "simulate, io.balsa.simulation.command.SimulateCommand",
        "explore, io.balsa.consensus.explorer.ExplorerCommand",
        "scenario, io.balsa.consensus.scenario.ScenarioMain"
    })
    void shouldStartItsProgramWhenThePathHasSpacesAndHomeIsNotSet(final String script, final String program)
            throws IOException, InterruptedException {
        final Path home = checkout("my work, old");

        final Outcome outcome = run(home, script);

        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        assertThat(outcome.output().lines()).contains("-Dbalsa.home=" + home).endsWith(program, "an argument");
        // No part of the path may be a separate argument, because Java would use it as the name of the program.
        assertThat(outcome.output().lines().filter(word -> !word.startsWith("-")))
                .doesNotContain("work,", "old", "old/core");
    }

    @ParameterizedTest
    @CsvSource({
        "counters, simulator/src/test",
        "simulate, simulator/src/main",
        "explore, core/src/test",
        "scenario, core/src/test"
    })
    void shouldPrintHelpWithoutCompilingTheTests(final String script, final String sources)
            throws IOException, InterruptedException {
        final Path home = checkout("home");
        Files.delete(home.resolve("core/target/test-classpath.txt"));
        Files.delete(home.resolve("simulator/target/test-classpath.txt"));
        final Path help = Path.of(sources, "resources", "help", script + ".txt");
        Files.createDirectories(home.resolve(help).getParent());
        final String text = Files.readString(Files.copy(SCRIPTS.resolveSibling(help), home.resolve(help)));

        final Outcome outcome = run(home, script, "--help");

        assertThat(outcome.output()).isEqualTo(text).contains("scripts/" + script);
        assertThat(outcome.exitCode()).isZero();
    }

    @Test
    void shouldUseUtf8WhenTheLocaleOfTheUserDoesNot() throws IOException, InterruptedException {
        final String name = "Grüße";
        final Charset ofPaths = Charset.forName(System.getProperty("sun.jnu.encoding"));
        assumeThat(ofPaths.newEncoder().canEncode(name))
                .as("this test can create the folder")
                .isTrue();
        program(java.resolve("bin/java"), "locale charmap");

        assertThat(run(checkout(name), "cluster").output()).isEqualTo("UTF-8\n");
    }

    @Test
    void shouldBuildAgainWhenTheJarIsDamaged() throws IOException, InterruptedException {
        final Path home = checkout("home");
        Files.write(home.resolve("core/target/balsa.jar"), new byte[4_096]);

        assertThat(run(home, "cluster").output()).contains("building core/target/balsa.jar", "\nbuilds");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster", "simulate"})
    void shouldNotReportAFailedBuildWhenItIsInterrupted(final String script) throws IOException, InterruptedException {
        final Path home = checkout("home");
        Files.delete(home.resolve("core/target/balsa.jar"));
        Files.delete(home.resolve("core/target/test-classpath.txt"));
        Files.delete(home.resolve("simulator/target/test-classpath.txt"));
        program(folder.resolve("maven/bin/mvn"), "[ \"$1\" = -version ] && echo Apache Maven 3.9.0 || exit 130");

        final Outcome outcome = run(home, script);

        assertThat(outcome.exitCode()).as(outcome.output()).isEqualTo(130);
        assertThat(outcome.output()).doesNotContain("failed", "do not compile");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bench", "counters"})
    void shouldNotReportARegressionWhenJavaDoesNotStart(final String script) throws IOException, InterruptedException {
        program(java.resolve("bin/java"), "echo Could not create the Java Virtual Machine >&2; exit 1");

        final Outcome outcome = run(checkout("home"), script);

        assertThat(outcome.exitCode()).isGreaterThan(1);
        assertThat(outcome.output()).contains("Java does not start", "Could not create the Java Virtual Machine");
    }

    @Test
    void shouldUseALinkWhenThePathHasAColon() throws IOException, InterruptedException {
        final Path home = checkout("12:30");

        final Outcome outcome = run(home, "cluster");

        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        final Path link = outcome.output()
                .lines()
                .filter(word -> word.startsWith("-Dbalsa.home="))
                .map(word -> Path.of(word.substring("-Dbalsa.home=".length())))
                .findFirst()
                .orElseThrow();
        assertThat(link.toString()).doesNotContain(":");
        assertThat(link.toRealPath()).isEqualTo(home.toRealPath());
        Files.delete(link);
    }
}
