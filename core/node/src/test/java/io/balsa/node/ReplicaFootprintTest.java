package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.balsa.client.GroupClient;
import io.balsa.node.lifecycle.IdClaims;
import io.balsa.statemachine.StateMemory;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the live objects and the direct memory of three hosts, before and after they get many groups. */
class ReplicaFootprintTest {
    private static final int GROUPS = 400;
    private static final int GROUPS_AT_A_TIME = 10;
    private static final int HOSTS = 3;
    private static final long MOST_IDLE_BYTES = 11 << 10;
    private static final long MOST_USED_BYTES = 12 << 10;

    /** Uses a JVM of its own, in which no earlier test can release or take memory. */
    @Test
    @Thorough
    void shouldKeepIdleAndUsedReplicasSmall(@TempDir final Path root) throws IOException, InterruptedException {
        final Process child = new ProcessBuilder(ChildJvm.command(
                        List.of("-XX:+UseSerialGC", "-XX:MarkSweepDeadRatio=0"),
                        ReplicaFootprintTest.class,
                        root.toString()))
                .redirectErrorStream(true)
                .start();
        child.getInputStream().transferTo(System.out);

        assertThat(child.waitFor()).isZero();
    }

    public static void main(final String[] args) {
        final Path root = Path.of(args[0]);
        try (TestHosts hosts =
                new TestHosts(root, HOSTS, (hostId, groupId) -> new StatelessMachine(), config -> config)) {
            // The first groups fill the pools of the hosts.
            create(hosts, 0);
            use(hosts, 0);
            final Map<String, Long> before = bytesByClass();

            create(hosts, GROUPS);
            final Map<String, Long> idle = bytesByClass();
            use(hosts, GROUPS);
            final Map<String, Long> used = bytesByClass();

            assertAll(
                    () -> assertGrowth(before, idle, MOST_IDLE_BYTES),
                    () -> assertGrowth(before, used, MOST_USED_BYTES));
        }
    }

    private static void create(final TestHosts hosts, final int firstId) {
        hosts.create(IntStream.range(firstId, firstId + GROUPS), 1, 2, 3);
        IntStream.range(firstId, firstId + GROUPS).forEach(hosts::leader);
        // The hosts drop the claims of the new ids within a second.
        Spin.poll(() -> !bytesByClass().containsKey(IdClaims.class.getName() + "$Claim"));
    }

    /**
     * The buffers of a host grow with the requests that wait at a time, and so with the load of the machine. Therefore only a few groups are
     * used at a time, and the connections are gone when this returns.
     */
    private static void use(final TestHosts hosts, final int firstId) {
        try (GroupClient client = GroupClient.open(hosts.clientAddresses())) {
            for (int id = firstId; id < firstId + GROUPS; id += GROUPS_AT_A_TIME) {
                IntStream.range(id, id + GROUPS_AT_A_TIME)
                        .mapToObj(client::group)
                        .map(group ->
                                group.commandAsync(new byte[256]).thenCompose(done -> group.queryAsync(new byte[8])))
                        .toList()
                        .forEach(Spin::join);
            }
        }
        Spin.poll(() ->
                IntStream.rangeClosed(1, HOSTS).allMatch(id -> hosts.metric(id, "balsa_client_connections") == 0));
    }

    private static void assertGrowth(
            final Map<String, Long> before, final Map<String, Long> after, final long mostBytes) {
        final Map<String, Long> growth = new HashMap<>(after);
        growth.replaceAll((name, bytes) -> (bytes - before.getOrDefault(name, 0L)) / (HOSTS * GROUPS));
        growth.values().removeIf(bytes -> bytes == 0);
        final long sum = growth.values().stream().mapToLong(Long::longValue).sum();
        System.out.println("bytes per replica: " + sum + " "
                + growth.entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .toList());
        assertThat(sum).as("bytes per replica; the output lists the classes").isBetween(1024L, mostBytes);
    }

    private static Object histogram() {
        try {
            return ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "gcClassHistogram",
                            new Object[] {null},
                            new String[] {String[].class.getName()});
        } catch (final JMException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Map<String, Long> bytesByClass() {
        final Map<String, Long> bytes = new HashMap<>();
        Pattern.compile("\\d+: +\\d+ +(\\d+) +(\\S+)")
                .matcher(histogram().toString())
                .results()
                .forEach(row -> bytes.merge(
                        row.group(2).replaceAll(".*Lambda.*", "lambdas"), Long.parseLong(row.group(1)), Long::sum));
        bytes.put("direct memory", StateMemory.limitBytes() - StateMemory.freeBytes());
        return bytes;
    }
}
