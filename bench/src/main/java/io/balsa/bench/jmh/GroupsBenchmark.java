package io.balsa.bench.jmh;

import io.balsa.bench.log.TemporaryFolder;
import io.balsa.client.BalsaClient;
import io.balsa.client.GroupClient;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Sends a command to each of many groups on three hosts, and waits for all answers. The groups share their log and their connections. The
 * files are in memory, so the score is the work of the hosts and of the client.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class GroupsBenchmark {
    private static final int GROUPS = 32;
    private static final int PAYLOAD_BYTES = 256;

    private final byte[] payload = new byte[PAYLOAD_BYTES];
    private final List<RaftHost> hosts = new ArrayList<>();

    private TemporaryFolder folder;
    private GroupClient client;
    private List<BalsaClient> groups;

    /** Starts the hosts, and waits until each group has a leader. */
    @Setup
    public void start() throws IOException {
        folder = TemporaryFolder.inMemory("balsa-bench-groups-");
        final Member[] members = ThreadedCluster.members(3);
        final List<CompletableFuture<?>> created = new ArrayList<>();
        for (final NodeConfig config : ThreadedCluster.configs(folder, members, PAYLOAD_BYTES)) {
            final RaftHost host = RaftHost.launch(config, group -> new FixedAnswer());
            hosts.add(host);
            IntStream.range(0, GROUPS).forEach(group -> created.add(host.create(group, 1, 2, 3)));
        }
        created.forEach(CompletableFuture::join);
        client = GroupClient.open(ThreadedCluster.patientClient()
                .members(members[0].clientAddress())
                .build());
        groups = IntStream.range(0, GROUPS).mapToObj(client::group).toList();
        command();
    }

    /** Stops the hosts and deletes their files. */
    @TearDown
    public void close() throws IOException {
        client.close();
        CloseHelper.closeAll(hosts);
        folder.close();
    }

    /** Runs one round. The score is the time per command. */
    @Benchmark
    @OperationsPerInvocation(GROUPS)
    public void command() {
        groups.stream().map(group -> group.commandAsync(payload)).toList().forEach(CompletableFuture::join);
    }
}
