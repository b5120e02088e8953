package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.rig.Ports;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.testing.Spin;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How many commands a client can have outstanding, with the default settings of node and client. */
class SessionWindowTest {
    @Test
    void shouldUseTheWholeWindowOnlyWhileRepliesAreShort(@TempDir final Path directory) {
        final int port = Ports.free();
        final NodeConfig config = NodeConfig.builder()
                .clusterId(7)
                .nodeId(1)
                .dataDirectory(directory)
                .members(new Member(1, "127.0.0.1", Ports.free(), port))
                .build();
        try (RaftNode node = RaftNode.launch(config, new Filler());
                PipelinedClient client = new PipelinedClient(ClientConfig.of("127.0.0.1:" + port), new Succeeding())) {
            client.awaitConnected();

            assertThat(fillWindow(client, 10)).isEqualTo(1024);
            assertThat(fillWindow(client, 10)).isEqualTo(2048);
            assertThat(fillWindow(client, 10)).isEqualTo(4096);
            assertThat(fillWindow(client, 5000)).isEqualTo(4096);
            assertThat(fillWindow(client, 5000)).isEqualTo(1024);
            assertThat(fillWindow(client, 5000)).isEqualTo(1024);
            assertThat(node.failure()).isNull();
        }
    }

    /** Returns how many commands the client has taken at once, and waits for their replies. */
    private static int fillWindow(final PipelinedClient client, final long replyBytes) {
        // A typed command begins with its version.
        final UnsafeBuffer command = new UnsafeBuffer(new byte[Short.BYTES + Long.BYTES]);
        command.putBytes(Short.BYTES, Codec.LONG.encode(replyBytes));
        int count = 0;
        while (client.offerCommand(command, 0, command.capacity()) >= 0) {
            count++;
        }
        Spin.stepUntil(() -> client.poll(1_000_000), () -> client.outstandingCommands() == 0);
        return count;
    }

    /** Answers with as many bytes as the command says. */
    private static final class Filler implements TypedStateMachine<Long, String, String> {
        @Override
        public Codecs<Long, String, String> codecs() {
            return new Codecs<>(Codec.LONG, Codec.STRING, Codec.STRING);
        }

        @Override
        public String apply(final Long length, final CommittedCommand entry) {
            return "x".repeat(length.intValue());
        }

        @Override
        public String query(final String query) {
            return query;
        }

        @Override
        public byte[] save() {
            return new byte[0];
        }

        @Override
        public void load(final byte[] state) {}
    }

    private static final class Succeeding implements ReplyHandler {
        @Override
        public void onCommandReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            assertThat(status).isEqualTo(ResponseStatus.OK);
        }

        @Override
        public void onQueryReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            throw new AssertionError("no query was sent");
        }
    }
}
