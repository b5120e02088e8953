package io.balsa.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** If a client has no memory for one of its requests or answers, only this request fails. */
@Thorough
class SmallClientTest {
    private static final int MOST_BYTES = 4 << 20;
    private static final int LONG_BYTES = MOST_BYTES - 1024;

    @Test
    void shouldCompleteOtherRequestsWhenThereIsNoMemoryForOne(@TempDir final Path directory) throws IOException {
        final NodeConfig config = NodeConfig.builder()
                .clusterId(7)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory)
                .set(NodeSetting.MAX_COMMAND_BYTES, MOST_BYTES)
                .set(NodeSetting.MAX_RESPONSE_BYTES, MOST_BYTES)
                .set(NodeSetting.INGRESS_RING_BYTES, 16 * MOST_BYTES)
                .set(NodeSetting.EGRESS_RING_BYTES, 16 * MOST_BYTES)
                .set(NodeSetting.READ_QUEUE_BYTES, 16 * MOST_BYTES)
                .set(NodeSetting.APPEND_BUFFER_BYTES, 2 * MOST_BYTES)
                .set(NodeSetting.CONNECTION_BUFFER_BYTES, 2 * MOST_BYTES)
                .build();
        final List<String> flags = List.of("-XX:+UseSerialGC", "-Xmn2m", "-Xmx16m", "-XX:MaxDirectMemorySize=10m");
        try (RaftNode node = RaftNode.launch(config, new Talker())) {
            final Process client = new ProcessBuilder(ChildJvm.command(
                            flags, SmallClientTest.class, config.self().clientAddress()))
                    .redirectErrorStream(true)
                    .start();

            assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
                    .containsSubsequence(
                            "long command: ClientException: no memory for the request",
                            "short command: 1 bytes",
                            "long command with a handler: TOO_LARGE: no memory for the request",
                            "next command: 1 bytes",
                            "long answer: ResponseLostException",
                            "short answer: 2 bytes");
            assertThat(node.failure()).isNull();
        }
    }

    /** The client. Its heap has space for two copies of a long request, but not for three. */
    public static void main(final String[] arguments) {
        try (BalsaClient client = BalsaClient.connect(ClientConfig.of(arguments[0]))) {
            say("long command", () -> client.command(new byte[LONG_BYTES]));
            say("short command", () -> client.command(new byte[] {1}));
            System.out.println("long command with a handler: " + offerLongCommand(client));
            say("next command", () -> client.command(new byte[] {1}));
            final byte[] ballast = new byte[2 * MOST_BYTES];
            say("long answer", () -> client.query(new byte[] {0}));
            say("short answer", () -> client.query(new byte[] {2}));
            System.out.println("ballast: " + ballast.length);
        }
    }

    /** Returns the status and the reason that the handler gets. */
    private static String offerLongCommand(final BalsaClient client) {
        final Outcome outcome = new Outcome();
        final UnsafeBuffer command = new UnsafeBuffer(new byte[LONG_BYTES]);
        client.offerCommand(command, 0, LONG_BYTES, 1, outcome);
        final String text = Spin.join(outcome);
        Reference.reachabilityFence(command);
        return text;
    }

    private static final class Outcome extends CompletableFuture<String> implements ReplyHandler {
        @Override
        public void onCommandReply(
                final long id,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            complete(status + ": " + buffer.getStringWithoutLengthUtf8(offset, length));
        }

        @Override
        public void onQueryReply(
                final long id,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            onCommandReply(id, status, buffer, offset, length);
        }
    }

    private interface Call {
        byte[] ask();
    }

    private static void say(final String name, final Call call) {
        try {
            System.out.println(name + ": " + call.ask().length + " bytes");
        } catch (final ClientException e) {
            System.out.println(name + ": " + e.getClass().getSimpleName() + ": " + e.getMessage());
        }
    }

    /** Returns a response whose length is in the first byte of the request. Without a byte, the response is very long. */
    private static final class Talker implements StateMachine {
        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            query(command.buffer(), command.offset(), command.length(), response);
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            final int answerLength = query.getByte(offset) == 0 ? LONG_BYTES : query.getByte(offset);
            response.buffer().setMemory(0, answerLength, (byte) 'x');
            response.length(answerLength);
        }

        @Override
        public void close() {
            // There are no resources to release.
        }
    }
}
