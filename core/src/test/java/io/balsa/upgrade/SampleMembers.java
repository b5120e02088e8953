package io.balsa.upgrade;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.tools.data.StoreBackup;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftHost;
import io.balsa.node.RaftNode;
import io.balsa.rig.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/** Nodes or hosts of the store on free ports, for the data of a sample. */
final class SampleMembers implements AutoCloseable {
    static final int RESTORED_CLUSTER_ID = 8;

    private final List<Member> members;
    private final List<AutoCloseable> started = new ArrayList<>();

    SampleMembers(final int count) {
        members = IntStream.rangeClosed(1, count)
                .mapToObj(id -> new Member(id, "127.0.0.1", Ports.free(), Ports.free()))
                .toList();
    }

    /** Runs {@code backup restore}, and keeps the revisions that the sample lists. */
    static void restore(final Path backup, final Path to, final String... options) {
        final Stream<String> words = Stream.of(
                "restore", backup.toString(), "--to=" + to, "--cluster-id=" + RESTORED_CLUSTER_ID, "--keep-revisions");
        assertThat(StoreBackup.commandLine(System.out)
                        .execute(Stream.concat(words, Stream.of(options)).toArray(String[]::new)))
                .isZero();
    }

    /** Gives settings the addresses of these members, and a directory. */
    NodeConfig.Builder place(final NodeConfig.Builder settings, final Path directory) {
        return settings.members(members.toArray(Member[]::new))
                .dataDirectory(directory)
                .set(NodeSetting.ELECTION_TICKS, 60);
    }

    NodeConfig.Builder config(final long clusterId, final int id, final Path directory) {
        return place(NodeConfig.builder(), directory)
                .clusterId(clusterId)
                .nodeId(id)
                .adminUsers("*")
                .set(NodeSetting.SEGMENT_BYTES, 256 << 10);
    }

    RaftNode node(final NodeConfig.Builder config) {
        final RaftNode node = RaftNode.launch(config.build(), new KvStateMachine());
        started.add(node);
        return node;
    }

    RaftHost host(final NodeConfig.Builder config) {
        final RaftHost host = RaftHost.launch(config.build(), group -> new KvStateMachine());
        started.add(host);
        return host;
    }

    /** Returns the settings of a client that knows the first two members. */
    ClientConfig.Builder client() {
        return ClientConfig.builder()
                .members(members.stream().limit(2).map(Member::clientAddress).collect(joining(",")))
                .requestTimeout(Duration.ofMinutes(1));
    }

    /** Stops all that run. They can be started again. */
    @Override
    public void close() {
        CloseHelper.closeAll(started);
        started.clear();
    }
}
