package io.balsa.rig.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class NetworkNamespaceTest {
    @Test
    void shouldRunACommandInAnotherNetwork() throws IOException {
        assumeThatCode(NetworkNamespace::checkAvailable).doesNotThrowAnyException();
        final Path network = Path.of("/proc/self/ns/net");

        final Process process =
                new ProcessBuilder(NetworkNamespace.of(List.of("readlink", network.toString()))).start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8).strip())
                .startsWith("net:")
                .isNotEqualTo(Files.readSymbolicLink(network).toString());
    }
}
