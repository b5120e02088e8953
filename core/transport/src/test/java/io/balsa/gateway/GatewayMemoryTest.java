package io.balsa.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ForeignFrames;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Slow;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Idle clients are connected to a node whose JVM has little direct memory. */
@Slow
class GatewayMemoryTest {
    private static final int CLIENTS = 240;

    @Test
    void shouldUseNoMemoryForIdleClients() throws Exception {
        assertThat(run("idle")).contains("all are served").doesNotContain("no memory");
    }

    /** Each garbage collection stops the thread that replicates the log for half a second. */
    @Test
    void shouldNotCollectGarbageForEachClientWhenThereIsNoMemory() throws Exception {
        assertThat(run("exhausted")).contains("collections=0");
    }

    @Test
    void shouldKeepHalfOfTheMemoryForConnectionsWithoutABuffer() {
        final ConnectionBuffers memory = new ConnectionBuffers(1000, 4000);

        assertThat(memory.take()).isNotNull();
        assertThat(memory.takeMore()).isNotNull();
        assertThat(memory.takeMore()).isNull();
        assertThat(memory.take()).isNotNull();
    }

    private static String run(final String what) throws Exception {
        final List<String> command =
                ChildJvm.command(List.of("-XX:MaxDirectMemorySize=4m"), GatewayMemoryTest.class, what);
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }

    /** Runs the scenario named by the argument with little memory. */
    public static void main(final String[] arguments) {
        if (arguments[0].equals("idle")) {
            serveIdleClients();
        } else {
            exhaustMemory();
        }
    }

    /**
     * Allocates buffers until there is no memory left, tries again several times, and prints how often the garbage collector ran after the
     * first failure.
     */
    private static void exhaustMemory() {
        final ConnectionBuffers memory = new ConnectionBuffers(1 << 16, Long.MAX_VALUE);
        final List<ByteBuffer> taken = new ArrayList<>();
        ByteBuffer buffer = memory.take();
        while (buffer != null) {
            taken.add(buffer);
            buffer = memory.take();
        }
        final long before = collections();
        for (int i = 0; i < 5; i++) {
            if (memory.take() != null) {
                throw new AssertionError("there was memory: buffers=" + taken.size());
            }
        }
        System.out.println("buffers=" + taken.size() + ", collections=" + (collections() - before));
    }

    private static long directBuffers() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .mapToLong(BufferPoolMXBean::getCount)
                .sum();
    }

    private static long collections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }

    /**
     * Connects more clients than there is memory for, with two buffers each, and sends them a change of the leader. Then serves the first
     * client and the last one.
     */
    private static void serveIdleClients() {
        try (GatewayDriver gateway = new GatewayDriver()) {
            final List<RawClient> idle = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                final RawClient client = gateway.connect();
                client.send(ForeignFrames.hello(0));
                gateway.runUntil(() -> client.frameCount() == 1);
                idle.add(client);
            }
            final long buffersBefore = directBuffers();
            gateway.cluster().elect(0);
            gateway.runUntil(() -> idle.stream().allMatch(client -> client.frameCount() == 2));
            assertThat(directBuffers() - buffersBefore).isLessThanOrEqualTo(ConnectionBuffers.KEPT_SPARE);
            gateway.cluster().elect(1);
            gateway.runUntil(() -> idle.stream().allMatch(client -> client.frameCount() == 3));
            final RawClient first = gateway.openSession();
            final RawClient last = gateway.openSession();

            first.send(ForeignFrames.command(1, 1, "a"));
            last.send(ForeignFrames.command(2, 1, "b"));
            gateway.runUntil(() -> first.frameCount() == 3 && last.frameCount() == 3);
            System.out.println("all are served");
        }
    }
}
