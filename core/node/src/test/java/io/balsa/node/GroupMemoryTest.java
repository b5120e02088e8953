package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.ChildJvm;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a host in a process with a small heap. */
class GroupMemoryTest {
    private static final int BATCH = 500;

    @Test
    @Thorough
    void shouldOutliveManyRemovalsAndRefuseGroupsBeforeTheHeapIsFull(@TempDir final Path root) throws IOException {
        final Process child = new ProcessBuilder(ChildJvm.command(
                        List.of("-Xmx64m", "-XX:+ExitOnOutOfMemoryError"), GroupMemoryTest.class, root.toString()))
                .redirectErrorStream(true)
                .start();

        final String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(Spin.join(child.onExit()).exitValue()).as(output).isZero();
    }

    public static void main(final String[] arguments) {
        final int removedCount = 40 * BATCH;
        try (TestHosts hosts =
                new TestHosts(Path.of(arguments[0]), 1, (hostId, groupId) -> new CountingMachine(), config -> config)) {
            for (int first = 0; first < removedCount; first += BATCH) {
                hosts.create(IntStream.range(first, first + BATCH), 1);
                IntStream.range(first, first + BATCH)
                        .mapToObj(hosts.host(1)::remove)
                        .toList()
                        .forEach(Spin::join);
            }
            hosts.stop(1);
            final RaftHost host = hosts.start(1);

            assertThatThrownBy(() -> Spin.join(host.create(0, 1))).hasMessageContaining("was removed");
            assertThatThrownBy(() -> hosts.create(IntStream.range(removedCount, removedCount + 100 * BATCH), 1))
                    .hasMessageContaining("raise -Xmx");
            assertThat(host.groups()).hasSizeGreaterThan(2000);
            assertThat(CountingMachine.countOf(host.group(removedCount).submit(CountingMachine.ADD)))
                    .isOne();
        }
    }
}
