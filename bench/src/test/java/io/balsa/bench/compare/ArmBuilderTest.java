package io.balsa.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which Maven builds the commits. */
class ArmBuilderTest {
    @Test
    void shouldFindMavenWhenOnlyItsHomeIsKnown(@TempDir final Path home) throws IOException {
        final Path maven = Files.createDirectories(home.resolve("bin")).resolve("mvn");
        Files.createFile(maven);
        assertThat(maven.toFile().setExecutable(true)).isTrue();

        assertThat(ArmBuilder.maven(Map.of("MAVEN_HOME", home.toString()))).isEqualTo(maven.toString());
        assertThat(ArmBuilder.maven(Map.of("MAVEN_HOME", home.resolve("gone").toString())))
                .isEqualTo("mvn");
        assertThat(ArmBuilder.maven(Map.of())).isEqualTo("mvn");
    }
}
