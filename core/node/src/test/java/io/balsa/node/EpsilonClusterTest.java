package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.log.SyncPolicy;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Thorough;
import io.balsa.testing.Thoroughness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes and their client in a JVM that never collects garbage, so allocated memory is never released. With {@code -Dbalsa.long=true},
 * sends three times as many commands.
 */
@Thorough
class EpsilonClusterTest {
    private static final int COMMANDS =
            Boolean.getBoolean("balsa.long") ? 3_000_000 : Thoroughness.cases(100_000, 1_000_000);
    private static final int HEAP_MEGABYTES = 96;
    /** A small number of bytes per command. If each command left this much, the heap would be full after all commands. */
    private static final int WASTED_BYTES = (HEAP_MEGABYTES << 20) / COMMANDS + 1;

    private static final int OUTSTANDING = 256;
    private static final int SEGMENT_BYTES = 8 << 20;
    private static final int OUT_OF_MEMORY = 3;

    /** Prevents the compiler from removing the allocation. */
    static volatile Object wasted = new Object();

    @TempDir
    private Path directory;

    @Test
    void shouldCommitAllCommandsWithoutGarbageCollection() throws Exception {
        assertThat(run(0)).contains("committed=" + COMMANDS).endsWith("exit=0");
    }

    /** Proves that the heap is small enough for the test above. */
    @Test
    void shouldRunOutOfMemoryWhenEachCommandAllocates() throws Exception {
        assertThat(run(WASTED_BYTES)).doesNotContain("committed=").endsWith("exit=" + OUT_OF_MEMORY);
    }

    private String run(final int wastedBytes) throws IOException, InterruptedException {
        final List<String> flags = List.of(
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:+UseEpsilonGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-Xms" + HEAP_MEGABYTES + "m",
                "-Xmx" + HEAP_MEGABYTES + "m",
                // Memory for the rings and buffers of three nodes.
                "-XX:MaxDirectMemorySize=1g");
        final List<String> command = ChildJvm.command(
                flags,
                EpsilonClusterTest.class,
                directory.toString(),
                Integer.toString(wastedBytes),
                Integer.toString(COMMANDS));
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return said + "exit=" + process.waitFor();
    }

    /** Commits commands and allocates a number of bytes for each. */
    public static void main(final String[] arguments) throws Exception {
        final Path directory = Path.of(arguments[0]);
        final int wastedBytes = Integer.parseInt(arguments[1]);
        final int commands = Integer.parseInt(arguments[2]);
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.INVOKER,
                        config -> config.set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES)
                                .syncPolicy(SyncPolicy.NEVER));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            int ended = 0;
            while (ended < commands) {
                client.step(commands, OUTSTANDING);
                cluster.doWork();
                for (; wastedBytes > 0 && ended < client.endedCount(); ended++) {
                    wasted = new byte[wastedBytes];
                }
                ended = client.endedCount();
            }
            System.out.println("committed=" + (ended - client.failedCount()));
        }
    }
}
