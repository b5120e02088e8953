package buffers;

import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends commands to {@link Sum} from one buffer, and gets the answers by callback. All of that happens on the caller's thread. */
public final class SumClient implements ReplyHandler, AutoCloseable {
    private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final UnsafeBuffer command = new UnsafeBuffer(new byte[Long.BYTES]);
    private final PipelinedClient client;
    private ResponseStatus failure = ResponseStatus.OK;
    private long sum;

    /** Begins to look for the leader. */
    public SumClient(final ClientConfig config) {
        client = new PipelinedClient(config, this);
    }

    /** Adds an amount many times, with many commands outstanding, and returns the last sum. */
    public long add(final long amount, final int times) {
        command.putLong(0, amount);
        failure = ResponseStatus.OK;
        for (int sent = 0; sent < times; ) {
            client.awaitConnected();
            if (client.offerCommand(command, 0, Long.BYTES) > 0) {
                sent++;
            } else {
                client.poll(WAIT_NS);
            }
        }
        while (client.outstandingCommands() > 0) {
            client.poll(WAIT_NS);
        }
        if (failure != ResponseStatus.OK) {
            throw new IllegalStateException("a command has failed: status=" + failure);
        }
        return sum;
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (status == ResponseStatus.OK) {
            sum = buffer.getLong(offset);
        } else {
            failure = status;
        }
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {}

    @Override
    public void close() {
        client.close();
    }

    /** Starts a cluster of one node in the folder {@code data/sum}, and sends it a million commands. */
    public static void main(final String[] arguments) {
        final Member self = new Member(1, "127.0.0.1", 7021, 8021);
        final NodeConfig config = NodeConfig.builder()
                .clusterId(9)
                .nodeId(1)
                .members(self)
                .dataDirectory(Path.of("data/sum"))
                .build();
        try (RaftNode node = RaftNode.launch(config, new Sum());
                SumClient client = new SumClient(ClientConfig.of(node))) {
            System.out.println("sum: " + client.add(1, 1_000_000));
        }
    }
}
