package io.balsa.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The program of a host in {@link MixedHosts}. It uses only the API of the last release, so it runs with each jar. Its arguments
 * are settings. It takes one order from each line of its input, and stops when the input ends.
 */
public final class CountingHost {
    static final int GROUPS = 120;
    private static final int COUNTERS = 2;

    /** Creates the groups. */
    static final String CREATE = "create";
    /** Hands each led group to its {@link #leaderOf chosen leader}. */
    static final String SPREAD = "spread";

    private CountingHost() {}

    static int leaderOf(final int groupId) {
        return groupId % 3 + 1;
    }

    public static void main(final String[] arguments) throws IOException {
        final Properties settings = new Properties();
        settings.load(new StringReader(String.join("\n", arguments)));
        final NodeConfig config = NodeConfig.builder().properties(settings).build();
        final BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try (RaftHost host = RaftHost.launch(config, groupId -> new Counters())) {
            for (String order = orders.readLine(); order != null; order = orders.readLine()) {
                if (order.equals(CREATE)) {
                    IntStream.range(0, GROUPS)
                            .mapToObj(groupId -> host.create(groupId, 1, 2, 3))
                            .toList()
                            .forEach(CompletableFuture::join);
                } else {
                    spread(host, config.nodeId());
                }
            }
        }
    }

    /** A transfer may fail. The test repeats the order until all have succeeded. */
    private static void spread(final RaftHost host, final int hostId) {
        final CompletableFuture<?>[] transfers = IntStream.of(host.groups())
                .mapToObj(host::group)
                .filter(group -> group.status().leaderId() == hostId && leaderOf(group.id()) != hostId)
                .map(group -> group.transferLeadership(leaderOf(group.id())))
                .toArray(CompletableFuture[]::new);
        CompletableFuture.allOf(transfers).exceptionally(failure -> null).join();
    }

    /** The first byte of a request names a counter. A command raises it. The response is its value. */
    private static final class Counters implements StateMachine {
        private final UnsafeBuffer counts = new UnsafeBuffer(new byte[COUNTERS * Long.BYTES]);

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            final int at = command.buffer().getByte(command.offset()) * Long.BYTES;
            counts.putLong(at, counts.getLong(at) + 1);
            query(command.buffer(), command.offset(), 1, response);
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            response.buffer().putLong(0, counts.getLong(query.getByte(offset) * Long.BYTES));
            response.length(Long.BYTES);
        }

        @Override
        public StateSnapshot beginSnapshot() {
            final UnsafeBuffer copy = new UnsafeBuffer(counts.byteArray().clone());
            return new StateSnapshot() {
                @Override
                public boolean write(final SnapshotSink sink) throws IOException {
                    sink.write(copy, 0, copy.capacity());
                    return false;
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public void loadSnapshot(final SnapshotSource source) {
            source.read(counts, 0, counts.capacity());
        }

        @Override
        public void close() {}
    }
}
