package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests each limit of the client's settings, just inside and just outside. */
class SettingsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "host",
                ":1",
                "host:",
                "host:x",
                "host:0",
                "host:65536",
                "host:-1",
                "a:1,,b:2",
                "10.0.0.256:1",
                "300.0.0.1:1",
                "10.0.1000.1:1"
            })
    void shouldRejectMembersWhenOneIsNoAddress(final String members) {
        assertThatThrownBy(() -> ClientConfig.of(members))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("not an address")
                .hasMessageContaining("write host:port");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"host:1", "host:65535", "[::1]:9001", "10.0.0.1:80", "255.0.0.255:300", "300.1.2.3.example:1"})
    void shouldAcceptMembersThatAreAddresses(final String members) {
        assertThat(ClientConfig.of(members).members()).hasToString("[" + members + "]");
    }

    @Test
    void shouldKeepEachMemberOnceWhenGivenTwice() {
        assertThat(ClientConfig.of("a:1, b:2,a:1").members()).hasSize(2);
    }

    @Test
    void shouldRejectAnEmptyListOfMembers() {
        assertThatThrownBy(() -> ClientConfig.builder().build())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("no members given");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("badClientSettings")
    void shouldNameTheClientSettingWhenItIsOutOfRange(
            final String message, final Consumer<ClientConfig.Builder> bad, final Consumer<ClientConfig.Builder> good) {
        final ClientConfig.Builder builder = ClientConfig.builder().members("a:1");
        bad.accept(builder);
        assertThatThrownBy(builder::build)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);

        good.accept(builder);
        assertThat(builder.build()).isNotNull();
    }

    static Stream<Arguments> badClientSettings() {
        return Stream.of(
                client("requestTimeoutMs=0", b -> b.requestTimeout(Duration.ZERO), b -> b.requestTimeout(ms(1))),
                client(
                        "requestTimeoutMs=86400001",
                        b -> b.requestTimeout(ms(86_400_001)),
                        b -> b.requestTimeout(ms(86_400_000))),
                client("connectTimeoutMs=-1", b -> b.connectTimeout(ms(-1)), b -> b.connectTimeout(ms(1))),
                client("pingIntervalMs=0", b -> b.pingInterval(ms(0)), b -> b.pingInterval(ms(1))),
                client("silenceTimeoutMs=0", b -> b.silenceTimeout(ms(0)), b -> b.silenceTimeout(ms(1))),
                client("maxOutstanding=0", b -> b.maxOutstanding(0), b -> b.maxOutstanding(1)),
                client("maxOutstanding=1048577", b -> b.maxOutstanding((1 << 20) + 1), b -> b.maxOutstanding(1 << 20)),
                client("retainedBytes=1", b -> b.retainedBytes(1), b -> b.retainedBytes(1 << 16)),
                client(
                        "connectionBufferBytes=1",
                        b -> b.connectionBufferBytes(1),
                        b -> b.connectionBufferBytes(1 << 16)));
    }

    @Test
    void shouldNeverChangeTheCodesOfStatuses() {
        final ResponseStatus[] statuses = ResponseStatus.values();
        for (int code = 0; code < statuses.length; code++) {
            assertThat(statuses[code].code()).isEqualTo(code);
            assertThat(ResponseStatus.of(code)).isEqualTo(statuses[code]);
        }
        assertThat(ResponseStatus.find(-1)).isNull();
        assertThat(ResponseStatus.find(statuses.length)).isNull();
        assertThatThrownBy(() -> ResponseStatus.of(statuses.length)).isInstanceOf(IllegalArgumentException.class);
    }

    private static Arguments client(
            final String message, final Consumer<ClientConfig.Builder> bad, final Consumer<ClientConfig.Builder> good) {
        return Arguments.of(message, bad, good);
    }

    private static Duration ms(final long millis) {
        return Duration.ofMillis(millis);
    }
}
