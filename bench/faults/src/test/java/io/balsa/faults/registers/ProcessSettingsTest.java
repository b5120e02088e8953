package io.balsa.faults.registers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.balsa.node.NodeConfig;
import io.balsa.simulation.SimRandom;
import io.balsa.testing.Slow;
import java.util.HashSet;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Test;

@Slow
class ProcessSettingsTest {
    private static final Properties IDENTITY = new Properties();

    static {
        IDENTITY.putAll(
                Map.of("cluster.id", "1", "node.id", "1", "members", "1=127.0.0.1:7001:8001", "data.dir", "node-1"));
    }

    @Test
    void shouldDrawSettingsThatANodeAccepts() {
        for (int seed = 1; seed <= 500; seed++) {
            final Properties settings = ProcessSettings.draw(IDENTITY, SimRandom.of(seed, "settings", 0));

            assertThatCode(() -> NodeConfig.fromProperties(settings))
                    .as("seed=%d", seed)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void shouldChangeMostSettings() {
        final Set<Object> seen = new HashSet<>();

        for (int seed = 1; seed <= 500; seed++) {
            seen.addAll(ProcessSettings.draw(IDENTITY, SimRandom.of(seed, "settings", 0))
                    .entrySet());
        }

        assertThat(seen).hasSizeGreaterThan(3 * NodeConfig.keys().size());
    }
}
