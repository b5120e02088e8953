package io.balsa.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node refuses an unknown setting, so an operator who goes back must learn of each one. This test needs the git history. */
class OldSettingsTest {
    private static final Path DOCS = Path.of("../docs");

    @ParameterizedTest
    @ValueSource(strings = {"2104c0d", "c8d1c88", "237dc85", "6353196", "b8cd5d4"})
    @Tag("releases")
    void shouldTellOperatorsToRemoveEachSettingThatAReleaseLacks(final String commit) throws Exception {
        final List<String> unknown = todaysSettings();
        unknown.removeAll(namesIn(commit));
        final String page = Files.readString(DOCS.resolve("operate/upgrades.md"));
        final String rows =
                find(page, "(?s)unknown to it(.*?`" + commit + "`.*?\n)").get(0);
        final List<String> listed = find(rows, "`([a-z.*]+)`");

        assertThat(unknown).isNotEmpty().allMatch(key -> listed.stream().anyMatch(key::matches));
    }

    @Test
    @Tag("releases")
    void shouldHaveNoSettingThatTheLastReleaseLacks() throws Exception {
        assertThat(namesIn("066fc65"))
                .as("a new setting needs a row in upgrades.md")
                .containsAll(todaysSettings());
    }

    private static List<String> todaysSettings() throws IOException {
        final List<String> keys = new ArrayList<>();
        keys.addAll(find(Files.readString(DOCS.resolve("reference/settings.md")), "(?m)^\\| `([a-z.]+)`"));
        keys.addAll(find(Files.readString(DOCS.resolve("build/etcd.md")), "`(etcd\\.[a-z.]+)`"));
        return keys;
    }

    /** Reads the tables of the manual. The first release has no manual, so this also reads the texts of two classes. */
    private static List<String> namesIn(final String commit) throws IOException, InterruptedException {
        final Process git = new ProcessBuilder(
                        "git",
                        "grep",
                        "-hE",
                        "^[|] `|\"",
                        commit,
                        "--",
                        ":/docs/*.md",
                        "*/NodeSetting.java",
                        "*/NodeConfig.java")
                .redirectErrorStream(true)
                .start();
        final String rows = new String(git.getInputStream().readAllBytes(), UTF_8);
        assertThat(git.waitFor()).as(rows).isZero();
        return find(rows, "[`\"]([a-z.]+)[`\"]");
    }

    /** Returns the first group of each match. */
    private static List<String> find(final String text, final String pattern) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
