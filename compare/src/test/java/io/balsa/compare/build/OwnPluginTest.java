package io.balsa.compare.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnPluginTest {
    private static final String FLAG = "-Dmaven.ext.class.path=";

    @Test
    void shouldKeepTheExtensionsOfTheUser(@TempDir final Path root) throws IOException {
        final Path config = Files.createDirectory(root.resolve(".mvn")).resolve("maven.config");
        final Map<String, String> environment = Map.of("MAVEN_OPTS", "-Xmx1g " + FLAG + "a.jar");
        assertThat(OwnPlugin.extensionsOf(root, Map.of(), List.of())).isEmpty();
        assertThat(OwnPlugin.extensionsOf(root, environment, List.of())).contains("a.jar");

        Files.writeString(config, FLAG + "\"my b.jar\"\r\n# " + FLAG + "old.jar");

        assertThat(OwnPlugin.extensionsOf(root.resolve("module"), environment, List.of()))
                .contains("my b.jar");
        assertThat(OwnPlugin.flags(root, List.of(FLAG + "c.jar"), root, "1"))
                .contains(FLAG + root.resolve("extension.jar") + File.pathSeparator + "c.jar");
    }
}
