package io.balsa.bench.cluster;

import io.balsa.client.ClientConfig;
import io.balsa.compare.platform.ScratchFolder;
import io.balsa.disk.FileDisk;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.node.StageFile;
import io.balsa.rig.Ports;
import io.balsa.tools.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.agrona.CloseHelper;

/**
 * Three nodes in this JVM, with their data in a temporary directory. They use the loopback network, as separate processes would. But they
 * share the heap, the compiled code and the garbage collector with the load generator. Such a cluster is useful with a debugger or a
 * profiler. The results of such a cluster cannot be compared with those of separate processes.
 */
public final class InProcessCluster implements BenchCluster {
    private static final int SIZE = 3;
    private static final String HOST = "127.0.0.1";
    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

    private final ScratchFolder folder;
    private final NodeProfile profile;
    private final long clusterId;
    private final List<Member> members;
    private final EventLogFile log;
    private final List<RaftNode> nodes = new ArrayList<>();
    private boolean closed;

    private InProcessCluster(
            final ScratchFolder folder,
            final NodeProfile profile,
            final long clusterId,
            final List<Member> members,
            final EventLogFile log) {
        this.folder = folder;
        this.profile = profile;
        this.clusterId = clusterId;
        this.members = members;
        this.log = log;
    }

    /**
     * Prepares a cluster; {@link #start} starts it.
     *
     * @param place parent of the temporary data directory; it must be on the disk that you want to measure
     * @param logs directory for the nodes' log file
     * @param profile settings for the nodes; its JVM flags are ignored
     * @throws IOException if the directory or the file cannot be created
     */
    public static InProcessCluster create(final Path place, final Path logs, final NodeProfile profile)
            throws IOException {
        final List<Member> members = new ArrayList<>();
        for (int i = 0; i < SIZE; i++) {
            members.add(new Member(i + 1, HOST, Ports.free(), Ports.free()));
        }
        return new InProcessCluster(
                ScratchFolder.create(place),
                profile,
                ProcessHandle.current().pid(),
                members,
                new EventLogFile(logs.resolve("nodes.log")));
    }

    @Override
    public void start() {
        for (final Member member : members) {
            launch(member);
        }
        try (ClusterWatch watch = watch()) {
            watch.awaitLeader(START_TIMEOUT);
        }
    }

    /** Holds the same lock as {@link #close}, so that {@code close} never misses a node that is starting. */
    private synchronized void launch(final Member member) {
        if (closed) {
            throw new ClusterException("interrupted");
        }
        final NodeConfig config = NodeProfile.defaults()
                .properties(profile.nodeProperties())
                .clusterId(clusterId)
                .nodeId(member.nodeId())
                .members(members.toArray(new Member[0]))
                .dataDirectory(directoryOf(member.nodeId()))
                .build();
        nodes.add(RaftNode.launch(config, new KvStateMachine()));
    }

    @Override
    public ClientConfig.Builder clientConfig() {
        return ClientConfig.builder().members(String.join(",", addresses())).clusterId(clusterId);
    }

    @Override
    public ClusterWatch watch() {
        return new ClusterWatch(addresses(), clusterId, true);
    }

    @Override
    public Optional<StageFile> stageTimes(final int nodeId) {
        final Path file = directoryOf(nodeId).resolve(StageFile.NAME);
        return Files.exists(file) ? Optional.of(StageFile.read(new FileDisk(), file)) : Optional.empty();
    }

    private Path directoryOf(final int nodeId) {
        return folder.path().resolve("node-" + nodeId);
    }

    /** Returns the addresses of the client ports. */
    List<String> addresses() {
        return members.stream().map(Member::clientAddress).toList();
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        CloseHelper.quietCloseAll(nodes);
        log.close();
        try {
            folder.close();
        } catch (final IOException e) {
            throw new ClusterException("cannot delete the nodes' data: folder=" + folder.path() + ", cause=" + e, e);
        }
    }
}
