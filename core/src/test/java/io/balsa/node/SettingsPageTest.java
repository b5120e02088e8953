package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.KvServer;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares the pages of settings, and the help, with the code. */
class SettingsPageTest {
    private static final Path PAGE = Path.of("..", "docs", "reference", "settings.md");
    private static final Path INTERNAL_PAGE = Path.of("..", "docs", "internals", "nodes.md");

    @Test
    void shouldListEverySettingWithItsDefaultAndRange() throws IOException {
        final String internals = Files.readString(INTERNAL_PAGE);
        final List<String> rows = (Files.readString(PAGE)
                        + internals.substring(internals.indexOf("\n## Internal settings\n")))
                .lines()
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

    /** A few settings have a flag of their own, such as {@code --data-dir}. */
    @Slow
    @Test
    void shouldNameEverySettingInTheHelpOfANode() throws IOException {
        final Process node = new ProcessBuilder(ChildJvm.command(List.of(), KvServer.class, "--help"))
                .redirectErrorStream(true)
                .start();
        final String help = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(NodeConfig.keys())
                .allMatch(key -> help.contains(" " + key) || help.contains("--" + key.replace('.', '-')));
    }
}
