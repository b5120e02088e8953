package io.balsa.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.codec.ClientFrame;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests each limit of the gateway's settings, just inside and just outside. */
class GatewayConfigTest {
    @ParameterizedTest(name = "{0}")
    @MethodSource("badGatewaySettings")
    void shouldNameTheGatewaySettingWhenItIsOutOfRange(
            final String message,
            final Consumer<GatewayConfig.Builder> bad,
            final Consumer<GatewayConfig.Builder> good) {
        final GatewayConfig.Builder builder = GatewayConfig.builder(new InetSocketAddress(0), 1, 1, 1);
        bad.accept(builder);
        assertThatThrownBy(builder::build)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);

        good.accept(builder);
        assertThat(builder.build()).isNotNull();
    }

    static Stream<Arguments> badGatewaySettings() {
        final int head = ClientFrame.MAX_CONTROL_LENGTH;
        return Stream.of(
                gateway("maxConnections=0", b -> b.maxConnections(0), b -> b.maxConnections(1)),
                gateway("maxConnections=65001", b -> b.maxConnections(65_001), b -> b.maxConnections(65_000)),
                gateway("maxCommandBytes=0", b -> b.maxCommandBytes(0), b -> b.maxCommandBytes(1)),
                gateway("maxResponseBytes=-1", b -> b.maxResponseBytes(-1), b -> b.maxResponseBytes(0)),
                gateway("sessionWindow=0", b -> b.sessionWindow(0), b -> b.sessionWindow(1)),
                gateway("maxSessions=0", b -> b.maxSessions(0), b -> b.maxSessions(1)),
                gateway("maxReplyBytes=0", b -> b.maxReplyBytes(0), b -> b.maxReplyBytes(1)),
                gateway("helloTimeoutMs=0", b -> b.helloTimeoutMs(0), b -> b.helloTimeoutMs(1)),
                gateway("idleTimeoutMs=0", b -> b.idleTimeoutMs(0), b -> b.idleTimeoutMs(1)),
                gateway(
                        "connectionBufferBytes=" + (65_536 + head - 1),
                        b -> b.connectionBufferBytes(65_536 + head - 1),
                        b -> b.connectionBufferBytes(65_536 + head)));
    }

    @Test
    void shouldRejectNodeIdsBelowOne() {
        assertThatThrownBy(() ->
                        GatewayConfig.builder(new InetSocketAddress(0), 1, 0, 1).build())
                .hasMessageContaining("nodeId=0");
    }

    private static Arguments gateway(
            final String message,
            final Consumer<GatewayConfig.Builder> bad,
            final Consumer<GatewayConfig.Builder> good) {
        return Arguments.of(message, bad, good);
    }
}
