package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.ConnectionRefusedException;
import io.balsa.client.StatusProbe;
import io.balsa.node.Member;
import io.balsa.node.RaftNode;
import io.balsa.rig.Background;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests applications that contain a node and a client each, and start at different times. */
@Slow
class EmbeddedMemberTest {
    private final List<Member> members = InProcessNodes.onFreePorts(3);
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @TempDir
    private Path directory;

    @AfterEach
    void close() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    @Thorough
    @Test
    void shouldStartAndServeWhenTheOtherNodesStartLater() {
        final KvClient first = start(1);
        final CompletableFuture<KvWrite> write = Background.supply(() -> first.put(bytes("a"), bytes("1")));

        final KvClient second = start(2);
        final KvClient third = start(3);

        assertThat(Spin.join(write).isApplied()).isTrue();
        assertThat(second.get(bytes("a"))).isNotNull();
        assertThat(third.get(bytes("a"))).isNotNull();
    }

    @Test
    void shouldIdentifyThePeerPortWhenAClientConnectsToIt() {
        start(1);
        final String peerPort = "127.0.0.1:" + members.get(0).peerPort();

        assertThatThrownBy(() -> KvClient.connect(ClientConfig.of(peerPort)))
                .isInstanceOf(ConnectionRefusedException.class)
                .hasMessageContaining("this is the port for other nodes");
        assertThatThrownBy(() -> StatusProbe.ask(peerPort, 0, Duration.ofMinutes(1)))
                .hasMessageContaining("this is the port for other nodes");
    }

    @Thorough
    @Test
    void shouldTryTheOtherAddressesWhenOnlyTheFirstIsAPeerPort() {
        start(1);
        start(2);
        start(3);
        final ClientConfig config = ClientConfig.builder()
                .members("127.0.0.1:" + members.get(0).peerPort() + ","
                        + members.get(1).clientAddress())
                .requestTimeout(Duration.ofMinutes(1))
                .build();

        try (KvClient client = KvClient.connect(config)) {
            assertThat(client.get(bytes("a"))).isNull();
        }
    }

    private KvClient start(final int nodeId) {
        final Member self = members.get(nodeId - 1);
        opened.push(RaftNode.launch(
                SmallNode.config()
                        .clusterId(5)
                        .nodeId(nodeId)
                        .members(members.toArray(Member[]::new))
                        .dataDirectory(directory.resolve("node-" + nodeId))
                        .build(),
                new KvStateMachine()));
        final KvClient client = KvClient.open(ClientConfig.of(self.clientAddress() + ","
                + members.stream().map(Member::clientAddress).collect(Collectors.joining(","))));
        opened.push(client);
        return client;
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(UTF_8);
    }
}
