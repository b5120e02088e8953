package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.link.Link;
import io.balsa.link.MemberAddress;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sending a long command to the leader takes longer than the client's silence timeout. */
class SlowNetworkTest {
    private final FakeCluster cluster = new FakeCluster(1);
    private final Replies replies = new Replies();
    private final ClientDriver driver = new ClientDriver(cluster, replies);

    @AfterEach
    void close() {
        driver.close();
        cluster.close();
    }

    @Test
    void shouldKeepTheConnectionWhileALongCommandIsOnItsWay() {
        final PipelinedClient client = driver.connect(
                ClientConfig.of(() -> new SlowPort(cluster.node(1).localPort())));

        driver.command("c".repeat(4000));
        for (int i = 0; i < 100 && replies.commands.isEmpty(); i++) {
            driver.step(1);
            driver.clock().advanceMillis(90);
        }

        assertThat(replies.commandStatus(1)).isEqualTo(ResponseStatus.OK);
        assertThat(client.leadersFound()).isEqualTo(1);
    }

    /** The node answers each hello only after three connect timeouts. */
    @Test
    void shouldWaitLongerForTheWelcomeOfANodeThatIsFarAway() {
        final PipelinedClient client = driver.open(ClientConfig.builder()
                .members(cluster.members())
                .connectTimeout(Duration.ofSeconds(1))
                .build());

        for (int attempt = 0; attempt < 100 && !client.isConnected(); attempt++) {
            IntStream.range(0, 10).forEach(i -> driver.pollOnce());
            driver.clock().advanceMillis(3_000);
            driver.pollOnce();
            IntStream.range(0, 10).forEach(i -> cluster.step());
            driver.clock().advanceMillis(500);
            driver.pollOnce();
        }

        assertThat(client.isConnected()).isTrue();
    }

    private record SlowPort(LocalPort port) implements LocalPort {
        @Override
        public long clusterId() {
            return port.clusterId();
        }

        @Override
        public MemberAddress address() {
            return port.address();
        }

        @Override
        public List<MemberAddress> members() {
            return port.members();
        }

        @Override
        public Link connect(final int sendBytes, final Runnable wakeClient) {
            return new SlowLink(Objects.requireNonNull(port.connect(sendBytes, wakeClient)));
        }

        @Override
        public boolean isOnNodeThread() {
            return port.isOnNodeThread();
        }
    }

    /** Accepts few bytes at a time. */
    private record SlowLink(Link link) implements Link {
        private static final int MOST_BYTES = 40;

        @Override
        public int write(final ByteBuffer source) throws IOException {
            final int end = source.limit();
            source.limit(Math.min(end, source.position() + MOST_BYTES));
            final int count = link.write(source);
            source.limit(end);
            return count;
        }

        @Override
        public int read(final ByteBuffer target) throws IOException {
            return link.read(target);
        }

        @Override
        public void interest(final int operations) {
            link.interest(operations);
        }

        @Override
        public boolean needsChecksums() {
            return link.needsChecksums();
        }

        @Override
        public void shutdownOutput() throws IOException {
            link.shutdownOutput();
        }

        @Override
        public boolean isOpen() {
            return link.isOpen();
        }

        @Override
        public void close() throws IOException {
            link.close();
        }
    }
}
