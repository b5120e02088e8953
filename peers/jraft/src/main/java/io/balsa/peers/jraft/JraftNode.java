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
import io.balsa.bench.peers.system.PeerSetup;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A node of SOFAJRaft. This is the main class of its process. */
final class JraftNode {
    private JraftNode() {}

    public static void main(final String[] arguments) throws InterruptedException {
        run(arguments, new CountingMachine());
    }

    static void run(final String[] arguments, final JraftMachine machine) throws InterruptedException {
        final int self = Integer.parseInt(arguments[0]);
        final PeerSetup setup = PeerSetup.parse(arguments);
        System.setProperty("bolt.tcp.server.idle.interval", Long.toString(PeerSetup.LONGEST_REST.toMillis()));
        final PeerId member = JraftSystem.member(setup, self);
        final CompletableFuture<Node> node = new CompletableFuture<>();
        final RpcServer server = RaftRpcServerFactory.createRaftRpcServer(JraftSystem.listener(setup, self));
        server.registerProcessor(new Processor(node, machine));
        node.complete(new RaftGroupService(JraftSystem.GROUP, member, options(setup, self, machine), server).start());
        if (!setup.killsNodes()) {
            keepFirstLeader(node.join());
        }
        Thread.currentThread().join();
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

    private static NodeOptions options(final PeerSetup setup, final int self, final JraftMachine machine) {
        final Path data = setup.data(self);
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
        return options;
    }

    /** Receives the requests of clients. The node rejects commands if it is not the leader. */
    private record Processor(CompletableFuture<Node> node, JraftMachine machine) implements RpcProcessor<Payload> {
        @Override
        public void handleRequest(final RpcContext client, final Payload request) {
            machine.onRequest(node.join(), client, request.bytes());
        }

        @Override
        public String interest() {
            return Payload.NAME;
        }
    }
}
