package io.balsa.peers.jraft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import io.balsa.bench.peers.system.PeerSetup;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** A node of SOFAJRaft. This is the main class of its process. */
final class JraftNode {
    private static final int GROUP_RING_SLOTS = 2048;
    private static final long GROUP_WRITE_BUFFER_BYTES = 8 << 20;
    private static final int STARTING_THREADS = 16;
    private static final int THREADS_PER_CORE = 4;

    private JraftNode() {}

    public static void main(final String[] arguments) throws InterruptedException {
        run(
                arguments,
                Stream.generate(CountingMachine::new)
                        .limit(PeerSetup.parse(arguments).groupCount())
                        .toArray(JraftMachine[]::new));
    }

    /** Runs one group for each state machine, all on one port. */
    static void run(final String[] arguments, final JraftMachine... machines) throws InterruptedException {
        final int self = Integer.parseInt(arguments[0]);
        final PeerSetup setup = PeerSetup.parse(arguments);
        System.setProperty("bolt.tcp.server.idle.interval", Long.toString(PeerSetup.LONGEST_REST.toMillis()));
        final PeerId member = JraftSystem.member(setup, self);
        final RpcServer server = RaftRpcServerFactory.createRaftRpcServer(JraftSystem.listener(setup, self));
        if (machines.length > 1) {
            shareQueuedPool(machines.length);
            shrinkWriteBuffers();
        }
        final List<Node> nodes = start(IntStream.range(0, machines.length)
                .mapToObj(group -> new RaftGroupService(
                        JraftSystem.group(group), member, options(setup, self, group, machines[group]), server, true))
                .toList());
        server.registerProcessor(new Processor(nodes, List.of(machines)));
        server.init(null);
        if (!setup.killsNodes()) {
            nodes.forEach(JraftNode::keepFirstLeader);
        }
        Thread.currentThread().join();
    }

    /** Starts several groups at a time, because each waits for many syncs while it opens its RocksDB. */
    private static List<Node> start(final List<RaftGroupService> groups) {
        final ExecutorService threads = Executors.newFixedThreadPool(STARTING_THREADS);
        final List<CompletableFuture<Node>> nodes = groups.stream()
                .map(group -> CompletableFuture.supplyAsync(() -> group.start(false), threads))
                .toList();
        threads.shutdown();
        return nodes.stream().map(CompletableFuture::join).toList();
    }

    /** RocksDB reserves disk space for whole write buffers. With the default size, 100 groups on three nodes take 43 GB. */
    private static void shrinkWriteBuffers() {
        StorageOptionsFactory.registerRocksDBColumnFamilyOptions(
                RocksDBLogStorage.class,
                StorageOptionsFactory.getDefaultRocksDBColumnFamilyOptions()
                        .setWriteBufferSize(GROUP_WRITE_BUFFER_BYTES));
    }

    /**
     * Replaces the default pool, which has no queue. When that pool is busy, it rejects the task that wakes the replication of a group.
     * JRaft does not repeat the task, so the group would never commit again.
     */
    private static void shareQueuedPool(final int groups) {
        final int threads = THREADS_PER_CORE * Runtime.getRuntime().availableProcessors();
        final ThreadPoolExecutor pool =
                new ThreadPoolExecutor(threads, threads, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
        for (int group = 0; group < groups; group++) {
            ThreadPoolsFactory.registerThreadPool(JraftSystem.group(group), pool);
        }
    }

    /** Prevents an election after each rest. The first election needs the short timeout. The heartbeats keep their interval. */
    private static void keepFirstLeader(final Node node) {
        while (!node.isLeader() && node.getLastCommittedIndex() == 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        // JRaft multiplies this int by 90 for the lease, so it must stay below 6.6 hours.
        final int timeoutMs = (int) PeerSetup.LONGEST_REST.toMillis();
        final RaftOptions raft = node.getRaftOptions();
        raft.setElectionHeartbeatFactor(
                timeoutMs / node.getOptions().getElectionTimeoutMs() * raft.getElectionHeartbeatFactor());
        node.resetElectionTimeoutMs(timeoutMs);
    }

    private static NodeOptions options(
            final PeerSetup setup, final int self, final int group, final JraftMachine machine) {
        final Path data = setup.data(self).resolve(JraftSystem.group(group));
        IoUtil.ensureDirectoryExists(data.toFile(), "folder of a group");
        final RaftOptions raft = new RaftOptions();
        raft.setSync(setup.durable());
        final NodeOptions options = new NodeOptions();
        options.setFsm(machine);
        options.setLogUri(data.resolve("log").toString());
        options.setRaftMetaUri(data.resolve("meta").toString());
        options.setSnapshotUri(data.resolve("snapshot").toString());
        options.setInitialConf(JraftSystem.members(setup));
        options.setRaftOptions(raft);
        if (setup.killsNodes()) {
            options.setElectionTimeoutMs(PeerSetup.ELECTION_TIMEOUT_MS);
        }
        if (setup.groups() > 1) {
            // By default, each group has its own timer threads, and its rings take several megabytes.
            options.setSharedTimerPool(true);
            options.setSharedElectionTimer(true);
            options.setSharedVoteTimer(true);
            options.setSharedStepDownTimer(true);
            options.setSharedSnapshotTimer(true);
            raft.setDisruptorBufferSize(GROUP_RING_SLOTS);
            options.setElectionTimeoutMs(PeerSetup.GROUPS_ELECTION_TIMEOUT_MS);
        }
        return options;
    }

    /** Receives the requests of clients. The node rejects commands if it is not the leader. */
    private record Processor(List<Node> nodes, List<JraftMachine> machines) implements RpcProcessor<Payload> {
        @Override
        public void handleRequest(final RpcContext client, final Payload request) {
            final int group = JraftSystem.groupOf(request.bytes(), nodes.size());
            machines.get(group).onRequest(nodes.get(group), client, request.bytes());
        }

        @Override
        public String interest() {
            return Payload.NAME;
        }
    }
}
