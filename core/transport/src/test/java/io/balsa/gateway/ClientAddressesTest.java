package io.balsa.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.connection.MemberList;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClientAddressesTest {
    private static final int HOSTS = 100;

    @Test
    void shouldListTheNextHostsWhenNotAllFit() {
        final Map<Integer, String> all = IntStream.rangeClosed(1, HOSTS)
                .boxed()
                .collect(
                        Collectors.toMap(id -> id, id -> "balsa-" + id + ".balsa.production.svc.cluster.example:8001"));
        for (final int id : all.keySet()) {
            final ClientAddresses addresses = new ClientAddresses(
                    GatewayConfig.builder(new InetSocketAddress(0), 1, id, 1).build());
            addresses.replace(all, any -> true);

            assertThat(MemberList.of(addresses.otherMembers()))
                    .hasSizeLessThan(HOSTS - 1)
                    .containsKeys(id % HOSTS + 1, (id + HOSTS / 2) % HOSTS + 1);
        }
    }
}
