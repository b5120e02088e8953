package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.link.Link;
import io.balsa.link.MemberAddress;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The heap is full while a client sends commands. */
class ClientFullHeapTest {
    private final FakeCluster cluster = new FakeCluster(1);
    private final Replies replies = new Replies();
    private final ClientDriver driver = new ClientDriver(cluster, replies);
    private boolean isHeapFull;

    @AfterEach
    void close() {
        driver.close();
        cluster.close();
    }

    /** If the caller were told that the command was not accepted, it would send the command a second time. */
    @Test
    void shouldAcceptCommandsThatCannotBeSentAtOnce() {
        driver.connect(ClientConfig.of(() -> new Port(cluster.node(1).localPort())));
        isHeapFull = true;

        final long[] sequences = IntStream.range(0, 10)
                .mapToLong(i -> driver.command("x".repeat(4000)))
                .toArray();
        isHeapFull = false;
        driver.runUntil(() -> replies.commands.size() == sequences.length);

        assertThat(sequences).containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);
        assertThat(cluster.applied).hasSize(sequences.length);
    }

    private final class Port implements LocalPort {
        private final LocalPort port;

        private Port(final LocalPort port) {
            this.port = port;
        }

        @Override
        public @Nullable Link connect(final int sendBytes, final Runnable wakeClient) {
            final Link link = port.connect(sendBytes, wakeClient);
            return (Link) Proxy.newProxyInstance(
                    Link.class.getClassLoader(), new Class<?>[] {Link.class}, (proxy, method, arguments) -> {
                        if (isHeapFull && method.getName().equals("write")) {
                            throw new OutOfMemoryError("planted");
                        }
                        return method.invoke(link, arguments);
                    });
        }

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
        public boolean isOnNodeThread() {
            return port.isOnNodeThread();
        }
    }
}
