package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.CapturedLog;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListenAddressTest {
    /** The hosts file of Debian has such an entry on a machine named alpha. */
    private static final Map<String, String> NAMES = Map.of(
            "alpha", "127.0.1.1",
            "beta", "10.0.0.2",
            "here", "127.0.0.3",
            "gamma", "10.0.0.3",
            "localhost", "127.0.0.1",
            "0.0.0.0", "0.0.0.0",
            "[::]", "::",
            "127.0.0.1", "127.0.0.1");

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.node");

    @ParameterizedTest
    @ValueSource(strings = {"beta", "nowhere"})
    void shouldDemandBindWhenTheOwnNameIsALoopbackAddress(final String other) {
        assertThatThrownBy(() -> listen(trusted("alpha", other)))
                .hasMessageContainingAll("host=alpha, address=127.0.1.1", "set bind");
    }

    @Test
    void shouldListenOnItsAddressInTheMembersListOtherwise() {
        assertThat(listen(trusted("gamma", "beta"))).isEqualTo("10.0.0.3");
        assertThat(listen(config("alpha", "here"))).isEqualTo("127.0.1.1");
        assertThat(listen(config("localhost", "beta"))).isEqualTo("127.0.0.1");
    }

    @Test
    void shouldRefuseAnUnknownHost() {
        assertThatThrownBy(() -> listen(trusted("nowhere", "beta"))).hasMessageContaining("unknown host: host=nowhere");
    }

    @Test
    void shouldListenWhereItIsBound() {
        assertThat(listen(trusted("nowhere", "beta").bind("0.0.0.0"))).isEqualTo("0.0.0.0");
        assertThat(listen(trusted("alpha", "beta").bind("gamma"))).isEqualTo("10.0.0.3");
        assertThat(listen(config("gamma", "beta").bind("alpha"))).isEqualTo("127.0.1.1");
    }

    @ParameterizedTest
    @CsvSource({"gamma,", "0.0.0.0,", "127.0.0.1,0.0.0.0", "localhost,gamma", "localhost,[::]"})
    void shouldOpenBeyondLoopbackOnlyWithRequiredTlsOrInATrustedNetwork(final String own, final @Nullable String bind) {
        final NodeConfig.Builder config = config(own, "beta").bind(bind == null ? "" : bind);

        for (final TlsMode mode : List.of(TlsMode.OFF, TlsMode.OPTIONAL)) {
            assertThatThrownBy(() -> listen(config.tls(tls(mode))))
                    .hasMessageContainingAll("tls.mode=" + mode, "tls.mode=REQUIRED", "network.trusted=1");
        }
        final String address = listen(config.tls(tls(TlsMode.REQUIRED)));
        assertThat(listen(config.tls(TlsConfig.OFF).set(NodeSetting.NETWORK_TRUSTED, 1)))
                .isEqualTo(address);
    }

    @ParameterizedTest
    @CsvSource({"localhost,10.0.0.2,1", "127.0.0.1,10.0.0.2,1", "0.0.0.0,10.0.0.2,1", "127.0.0.1,127.0.0.3,0"})
    void shouldWarnWhenOtherMembersCannotUseItsAddress(final String own, final String other, final int warnings) {
        ListenAddress.warnOfMembers(config(own, other).build(), lookUp(own));
        ListenAddress.warnOfMembers(config(own, other).bind(own).build(), lookUp(own));

        assertThat(log.linesWith("members on other machines cannot reach this node"))
                .hasSize(warnings);
    }

    /** Otherwise the second node only reports that its port is in use. */
    @Test
    void shouldWarnWhenTwoMembersHaveTheSameAddress() {
        ListenAddress.warnOfMembers(config("gamma", "gamma").build(), lookUp("gamma"));
        ListenAddress.warnOfMembers(config("gamma", "beta").build(), lookUp("gamma"));

        assertThat(log.linesWith("two members have the same address"))
                .singleElement()
                .asString()
                .contains("member=1=gamma:7001:8001, member=2=gamma:7001:8001");
    }

    private static String listen(final NodeConfig.Builder config) {
        return ListenAddress.of(config.build(), ListenAddressTest::lookUp).getHostAddress();
    }

    private static TlsConfig tls(final TlsMode mode) {
        return TlsConfig.ofFiles(mode, Path.of("node.pem"), Path.of("node.key"), Path.of("authorities.pem"));
    }

    private static NodeConfig.Builder trusted(final String own, final String other) {
        return config(own, other).set(NodeSetting.NETWORK_TRUSTED, 1);
    }

    private static NodeConfig.Builder config(final String own, final String other) {
        return NodeConfig.builder()
                .clusterId(7)
                .nodeId(1)
                .members(new Member(1, own, 7001, 8001), new Member(2, other, 7001, 8001))
                .dataDirectory(Path.of("data"));
    }

    private static @Nullable InetAddress lookUp(final String host) {
        final String address = NAMES.get(host);
        return address == null ? null : InetAddress.ofLiteral(address);
    }
}
