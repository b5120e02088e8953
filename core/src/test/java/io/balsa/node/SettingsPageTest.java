package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares the page of settings with the code. */
class SettingsPageTest {
    private static final Path PAGE = Path.of("..", "docs", "reference", "settings.md");

    @Test
    void shouldListEverySettingWithItsDefaultAndRange() throws IOException {
        final List<String> rows = Files.readAllLines(PAGE).stream()
                .filter(line -> line.startsWith("| `"))
                .toList();

        for (final NodeSetting setting : NodeSetting.values()) {
            final String beginning =
                    "| `" + setting.key() + "` | " + setting.defaultText() + " | " + setting.range() + " | ";
            assertThat(rows)
                    .as(setting.key())
                    .filteredOn(row -> row.startsWith(beginning))
                    .hasSize(1);
        }
        for (final String key : NodeConfig.keys()) {
            assertThat(rows)
                    .as(key)
                    .filteredOn(row -> row.startsWith("| `" + key + "` |"))
                    .hasSize(1);
        }
        assertThat(rows).hasSize(NodeConfig.keys().size());
    }
}
