package io.balsa.kv.tools.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.tools.ServerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class PlainArgumentsTest {
    @Test
    void shouldReadTheSameSettingsAsPicocli(@TempDir final Path folder) throws IOException {
        final Path file = Files.writeString(folder.resolve("node.properties"), "node.id=1\ntick.ms=5\n");
        final String[] arguments =
                "--config /etc/my-node.properties --set tick.ms=6 --set members=1=a-b:1:2,2=c:3:4 --set tick.ms=7"
                        .split(" ", -1);
        assertThat(PlainArguments.matches(arguments)).isTrue();
        arguments[1] = file.toString();

        assertThat(PlainArguments.settings(arguments))
                .containsEntry("tick.ms", "7")
                .isEqualTo(CommandLine.populateCommand(new ServerOptions(), arguments)
                        .properties());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--config",
                "--config ",
                "--config --help",
                "--config a --check",
                "--config a --config b",
                "--config a --node-id 1",
                "--config a --set b",
                "--config a --set b=\"c\"",
                "--config a --set --help=1",
                "--config b\u00fccher",
                "--set a=b"
            })
    void shouldLeaveOtherArgumentsToPicocli(final String line) {
        assertThat(PlainArguments.matches(line.split(" ", -1))).isFalse();
    }
}
