package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.GroupClient;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of an ended group leave all files of real hosts. */
@Slow
class EndedGroupFilesTest {
    private static final String SECRET = "private-text-of-seven";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLeaveNoCommandOnAQuietHostOrAfterItsNextStart(final boolean isKilled, @TempDir final Path directory) {
        try (TestHosts hosts = new TestHosts(directory, 3, (_, _) -> new CountingMachine(), config -> config)) {
            hosts.create(IntStream.of(7, 8), 1, 2, 3);
            try (GroupClient client = GroupClient.open(hosts.clientAddresses())) {
                Spin.join(client.group(7).commandAsync(SECRET.getBytes(StandardCharsets.US_ASCII)));
            }
            assertThat(filesWithSecret(directory)).isNotEmpty();

            IntStream.rangeClosed(1, 3).forEach(id -> Spin.join(hosts.host(id).end(7)));
            if (isKilled) {
                IntStream.rangeClosed(1, 3).forEach(hosts::kill);
                IntStream.rangeClosed(1, 3).forEach(hosts::start);
            } else {
                Spin.until(() -> IntStream.rangeClosed(1, 3)
                        .noneMatch(
                                id -> Files.exists(directory.resolve("host-" + id + "/loops/0/log/0000000001.log"))));
            }

            assertThat(filesWithSecret(directory)).isEmpty();
            hosts.leader(8);
        }
    }

    private static List<Path> filesWithSecret(final Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(EndedGroupFilesTest::hasSecret).toList();
        } catch (final IOException | UncheckedIOException e) {
            // A host has replaced a small file meanwhile.
            return filesWithSecret(directory);
        }
    }

    private static boolean hasSecret(final Path file) {
        try {
            return Files.isRegularFile(file)
                    && Files.readString(file, StandardCharsets.ISO_8859_1).contains(SECRET);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
