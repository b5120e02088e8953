package io.balsa.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ReadMode;
import io.balsa.client.RequestRejectedException;
import io.balsa.client.ResponseLostException;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.rig.Ports;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class TypedClientTest {
    @TempDir
    private Path directory;

    private RaftNode node;
    private TypedClient<String, String, String> client;

    @BeforeEach
    void start() {
        final Member self = new Member(1, "127.0.0.1", Ports.free(), Ports.free());
        final NodeConfig config = SmallNode.config()
                .clusterId(7)
                .nodeId(1)
                .members(self)
                .dataDirectory(directory)
                .build();
        node = RaftNode.launch(config, new Notebook(0));
        client = new TypedClient<>(BalsaClient.of(node), Notebook.FIRST);
    }

    @AfterEach
    void close() {
        client.close();
        node.close();
    }

    @Test
    void shouldSendAndReceiveObjects() {
        assertThat(client.command("a")).endsWith(": a");
        assertThat(Spin.join(client.commandAsync("b"))).endsWith(": ab");
        assertThat(client.query("a")).isEqualTo("ab");
        assertThat(Spin.join(client.queryAsync("b"))).isEqualTo("ab");
        assertThat(client.query("b", ReadMode.LOCAL)).isEqualTo("ab");
    }

    @Test
    void shouldNameTheMistakeWhenACommandConsistsOfRawBytes() {
        assertThatThrownBy(() -> Spin.join(node.submit(Codec.STRING.encode("{\"note\":1}"))))
                .cause()
                .isInstanceOf(RequestRejectedException.class)
                .hasMessageStartingWith("a TypedStateMachine got raw bytes")
                .hasMessageContaining("new TypedClient<>(client, codecs)");
        assertThatThrownBy(() -> Spin.join(node.submit(Codec.LONG.encode(5L << 56 | 5))))
                .hasMessageContainingAll("neededVersion=5", "TypedClient if it consists of raw bytes");
    }

    @Test
    void shouldTellWhyTheServiceRejectedARequest() {
        assertThatThrownBy(() -> client.command(""))
                .isInstanceOf(RequestRejectedException.class)
                .hasMessage("nothing to write");
        assertThatThrownBy(() -> client.query("x"))
                .isInstanceOf(RequestRejectedException.class)
                .hasMessage("not in the notebook");
        assertThatThrownBy(() -> Spin.join(client.commandAsync(""))).hasCauseInstanceOf(RequestRejectedException.class);
        assertThat(causeSeenByAHandler(client.commandAsync(""))).isInstanceOf(RequestRejectedException.class);
    }

    /** The caller must learn that the command was applied. */
    @Test
    void shouldReportTheResponseAsLostWhenItCannotBeRead() {
        final Codecs<String, String, String> others = new Codecs<>(Codec.STRING, Codec.STRING, new SbeCodec<>(1));
        try (TypedClient<String, String, String> other = new TypedClient<>(BalsaClient.of(node), others)) {
            assertThatThrownBy(() -> other.command("a")).isInstanceOf(ResponseLostException.class);
            assertThat(causeSeenByAHandler(other.queryAsync("a"))).isInstanceOf(ResponseLostException.class);
        }
        assertThat(client.query("a")).isEqualTo("a");
    }

    private static Throwable causeSeenByAHandler(final CompletableFuture<String> future) {
        return Spin.join(future.handle((_, failure) -> failure.getCause()));
    }
}
