package jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.FreePorts;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.typed.Codec;
import io.balsa.typed.TypedClient;
import io.balsa.typed.TypedEventHandler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class JobsTest implements TypedEventHandler<Jobs.Job> {
    /** Names of the jobs that were started. A job can be repeated if it fails or if another node becomes leader. */
    private final Set<String> done = ConcurrentHashMap.newKeySet();
    /** Names of the jobs whose events the client has received, and reports about lost events. */
    private final List<String> events = new CopyOnWriteArrayList<>();

    @Test
    void shouldCarryOutJobsWhenOneFailsAndTheLeaderStops(@TempDir final Path data) {
        final List<Integer> ports = FreePorts.find(21_000, 6);
        final Member[] members = IntStream.range(0, 3)
                .mapToObj(i -> new Member(i + 1, "127.0.0.1", ports.get(2 * i), ports.get(2 * i + 1)))
                .toArray(Member[]::new);
        final List<RaftNode> nodes =
                Stream.of(members).map(member -> start(member, data, members)).toList();
        final List<JobRunner> runners =
                nodes.stream().map(node -> new JobRunner(node, this::carryOut)).toList();
        final String addresses = Stream.of(members)
                .map(Member::clientAddress)
                .reduce((a, b) -> a + "," + b)
                .orElseThrow();
        final ClientConfig config =
                ClientConfig.builder().members(addresses).events(this).build();
        try (TypedClient<Jobs.Command, Jobs.State, List<Jobs.Job>> client =
                new TypedClient<>(BalsaClient.open(config), Jobs.CODECS)) {
            final List<Jobs.Job> unwanted =
                    client.command(new Jobs.Add("never", Duration.ofDays(1).toMillis()));
            assertEquals(unwanted, client.query(Jobs.State.WAITING));
            client.command(new Jobs.Remove(unwanted.get(0).id()));
            client.command(new Jobs.Add("broken", 0));
            client.command(new Jobs.Add("first", 100));
            client.command(new Jobs.Add("second", 700));

            await("first");
            leaderOf(nodes).close();
            await("second");
            await("broken");

            assertEquals(Set.of("broken", "first", "second"), done);
            assertEquals(
                    List.of("broken", "first", "never", "second"),
                    events.stream().sorted().toList());
        } finally {
            runners.forEach(JobRunner::close);
            nodes.forEach(RaftNode::close);
        }
    }

    @Test
    void shouldAnswerAQueryWhenManyJobsWait(@TempDir final Path data) {
        final List<Integer> ports = FreePorts.find(22_000, 2);
        final Member member = new Member(1, "127.0.0.1", ports.get(0), ports.get(1));
        try (RaftNode node = start(member, data, member);
                TypedClient<Jobs.Command, Jobs.State, List<Jobs.Job>> client =
                        new TypedClient<>(BalsaClient.of(node), Jobs.CODECS)) {
            // JSON needs six bytes for this character.
            final Jobs.Add longest =
                    new Jobs.Add("\0".repeat(100), Duration.ofDays(1).toMillis());
            Stream.generate(() -> client.commandAsync(longest))
                    .limit(120)
                    .toList()
                    .forEach(Spin::join);

            assertEquals(50, client.query(Jobs.State.WAITING).size());
            assertThrows(ClientException.class, () -> client.command(new Jobs.Add("x".repeat(101), 0)));
            assertThrows(ClientException.class, () -> client.command(new Jobs.Add("x", Long.MAX_VALUE)));
        }
    }

    @Override
    public Codec<Jobs.Job> eventCodec() {
        return Jobs.EVENT;
    }

    @Override
    public void onEvent(final long number, final Jobs.Job job) {
        events.add(job.name());
    }

    @Override
    public void onEventsMissed(final long firstNumber, final long lastNumber) {
        events.add("missed");
    }

    @Override
    public void onSessionLost() {
        events.add("session lost");
    }

    private void carryOut(final Jobs.Job job) {
        if (done.add(job.name()) && job.name().equals("broken")) {
            throw new IllegalStateException("fails the first time");
        }
    }

    private void await(final String job) {
        Spin.until(() -> events.contains(job));
    }

    private static RaftNode leaderOf(final List<RaftNode> nodes) {
        final AtomicInteger leaderId = new AtomicInteger();
        Spin.until(() -> leaderId.updateAndGet(old -> nodes.get(0).status().leaderId()) != 0);
        return nodes.get(leaderId.get() - 1);
    }

    private static RaftNode start(final Member member, final Path data, final Member... members) {
        final NodeConfig config = NodeConfig.builder()
                .clusterId(7)
                .nodeId(member.nodeId())
                .members(members)
                .dataDirectory(data.resolve("node-" + member.nodeId()))
                .build();
        return RaftNode.launch(config, new Jobs());
    }
}
