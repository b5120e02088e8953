package io.balsa.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PropertyFilesTest {
    private static final Path FOLDER = Path.of("/cluster");
    private static final Path FILE = FOLDER.resolve("cluster.properties");

    private static Properties clusterId(final String id) {
        final Properties properties = new Properties();
        properties.setProperty("cluster.id", id);
        return properties;
    }

    /** Returns whether the file was stored before the power was cut. */
    private static boolean isStored(final SimDisk disk, final long cutAfter) throws IOException {
        disk.createDirectory(FOLDER);
        disk.syncDirectory(Path.of("/"));
        PropertyFiles.store(disk, FILE, "", clusterId("7"));
        disk.cutPowerAfter(cutAfter);
        try {
            PropertyFiles.store(disk, FILE, "", clusterId("8"));
            return true;
        } catch (final SimDisk.PowerCut e) {
            return false;
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepACompleteFileWhenThePowerIsCut(final SimDisk.Survival survival) throws IOException {
        boolean stored = false;
        for (int cut = 1; !stored; cut++) {
            for (int seed = 0; seed < 10; seed++) {
                final SimDisk disk = new SimDisk();
                stored = isStored(disk, cut);

                final SimDisk found = disk.afterPowerCut(survival, new Random(seed));

                assertThat(new String(found.contentOf(FILE), UTF_8))
                        .as("operation=%d, seed=%d", cut, seed)
                        .containsPattern(stored ? "cluster.id=8\\R" : "cluster.id=[78]\\R");
            }
        }
    }
}
