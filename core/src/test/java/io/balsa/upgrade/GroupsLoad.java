package io.balsa.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.GroupClient;
import io.balsa.testing.Spin;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Raises one counter in every group of {@link CountingHost}s. Each run is one step. A response shows if an earlier command was lost or
 * applied twice. Closing reads the counters.
 */
public final class GroupsLoad implements Runnable, AutoCloseable {
    private static final int COMMAND_BYTES = 100;

    private final GroupClient client;
    private final byte[] request = new byte[COMMAND_BYTES];
    private long acknowledged;

    /** Uses counter 0. */
    public GroupsLoad(final String addresses) {
        this(addresses, 0);
    }

    GroupsLoad(final String addresses, final int counter) {
        client = GroupClient.open(PlainLoad.config(addresses));
        request[0] = (byte) counter;
    }

    @Override
    public void run() {
        expect(acknowledged + 1, group -> group.commandAsync(request));
        acknowledged++;
    }

    private void expect(final long count, final Function<BalsaClient, CompletableFuture<byte[]>> call) {
        final List<CompletableFuture<byte[]>> responses = IntStream.range(0, CountingHost.GROUPS)
                .mapToObj(client::group)
                .map(call)
                .toList();
        for (int groupId = 0; groupId < responses.size(); groupId++) {
            assertThat(new UnsafeBuffer(Spin.join(responses.get(groupId))).getLong(0))
                    .as("counter %d of group %d", request[0], groupId)
                    .isEqualTo(count);
        }
    }

    @Override
    public void close() {
        try (client) {
            expect(acknowledged, group -> group.queryAsync(request));
        }
    }
}
