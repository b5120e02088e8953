package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.connection.AddressTurns;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.node.TestHosts;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One name has several addresses, like a headless service of Kubernetes. */
class SeveralAddressesTest {
    private static final InetSocketAddress FIRST = new InetSocketAddress("127.0.0.1", 1);
    private static final InetSocketAddress SECOND = new InetSocketAddress("127.0.0.2", 1);
    private static final InetSocketAddress OF_IPV6 = new InetSocketAddress("::1", 1);

    private final AddressTurns turns = new AddressTurns();

    @Test
    void shouldTryEachAddressWhenTheirOrderChanges() {
        assertThat(turns.next(List.of(FIRST, SECOND))).isEqualTo(FIRST);
        assertThat(turns.next(List.of(SECOND, FIRST))).isEqualTo(SECOND);
    }

    @Test
    void shouldTryTheOtherIpVersionOnlyWithoutAnAnswer() {
        final List<InetSocketAddress> both = List.of(FIRST, OF_IPV6);
        turns.next(both);

        turns.onAnswer();

        assertThat(List.of(turns.next(both), turns.next(both))).isEqualTo(both);
    }

    /** The first address refuses, and the second one is silent. Only a new JVM can have its own hosts file. */
    @Test
    @Thorough
    @OnlyOnLinux("127.0.0.2")
    void shouldReachTheLastAddressWithEachKindOfClient(@TempDir final Path folder) throws IOException {
        final Path names =
                Files.writeString(folder.resolve("names"), "127.0.0.3 a.test\n127.0.0.2 a.test\n127.0.0.1 a.test\n");
        final Path output = folder.resolve("output");
        try (TestHosts hosts = new TestHosts(folder, 1, (hostId, groupId) -> new KvStateMachine(), config -> config);
                ServerSocket silent = new ServerSocket(
                        hosts.host(1).config().self().clientPort(), 50, InetAddress.getByName("127.0.0.2"))) {
            hosts.create(IntStream.of(0), 1);
            final Process process = new ProcessBuilder(ChildJvm.command(
                            List.of("-Djdk.net.hosts.file=" + names), Clients.class, "a.test:" + silent.getLocalPort()))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                Spin.poll(() -> !process.isAlive());
            } finally {
                process.destroyForcibly();
            }

            assertThat(Files.readString(output)).contains("host 1 is at " + hosts.clientAddresses());
        }
    }

    static final class Clients {
        private Clients() {}

        public static void main(final String[] arguments) {
            final String name = arguments[0];
            try (BalsaClient client = BalsaClient.open(name);
                    GroupClient groups = GroupClient.open(name)) {
                client.query(KvLeaseLayout.leases(1));
                groups.group(0).query(KvLeaseLayout.leases(1));
            }
            final int id = StatusProbe.ask(name, 0, Duration.ofSeconds(6)).nodeId();
            final HostSurvey survey = HostAdmin.of(ClientConfig.of(name)).survey();
            System.out.println("host " + id + " is at " + HostCalls.addressOf(survey, id));
        }
    }
}
