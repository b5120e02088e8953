package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.profile.ProfileCatalog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code tune} on a profile with one bad setting. */
class PlantedSettingTest {
    @Test
    @Tag("slowdowns")
    @Timeout(value = 28, unit = TimeUnit.MINUTES)
    void shouldFindTheBadSettingAndNothingElse(@TempDir final Path folder) throws Exception {
        final Path planted = Files.createDirectories(folder.resolve("profiles/planted"));
        Files.writeString(planted.resolve("node.properties"), "ingress.batch = 1\n");

        final int code = Main.commandLine()
                .execute(
                        "tune",
                        "--minutes=8",
                        "--from=planted",
                        "--profiles=" + planted.getParent(),
                        "--output=" + folder);

        assertThat(code).isZero();
        assertThat(new ProfileCatalog(planted.getParent()).load("tuned").nodes().nodeProperties())
                .containsOnlyKeys("ingress.batch", "apply.batch")
                .doesNotContainEntry("ingress.batch", "1");
    }
}
