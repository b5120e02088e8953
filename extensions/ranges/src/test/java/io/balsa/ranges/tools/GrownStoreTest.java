package io.balsa.ranges.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.node.NodeSetting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrownStoreTest {
    @Test
    void shouldRecordThatTheStoreExistsWhenItHasGrown(@TempDir final Path folder) throws IOException {
        final LocalSettings settings = new LocalSettings(folder);
        settings.grow(1, 23_000, false, Map.of());
        settings.onStoreRuns();
        settings.grow(3, 23_000, false, Map.of());
        assertThat(settings.configOf(1).isOn(NodeSetting.CLUSTER_EXISTS)).isFalse();

        settings.onStoreRuns();

        assertThat(settings.configOf(1).isOn(NodeSetting.CLUSTER_EXISTS)).isTrue();
    }
}
