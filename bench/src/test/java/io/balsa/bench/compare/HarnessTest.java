package io.balsa.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class HarnessTest {
    /** A new module of the suite fails this test until it has the mark. An earlier build would lack it, or have another version. */
    @Test
    void shouldCopyAllModulesOfTheSuiteButNotTheLibrary(@TempDir final Path folder) throws IOException {
        final List<Path> classPath = Stream.of(
                        System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();
        final Path jar = Harness.copy(List.of(Harness.copy(classPath, folder)), folder);

        final Set<String> used = new TreeSet<>();
        try (ZipFile harness = new ZipFile(jar.toFile())) {
            for (final ZipEntry entry : Collections.list(harness.entries())) {
                Pattern.compile("L(io/balsa/[\\w/$]+);")
                        .matcher(new String(harness.getInputStream(entry).readAllBytes(), StandardCharsets.ISO_8859_1))
                        .results()
                        .forEach(type -> used.add(type.group(1) + ".class"));
            }
            assertThat(used)
                    .contains("io/balsa/rig/Child.class", "io/balsa/node/RaftNode.class")
                    .allSatisfy(file ->
                            assertThat(harness.getEntry(file) == null).as(file).isEqualTo(isOfLibrary(file)));
        }
    }

    private static boolean isOfLibrary(final String file) {
        return Stream.of("core", "core/consensus")
                .anyMatch(module -> Files.exists(Path.of("..", module, "target/classes", file)));
    }
}
