package io.balsa.example;

import io.balsa.client.BalsaClient;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedClient;
import io.balsa.typed.TypedStateMachine;
import java.nio.file.Path;

/** A counter that is replicated to all members of a cluster. */
public final class ReplicatedCounter implements TypedStateMachine<Long, String, Long> {
    public static final Codecs<Long, String, Long> CODECS = new Codecs<>(Codec.LONG, Codec.STRING, Codec.LONG);
    private long sum;

    @Override
    public Codecs<Long, String, Long> codecs() {
        return CODECS;
    }

    @Override
    public Long apply(Long amount, CommittedCommand entry) {
        return sum = Math.addExact(sum, amount); // on every node, in the same order
    }

    @Override
    public Long query(String ignored) {
        return sum;
    }

    @Override
    public byte[] save() {
        return Codec.LONG.encode(sum);
    }

    @Override
    public void load(byte[] state) {
        sum = Codec.LONG.decode(state);
    }

    public static long add(Member self, Path dataDirectory, long amount) {
        NodeConfig config = NodeConfig.builder()
                .clusterId(7)
                .nodeId(self.nodeId())
                .members(self)
                .dataDirectory(dataDirectory)
                .build();
        try (RaftNode node = RaftNode.launch(config, new ReplicatedCounter());
                TypedClient<Long, String, Long> client = new TypedClient<>(BalsaClient.of(node), CODECS)) {
            return client.command(amount); // returns when it is committed, synced and applied
        }
    }
}
