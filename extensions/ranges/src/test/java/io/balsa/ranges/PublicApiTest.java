package io.balsa.ranges;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The store is built as any user's service is: on the packages that Balsa exports to everyone. */
class PublicApiTest {
    private static final Pattern EXPORT = Pattern.compile("exports (io\\.balsa[\\w.]*);");
    private static final Pattern USE =
            Pattern.compile("(io\\.balsa(?:\\.[a-z]\\w*)*(?=\\.[A-Z])|picocli|com\\.fasterxml)\\.");

    private static List<String> found(final Pattern pattern, final Path file) throws IOException {
        return pattern.matcher(Files.readString(file, StandardCharsets.UTF_8))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void shouldUseOnlyExportedPackagesOutsideItsCommandLine() throws IOException {
        final List<String> exported = new ArrayList<>(List.of("io.balsa.rocksdb"));
        for (final String module : List.of("core/consensus", "core")) {
            exported.addAll(found(EXPORT, Path.of("../..", module, "src/main/module/module-info.java")));
        }
        final List<String> ofCommands =
                List.of("io.balsa.tools", "io.balsa.tools.setup", "picocli", "com.fasterxml", "io.balsa.ranges.tools");
        final List<Path> sources;
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            sources = files.filter(file -> file.toString().matches(".*[A-Z]\\w*\\.java"))
                    .toList();
        }

        assertThat(sources).isNotEmpty();
        for (final Path source : sources) {
            assertThat(found(USE, source))
                    .as(source.toString())
                    .allMatch(name -> ofCommands.contains(name)
                            ? source.getParent().endsWith("tools")
                            : exported.contains(name) || name.startsWith("io.balsa.ranges"));
        }
    }
}
