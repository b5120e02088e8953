package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.GroupClient;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a host with default settings in a process with a small heap. Its groups are stuck, and their clients send long commands. */
class FloodedHostTest {
    private static final int GROUPS = 24;
    private static final String SHED = "shed";

    @Test
    @Thorough
    void shouldShedRequestsBeforeTheyFillTheHeap(@TempDir final Path root) throws IOException {
        final Process child = new ProcessBuilder(ChildJvm.command(
                        List.of("-Xmx64m", "-XX:MaxDirectMemorySize=256m", "-XX:+ExitOnOutOfMemoryError"),
                        FloodedHostTest.class,
                        root.toString()))
                .redirectError(root.resolve("errors").toFile())
                .start();
        try (BufferedReader output = child.inputReader(StandardCharsets.UTF_8);
                GroupClient client = GroupClient.open(output.readLine())) {
            for (int groupId = 0; groupId < GROUPS; groupId++) {
                final CompletableFuture<byte[]> unused = client.group(groupId).commandAsync(CountingMachine.ADD);
            }
            assertThat(output.readLine()).isEqualTo("stuck");
            for (int groupId = 0; groupId < GROUPS; groupId++) {
                new GroupLoad(60_000).offer(client.group(groupId), 60);
            }

            assertThat(output.readLine()).isEqualTo(SHED);
        } finally {
            Spin.join(child.destroyForcibly().onExit());
        }
    }

    public static void main(final String[] arguments) throws IOException, InterruptedException {
        final CountDownLatch stuck = new CountDownLatch(GROUPS);
        final TestHosts hosts = new TestHosts(
                Path.of(arguments[0]),
                1,
                (hostId, groupId) -> {
                    final CountingMachine machine = new CountingMachine();
                    machine.beforeApply = () -> {
                        stuck.countDown();
                        new CompletableFuture<Void>().join();
                    };
                    return machine;
                },
                config -> config.set(NodeSetting.APPLY_THREAD, 1).set(NodeSetting.HOST_APPLY_THREADS, GROUPS));
        hosts.create(IntStream.range(0, GROUPS), 1);
        System.out.println(hosts.clientAddresses());
        stuck.await();
        System.out.println("stuck");
        Spin.poll(() -> hosts.metric(1, "balsa_channels_shed_total") >= GROUPS / 2);
        System.out.println(SHED);
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }
}
