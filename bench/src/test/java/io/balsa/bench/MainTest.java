package io.balsa.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Tests the error messages for an invalid command line or directory. */
class MainTest {
    private final StringWriter said = new StringWriter();

    private int run(final String... arguments) {
        return Main.run(Main.commandLine().setErr(new PrintWriter(said)), arguments);
    }

    @Test
    void shouldRequireOnlySettingsWithoutDefaultWhenAllAreMissing() {
        assertThat(run("compare")).isEqualTo(Main.EXIT_USAGE);
        assertThat(run("bisect")).isEqualTo(Main.EXIT_USAGE);

        assertThat(said.toString())
                .contains("Missing required parameter: 'OLD';", "Missing required parameter: 'GOOD';")
                .doesNotContain("'B'", "'BAD'");
    }

    @Test
    void shouldLeadWithEightCommandsAndListTheOthersApart() {
        final CommandLine command = Main.commandLine();
        final String list = command.getUsageMessage().split("Commands:\\R", -1)[1];

        assertThat(list.lines().takeWhile(line -> !line.isEmpty())).hasSize(8);
        assertThat(command.getSubcommands().values())
                .allMatch(one -> list.contains("  " + one.getCommandName() + "  "));
    }

    @Slow
    @ParameterizedTest
    @CsvSource({
        "'', run",
        "save=a;baseline=, run --save=a",
        "base=main;minutes=2, compare --base=main --minutes=2",
        "baseline=a;benchmarks=x\"|y, compare --benchmarks=x\"|y --baseline=a",
        "base=a;versus.newJdk=b;versus.iterationMs=5, compare --base=a --iteration-ms=5 --new-jdk=b",
        "base=v1;versus.newBenchmarks=true, compare --base=v1 --new-benchmarks=true"
    })
    void shouldTurnMavensPropertiesIntoOptions(final String given, final String expected) throws IOException {
        final Properties properties = new Properties();
        properties.load(new StringReader(given.replace(';', '\n')));

        final List<String> words = MavenRun.words(List.of(), properties);

        assertThat(Main.commandLine().parseArgs(words.toArray(String[]::new)).originalArgs())
                .containsExactly(expected.split(" ", -1));
    }

    @Slow
    @ParameterizedTest
    @CsvSource({
        "run, --cores, 0",
        "peers, --cores, 100000",
        "doctor, --quota, 0",
        "tune, --quota, NaN",
        "aa, --quota, 1e6"
    })
    void shouldRefuseProcessorsOutOfRange(final String verb, final String option, final String value) {
        assertThat(run(verb, option, value)).isEqualTo(Main.EXIT_USAGE);
        assertThat(said.toString()).contains(option + ": found=", "expected=");
        assertThat(Main.commandLine().setOut(new PrintWriter(said)).execute(verb, option, value, "--help"))
                .isZero();
    }

    @Test
    void shouldSayWhichVersionItIs() {
        final CommandLine command = Main.commandLine().setOut(new PrintWriter(said));

        assertThat(Main.run(command, "--version")).isZero();
        assertThat(Main.run(command, "compare", "--version")).isZero();

        assertThat(said.toString().lines()).hasSize(2).allMatch(line -> line.startsWith("bench "));
    }

    /** A single percent sign would start a placeholder, and the help would begin with a warning. */
    @Test
    void shouldHaveHelpTextsThatCanBeFormatted() {
        for (final CommandLine command : Main.commandLine().getSubcommands().values()) {
            final CommandSpec spec = command.getCommandSpec();
            final Stream<String> options = spec.args().stream().flatMap(option -> Stream.of(option.description()));
            assertThat(Stream.concat(Stream.of(spec.usageMessage().description()), options))
                    .as(spec.name())
                    .allSatisfy(text -> assertThat(text.formatted()).isNotEmpty());
        }
    }

    /** After an inconclusive comparison, the output recommends these options. */
    @ParameterizedTest
    @ValueSource(strings = {"compare", "gate", "run"})
    void shouldTakeTheOptionsThatAnUncertainComparisonAdvises(final String command) {
        assertThat(Main.commandLine().getSubcommands().get(command))
                .satisfies(
                        found -> assertThat(found.getCommandSpec().optionsMap()).containsKeys("--resume", "--minutes"));
    }

    @Test
    void shouldNotEndWellWhenItsOutputIsLost() throws IOException {
        final PrintStream usual = System.out;
        final OutputStream full = OutputStream.nullOutputStream();
        full.close();
        System.setOut(new PrintStream(full, true, UTF_8));
        try {
            assertThat(run("--help")).isEqualTo(Main.EXIT_INVALID);
        } finally {
            System.setOut(usual);
        }

        assertThat(said.toString()).startsWith("bench: the output cannot be written");
    }

    /** For example if the checkout belongs to another user. */
    @Test
    void shouldExplainAMissingPermission() {
        assertThat(Main.reason(new AccessDeniedException("target/arms")))
                .isEqualTo("no permission: file=target/arms; make it accessible to this user,"
                        + " or work in a checkout or folder of your own");
    }

    @Test
    void shouldSayWhyWhenADirectoryCannotBeMade(@TempDir final Path place) throws IOException {
        final Path file = Files.createFile(place.resolve("file"));

        assertThat(run("limit", "--data-dir", file.toString())).isEqualTo(Main.EXIT_INVALID);

        assertThat(said.toString()).startsWith("bench limit: ").contains("FileAlreadyExistsException: " + file);
    }
}
