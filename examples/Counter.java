import io.balsa.client.BalsaClient;
import io.balsa.node.*;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.typed.*;
import java.nio.file.Path;

public class Counter implements TypedStateMachine<Long, String, Long> {
    static final Codecs<Long, String, Long> CODECS = new Codecs<>(Codec.LONG, Codec.STRING, Codec.LONG);
    private long sum;

    public Codecs<Long, String, Long> codecs() { return CODECS; }
    public Long apply(Long amount, CommittedCommand entry) { return sum += amount; } // on every node
    public Long query(String ignored) { return sum; }
    public byte[] save() { return Codec.LONG.encode(sum); }
    public void load(byte[] state) { sum = Codec.LONG.decode(state); }

    public static void main(String[] args) {
        var config = NodeConfig.builder().clusterId(7).nodeId(1).dataDirectory(Path.of("data/counter"))
                .members(new Member(1, "127.0.0.1", 7001, 8001)).build(); // name three for a real cluster
        try (var node = RaftNode.launch(config, new Counter());
                var client = new TypedClient<>(BalsaClient.of(node), CODECS)) {
            System.out.println("sum: " + client.command(5L)); // returns when it is synced and applied
        }
    }
}
