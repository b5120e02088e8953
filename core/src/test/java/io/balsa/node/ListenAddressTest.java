package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.CapturedLog;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ListenAddressTest {
    /** The hosts file of Debian has such an entry on a machine named alpha. */
    private static final Map<String, String> NAMES = Map.of(
            "alpha", "127.0.1.1",
            "beta", "10.0.0.2",
            "here", "127.0.0.3",
            "gamma", "10.0.0.3",
            "localhost", "127.0.0.1",
            "0.0.0.0", "0.0.0.0",
            "127.0.0.1", "127.0.0.1");

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.node");

    @Test
    void shouldListenOnAllAddressesWhenTheOwnNameIsALoopbackAddress() {
        assertThat(listen("alpha", "beta")).isEqualTo(new InetSocketAddress(7001));
        assertThat(listen("alpha", "nowhere")).isEqualTo(new InetSocketAddress(7001));

        assertThat(log.linesWith("host=alpha, address=127.0.1.1")).hasSize(2);

        assertThat(ListenAddress.of(config("alpha", "beta"), 8001, ListenAddressTest::lookUp))
                .isEqualTo(new InetSocketAddress(8001));
        assertThat(log.linesWith("host=alpha")).as("one warning for all ports").hasSize(2);
    }

    @Test
    void shouldListenOnItsAddressInTheMembersListOtherwise() {
        assertThat(listen("gamma", "beta")).isEqualTo(new InetSocketAddress("10.0.0.3", 7001));
        assertThat(listen("alpha", "here")).isEqualTo(new InetSocketAddress("127.0.1.1", 7001));
        assertThat(listen("nowhere", "beta").isUnresolved()).isTrue();

        assertThat(log.linesWith("host=")).isEmpty();
    }

    @Test
    void shouldWarnWhenOtherMembersCannotUseItsAddress() {
        assertThat(listen("localhost", "beta")).isEqualTo(new InetSocketAddress("127.0.0.1", 7001));
        assertThat(listen("127.0.0.1", "beta")).isEqualTo(new InetSocketAddress("127.0.0.1", 7001));
        assertThat(listen("0.0.0.0", "beta")).isEqualTo(new InetSocketAddress("0.0.0.0", 7001));

        assertThat(log.linesWith("members on other machines cannot reach this node"))
                .hasSize(3);
        assertThat(listen("127.0.0.1", "here")).isEqualTo(new InetSocketAddress("127.0.0.1", 7001));
        assertThat(log.linesWith("host=")).hasSize(3);
    }

    /** Otherwise the second node only reports that its port is in use. */
    @Test
    void shouldWarnWhenTwoMembersHaveTheSameAddress() {
        listen("gamma", "gamma");
        listen("gamma", "beta");

        assertThat(log.linesWith("two members have the same address"))
                .singleElement()
                .asString()
                .contains("member=1=gamma:7001:8001, member=2=gamma:7001:8001");
    }

    @Test
    void shouldListenWhereItIsBoundWithoutAdvice() {
        final NodeConfig.Builder config =
                NodeConfig.builder().properties(config("nowhere", "beta").toProperties());

        assertThat(ListenAddress.of(config.bind("0.0.0.0").build(), 7001, ListenAddressTest::lookUp))
                .isEqualTo(new InetSocketAddress("0.0.0.0", 7001));
        assertThat(ListenAddress.of(config.bind("alpha").build(), 7001, ListenAddressTest::lookUp))
                .isEqualTo(new InetSocketAddress("127.0.1.1", 7001));
        assertThat(log.linesWith("host=")).isEmpty();
    }

    @Test
    void shouldWarnWhenOtherMachinesCanConnectWithoutTls() {
        final String warning = "everyone who can reach this node";
        final NodeConfig trusted = NodeConfig.builder()
                .properties(config("gamma", "beta").toProperties())
                .set(NodeSetting.NETWORK_TRUSTED, 1)
                .build();
        listen("127.0.0.1", "here");
        ListenAddress.of(trusted, 7001, ListenAddressTest::lookUp);
        assertThat(log.linesWith(warning)).isEmpty();

        listen("gamma", "beta");
        listen("alpha", "beta");

        assertThat(log.linesWith(warning)).hasSize(2).allMatch(line -> line.contains("network.trusted=1"));
    }

    private static InetSocketAddress listen(final String own, final String other) {
        return ListenAddress.of(config(own, other), 7001, ListenAddressTest::lookUp);
    }

    private static NodeConfig config(final String own, final String other) {
        return NodeConfig.builder()
                .clusterId(7)
                .nodeId(1)
                .members(new Member(1, own, 7001, 8001), new Member(2, other, 7001, 8001))
                .dataDirectory(Path.of("data"))
                .build();
    }

    private static @Nullable InetAddress lookUp(final String host) {
        final String address = NAMES.get(host);
        try {
            return address == null ? null : InetAddress.getByName(address);
        } catch (final UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }
}
