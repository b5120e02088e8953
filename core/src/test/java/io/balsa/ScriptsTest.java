package io.balsa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.balsa.testing.Checkout;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the scripts in directories as users may have them. A fake Java prints its arguments. */
@Slow
class ScriptsTest {
    private static final Path SCRIPTS = Checkout.ROOT.resolve("scripts");
    /** The last bytes of a jar. {@code lib.sh} accepts a file with these bytes as complete. */
    private static final byte[] WHOLE = {'P', 'K', 5, 6, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0};

    @TempDir
    Path folder;

    private final Map<String, String> variables = new HashMap<>();
    private Path java;

    /** The result of a script. */
    private record Outcome(int exitCode, String output) {}

    @BeforeEach
    void prepare() throws IOException {
        java = Files.createDirectories(folder.resolve("a jdk"));
        Files.writeString(java.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
        program(java.resolve("bin/java"), "printf '%s\\n' \"$@\"");
        program(java.resolve("bin/javac"), "exit 0");
        program(
                folder.resolve("maven/bin/mvn"),
                "[ \"$1\" = -version ] && echo Apache Maven 3.10.0 || printf '\\033[1mbuilds\\033[0m'; exit 0");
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
        for (final Path module : Checkout.modules()) {
            final Path copy = home.resolve(Checkout.ROOT.relativize(module));
            Files.createDirectories(copy.resolve("target"));
            Files.copy(module.resolve("pom.xml"), copy.resolve("pom.xml"));
        }
        Files.writeString(home.resolve("pom.xml"), "");
        Files.writeString(home.resolve("core/consensus/target/test-classpath.txt"), "classes of the tests");
        Files.writeString(home.resolve("core/simulator/target/test-classpath.txt"), "classes of the tests");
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
        builder.environment().putAll(variables);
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

    /** Users put the folder of the scripts into their PATH. */
    @ParameterizedTest
    @CsvSource({"install, the folder is missing", "setup, io.balsa.kv.tools.server.SetupProgram"})
    void shouldOfferAVerbWithACommonNameWithoutAProgramOfThatName(final String verb, final String expected)
            throws IOException, InterruptedException {
        final Path home = checkout("home");

        assertThat(home.resolve("scripts").resolve(verb)).doesNotExist();
        assertThat(run(home, "balsa", verb).output()).contains(expected);
        assertThat(run(home, "balsa", "--help").output()).contains("\n  " + verb + " ");
    }

    @Test
    void shouldUseNoOtherJdkWhenThatOfJavaHomeDoesNotFit() throws IOException, InterruptedException {
        final Path home = checkout("home");
        Files.writeString(java.resolve("release"), "JAVA_VERSION=\"11.0.1\"\n");
        final Outcome tooOld = run(home, "cluster");
        Files.delete(java.resolve("bin/javac"));
        final Outcome noJdk = run(home, "cluster");

        assertThat(List.of(tooOld.exitCode(), noJdk.exitCode())).containsOnly(2);
        assertThat(tooOld.output()).contains("JDK 11 in " + java + " is too old");
        assertThat(noJdk.output()).contains("no JDK in " + java, "javac");
    }

    @ParameterizedTest
    @CsvSource({
        "counters, core/simulator/src/test",
        "simulate, core/simulator/src/main",
        "explore, core/consensus/src/test",
        "scenario, core/consensus/src/test"
    })
    void shouldPrintHelpWithoutCompilingTheTests(final String script, final String sources)
            throws IOException, InterruptedException {
        final Path home = checkout("home");
        Files.delete(home.resolve("core/consensus/target/test-classpath.txt"));
        Files.delete(home.resolve("core/simulator/target/test-classpath.txt"));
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
    void shouldUseUtf8WhenAPartOfTheLocaleIsNotInstalled() throws IOException, InterruptedException {
        variables.putAll(Map.of("LANG", "C.UTF-8", "LC_TIME", "xx_XX.UTF-8"));
        program(java.resolve("bin/java"), "locale charmap 2>&1");

        assertThat(run(checkout("home"), "cluster").output()).isEqualTo("UTF-8\n");
    }

    @Test
    void shouldBuildAgainWhenTheJarIsDamaged() throws IOException, InterruptedException {
        final Path home = checkout("home");
        Files.write(home.resolve("core/target/balsa.jar"), new byte[4_096]);

        assertThat(run(home, "cluster").output()).contains("building core/target/balsa.jar", "\nbuilds");
    }

    @ParameterizedTest
    @CsvSource({
        "cluster, core/consensus, true",
        "cluster, core/log, true",
        "log, core/consensus, true",
        "bench, core/consensus, true",
        "simulate, core/consensus, true",
        "simulate, core, true",
        "explore, core/consensus, true",
        "cluster, bench/rig, false",
        "explore, core, false"
    })
    void shouldBuildAgainOnlyWhenAModuleThatItNeedsHasChanged(
            final String script, final String module, final boolean builds) throws IOException, InterruptedException {
        final Path home = checkout("home");
        final Path sources = Files.createDirectories(home.resolve(module).resolve("src/main"));
        Files.setLastModifiedTime(sources, FileTime.fromMillis(System.currentTimeMillis() + 60_000));

        final String output = run(home, script).output();

        assertThat(output.contains("\nbuilds")).as(output).isEqualTo(builds);
    }

    @Test
    void shouldNotBuildOnTheCopyOfADeletedResource() throws IOException, InterruptedException {
        final Path home = checkout("home");
        final Path copy = Files.createDirectories(home.resolve("core/target/classes/deleted"));
        final Path other = Files.createDirectories(home.resolve("core/consensus/target/classes"));
        final Path resources = Files.createDirectories(home.resolve("core/src/main/resources"));
        Files.setLastModifiedTime(resources, FileTime.fromMillis(System.currentTimeMillis() + 60_000));

        assertThat(run(home, "bench").output()).contains("\nbuilds");
        assertThat(copy).doesNotExist();
        assertThat(other).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster", "simulate"})
    void shouldNotReportAFailedBuildWhenItIsInterrupted(final String script) throws IOException, InterruptedException {
        final Path home = checkout("home");
        Files.delete(home.resolve("core/target/balsa.jar"));
        Files.delete(home.resolve("core/consensus/target/test-classpath.txt"));
        Files.delete(home.resolve("core/simulator/target/test-classpath.txt"));
        program(folder.resolve("maven/bin/mvn"), "[ \"$1\" = -version ] && echo Apache Maven 3.10.0 || exit 130");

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

    /** Creates a checkout with a class archive. Its scripts start no further attempt in the background. */
    private Path checkoutWithArchive() throws IOException, InterruptedException {
        program(java.resolve("bin/java"), """
                for word; do
                  case $word in *ClassList=* | *ArchiveFile=*) echo classes >"${word#*=}" ;; esac
                  printf '%s\\n' "$word"
                done""");
        final Path home = checkout("my work");
        variables.put("BALSA_CACHE", cache().toString());
        createArchive(home);
        return home;
    }

    private void createArchive(final Path home) throws IOException, InterruptedException {
        final Outcome outcome =
                run(home, "cache", home.resolve("core/target/balsa.jar").toString());
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        Files.createDirectory(cache().resolve("classes-attempt"));
    }

    private Path cache() throws IOException {
        return folder.toRealPath().resolve("my cache");
    }

    private List<Path> archives() throws IOException {
        try (Stream<Path> all = Files.list(cache())) {
            return all.filter(entry -> entry.getFileName().toString().startsWith("classes."))
                    .toList();
        }
    }

    /** Keeps the length and the time of the jar, as a reproducible build may do. */
    private static void changeJar(final Path home) throws IOException {
        final Path jar = home.resolve("core/target/balsa.jar");
        final FileTime time = Files.getLastModifiedTime(jar);
        final byte[] bytes = Files.readAllBytes(jar);
        bytes[bytes.length - 1]++;
        Files.setLastModifiedTime(Files.write(jar, bytes), time);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jar",
                "release",
                "build of Java",
                "shared folder",
                "shared parent",
                "link",
                "moved",
                "killed",
                "flag",
                "off"
            })
    void shouldRunSilentlyWithoutTheArchiveWhenItDoesNotFit(final String change)
            throws IOException, InterruptedException {
        final Path home = checkoutWithArchive();
        final Path entry = archives().get(0);
        assertThat(run(home, "node").output().lines())
                .contains("-XX:SharedArchiveFile=" + entry.resolve("classes.jsa"));

        switch (change) {
            case "jar" -> changeJar(home);
            case "release" -> Files.writeString(java.resolve("release"), "JAVA_VERSION=\"25.0.2\"\n");
            case "build of Java" -> Files.setLastModifiedTime(java.resolve("bin/java"), FileTime.fromMillis(0));
            case "shared folder" ->
                Files.setPosixFilePermissions(cache(), PosixFilePermissions.fromString("rwxrwx---"));
            case "shared parent" -> Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
            case "link" -> Files.createSymbolicLink(cache(), Files.move(cache(), folder.resolve("other")));
            case "moved" ->
                variables.put(
                        "BALSA_CACHE",
                        Files.move(cache(), folder.resolve("other")).toString());
            case "killed" -> Files.delete(entry.resolve("java"));
            case "flag" -> variables.put("JDK_JAVA_OPTIONS", "-XX:AOTCache=mine");
            default -> variables.put("BALSA_CACHE", change);
        }

        assertThat(run(home, "node").output())
                .startsWith("--add-opens")
                .endsWith("an argument\n")
                .doesNotContain(entry.getFileName().toString());
    }

    @Test
    void shouldGiveJavaThePathOfTheArchiveWithoutLinks() throws IOException, InterruptedException {
        final Path home = checkoutWithArchive();
        final Path link = Files.createSymbolicLink(folder.resolve("link"), folder);
        variables.put("BALSA_CACHE", link.resolve(cache().getFileName()).toString());

        assertThat(run(home, "node").output().lines())
                .contains("-Dbalsa.classes=" + archives().get(0));
    }

    @ParameterizedTest
    @CsvSource({
        "0::/, memory.max, 2147483647, true",
        "0::/, memory.max, 2147483648, false",
        "0::/, memory.max, max, false",
        "0::/system.slice/balsa@1.service, system.slice/balsa@1.service/memory.max, 1000, true",
        "0::/system.slice/balsa@1.service, system.slice/memory.max, 1000, true",
        "0::/system.slice/balsa@1.service, system.slice/other.service/memory.max, 1000, false",
        "4:memory:/docker/a, memory/memory.limit_in_bytes, 1000, true",
        "4:memory:/docker/a, memory/docker/a/memory.limit_in_bytes, 1000, true"
    })
    void shouldSeeTheMemoryLimitsOfItsControlGroups(
            final String group, final String file, final String limit, final boolean isLittle)
            throws IOException, InterruptedException {
        final Path home = checkout("home");
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), limit + "\n");
        Files.writeString(folder.resolve("own"), "1:cpu:/\n" + group + "\n");
        program(home.resolve("scripts/probe"), """
                bash -euc '. "${0%/*}/lib.sh"; has_little_memory "$1" <"$1/own"' "$0" "$1"
                """);

        assertThat(run(home, "probe", folder.toString())).isEqualTo(new Outcome(isLittle ? 0 : 1, ""));
    }

    @Test
    void shouldKeepOnlyTheNewestArchives() throws IOException, InterruptedException {
        final Path home = checkoutWithArchive();

        for (int build = 0; build < 4; build++) {
            changeJar(home);
            createArchive(home);
        }

        assertThat(archives()).hasSize(4);
        assertThat(run(home, "cluster").output()).contains("SharedArchiveFile");
    }

    @Test
    void shouldLeaveNothingWhenJavaCannotCreateAnArchive() throws IOException, InterruptedException {
        final Path home = checkout("home");
        variables.put("BALSA_CACHE", cache().toString());
        program(java.resolve("bin/java"), "echo unknown flag; exit 1");

        final Outcome outcome =
                run(home, "cache", home.resolve("core/target/balsa.jar").toString());

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.output()).contains("said=unknown flag");
        assertThat(cache()).isEmptyDirectory();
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
