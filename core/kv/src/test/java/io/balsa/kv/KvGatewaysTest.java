package io.balsa.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Properties;
import org.junit.jupiter.api.Test;

final class KvGatewaysTest {
    @Test
    void shouldRejectSettingsOfAGatewayThatIsNotInstalled() {
        final Properties settings = new Properties();
        settings.setProperty("etcd.port", "2379");

        assertThatThrownBy(() -> KvGateways.of(settings))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("setting=etcd.port")
                .hasMessageContaining("balsa-etcd.jar");
    }

    @Test
    void shouldLeaveTheSettingsOfTheNodeAlone() {
        final Properties settings = new Properties();
        settings.setProperty("node.id", "1");

        KvGateways.of(settings).close();

        assertThat(settings).containsOnlyKeys("node.id");
    }
}
