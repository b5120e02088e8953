package io.balsa.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.ProfileException;
import io.balsa.client.ClientConfig;
import io.balsa.client.FreePorts;
import io.balsa.kv.KvStateMachine;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkloadPortTest {
    private static final int OPERATIONS = 400;

    @TempDir
    private Path directory;

    private final List<String> failures = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({
        "ycsb-g, no such class",
        "java.lang.String, it must implement",
        "io.balsa.bench.workload.TypedWorkload, not abstract",
        "io.balsa.bench.load.Tally$Twice, its own name",
        "io.balsa.bench.load.Tally$Weightless, must be 1 or more"
    })
    void shouldExplainAWrongClass(final String name, final String advice) {
        assertThatThrownBy(() -> Workloads.of(BenchSettings.of(Map.of("workload", name))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(name, advice);
    }

    /** The large values fill a client's buffer, and a scan needs several responses. */
    @ParameterizedTest
    @ValueSource(strings = {"puts", "ycsb-a", "ycsb-d", "ycsb-e", "ycsb-f"})
    @Thorough
    void shouldAnswerEachOperationOnTheStoreOnce(final String name) throws ProfileException {
        run(
                new KvStateMachine(),
                Map.of("workload", name, "keys", "200", "workload.clients", "65", "workload.value.bytes", "8,30000"));

        assertThat(failures).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"Load,", "Wrong, zero: the result fails", "Rejected, take: the service rejected the request: negative"})
    @Thorough
    void shouldCheckTheAnswersOfATypedService(final String name, final @Nullable String failure)
            throws ProfileException {
        run(new Tally(), Map.of("workload", Tally.class.getName() + "$" + name));

        if (failure == null) {
            assertThat(failures).isEmpty();
        } else {
            assertThat(failures).isNotEmpty().allMatch(text -> text.startsWith(failure));
        }
    }

    private void run(final StateMachine machine, final Map<String, String> settings) throws ProfileException {
        final List<Integer> ports = FreePorts.find(23_400, 2);
        final NodeConfig config = NodeConfig.builder()
                .clusterId(7)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", ports.get(0), ports.get(1)))
                .dataDirectory(directory)
                .build();
        try (RaftNode node = RaftNode.launch(config, machine);
                WorkloadPort port = WorkloadPort.open(
                        ClientConfig.builder().members(node.config().self().clientAddress()),
                        BenchSettings.of(settings))) {
            port.awaitConnected(Spin.LIMIT);
            port.prepare(() -> {});
            assertThat(port.offer(OPERATIONS))
                    .as("an operation that an earlier load leaves behind")
                    .isTrue();
            port.begin();
            final List<Long> tags = new ArrayList<>();
            final Set<String> kinds = new HashSet<>();
            for (long sent = 0; tags.size() < OPERATIONS; ) {
                while (sent < Math.min(OPERATIONS, tags.size() + 100) && port.offer(sent)) {
                    sent++;
                }
                port.poll(
                        (tag, failure) -> {
                            tags.add(tag);
                            kinds.add(port.kinds().get(port.answeredKind()));
                            Optional.ofNullable(failure).ifPresent(failures::add);
                        },
                        1_000_000);
            }
            assertThat(tags).doesNotHaveDuplicates().allMatch(tag -> tag < OPERATIONS);
            assertThat(port.rejected())
                    .isBetween(machine instanceof Tally ? 1L : 0L, machine instanceof Tally ? OPERATIONS / 4L : 0L);
            assertThat(kinds).hasSameElementsAs(port.kinds());
        }
    }
}
