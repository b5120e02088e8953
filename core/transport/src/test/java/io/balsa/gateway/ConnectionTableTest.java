package io.balsa.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.gateway.port.GatewayCounters;
import io.balsa.link.Link;
import io.balsa.testing.Thorough;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionTableTest {
    private static final long LATER_NS = 6_000_000_000L;

    @Thorough
    @ParameterizedTest
    @ValueSource(ints = {1, 9})
    void shouldFindOnlyIdleChannelsToCloseAtALimit(final int connectionCount) {
        final ConnectionTable table =
                new ConnectionTable(10, new ConnectionBuffers(4096, 1 << 20), new GatewayCounters());
        final Link link = (Link) Proxy.newProxyInstance(
                Link.class.getClassLoader(), new Class<?>[] {Link.class}, (self, method, arguments) -> false);
        final List<GatewayConnection> all = Stream.generate(() -> table.open(link, null, 0))
                .limit(connectionCount)
                .toList();
        final GatewayConnection first = all.get(0);
        long number = 1;
        for (; !table.hasTooManyChannels(first); number++) {
            open(table, all.get((int) (number % connectionCount)), number).usedNs = number % 2 * LATER_NS;
        }

        assertThat(table.findChannelToClose(first, 1)).isNull();
        for (int i = 0; i < 1000; i++) {
            final GatewayChannel idle = table.findChannelToClose(first, LATER_NS);
            assertThat(idle.usedNs).isZero();
            table.end(idle);
            assertThat(table.findChannelToClose(first, LATER_NS)).isNull();
            open(table, first, number++).usedNs = LATER_NS;
        }
    }

    private static GatewayChannel open(
            final ConnectionTable table, final GatewayConnection connection, final long number) {
        connection.channels().readFrom(number);
        return table.openChannel(connection);
    }
}
