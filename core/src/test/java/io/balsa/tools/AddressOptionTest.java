package io.balsa.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.tools.cluster.ClusterProgram;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@Slow
class AddressOptionTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "status                 | v:1  | v:1",
                "status                 | ''   |",
                "status --at a:1        | v:1  | a:1",
                "status --dir d         | v:1  |",
                "--dir d get key        | v:1  |",
                "get key                | FILE | a:2,[::1]:4",
                "users enable           | v:1  | v:1",
                "users --at a:1 enable  | v:1 | a:1",
                "remove 1 --at FILE     | v:1  | a:2,[::1]:4",
            })
    void shouldPreferArgumentsToTheVariable(final String line, final String variable, final String expected)
            throws IOException {
        final String file = Files.writeString(folder.resolve("node"), "members=1=a:1:2, 2=[::1]:3:4")
                .toString();
        final CommandLine.ParseResult arguments = ClusterProgram.commandLine(System.out)
                .parseArgs(Stream.of(line.split(" ", -1))
                        .map(word -> word.replace("FILE", file))
                        .toArray(String[]::new));

        AddressOption.complete(arguments, variable.replace("FILE", file));

        assertThat(arguments.subcommand().commandSpec().findOption("--at").<String>getValue())
                .isEqualTo(expected);
    }
}
