package io.balsa.peers.jraft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcServer;
import io.balsa.bench.peers.system.PeerSetup;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** A node of SOFAJRaft. This is the main class of its process. */
final class JraftNode {
    private JraftNode() {}

    public static void main(final String[] arguments) throws InterruptedException {
        final int self = Integer.parseInt(arguments[0]);
        final PeerSetup setup = PeerSetup.parse(arguments);
        final PeerId member = JraftSystem.member(setup, self);
        final CompletableFuture<Node> node = new CompletableFuture<>();
        final RpcServer server = RaftRpcServerFactory.createRaftRpcServer(member.getEndpoint());
        server.registerProcessor(new Commands(node));
        node.complete(new RaftGroupService(JraftSystem.GROUP, member, options(setup, self), server).start());
        Thread.currentThread().join();
    }

    private static NodeOptions options(final PeerSetup setup, final int self) {
        final Path data = setup.data(self);
        final RaftOptions raft = new RaftOptions();
        raft.setSync(setup.durable());
        final NodeOptions options = new NodeOptions();
        options.setFsm(new CountingMachine());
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

    /** Passes commands from clients to the node. The node rejects them if it is not the leader. */
    private record Commands(CompletableFuture<Node> node) implements RpcProcessor<Payload> {
        @Override
        public void handleRequest(final RpcContext client, final Payload command) {
            node.join()
                    .apply(new Task(
                            ByteBuffer.wrap(command.bytes()), new CountingMachine.Request(client, command.bytes())));
        }

        @Override
        public String interest() {
            return Payload.NAME;
        }
    }
}
