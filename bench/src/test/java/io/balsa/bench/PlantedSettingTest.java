package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.profile.ProfileCatalog;
import io.balsa.kv.tools.NodeProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code tune} on a profile with one bad setting. */
class PlantedSettingTest {
    @TempDir
    private Path folder;

    private Path profiles;

    @BeforeEach
    void plant() throws IOException {
        profiles = folder.resolve("profiles");
        Files.writeString(
                Files.createDirectories(profiles.resolve("planted")).resolve("node.properties"), "ingress.batch = 1\n");
    }

    @Test
    void shouldDifferFromTheDefaultsInThePlantedSettingAlone() throws Exception {
        final Properties expected = NodeProfile.ofDefaults().effectiveProperties();

        assertThat(expected.setProperty("ingress.batch", "1")).isNotNull().isNotEqualTo("1");
        assertThat(new ProfileCatalog(profiles).load("planted").nodes().effectiveProperties())
                .isEqualTo(expected);
    }

    @Test
    @Tag("slowdowns")
    @Timeout(value = 28, unit = TimeUnit.MINUTES)
    void shouldFindTheBadSettingAndNothingElse() throws Exception {
        final int code = Main.commandLine()
                .execute("tune", "--minutes=8", "--from=planted", "--profiles=" + profiles, "--output=" + folder);

        assertThat(code).isZero();
        assertThat(new ProfileCatalog(profiles).load("tuned").nodes().nodeProperties())
                .containsOnlyKeys("ingress.batch", "apply.batch")
                .doesNotContainEntry("ingress.batch", "1");
    }
}
