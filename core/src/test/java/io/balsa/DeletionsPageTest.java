package io.balsa;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Checkout;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class DeletionsPageTest {
    private static final Path CHECKLIST = Path.of("../core/src/test/java/io/balsa/deletions.md");
    private static final Pattern DELETES = Pattern.compile(
            "(disk|disk\\(\\)|Files|Folders|IoUtil)\\s*(\\.|::)(delete|rename|move)"
                    + "|REPLACE_EXISTING|TRUNCATE_EXISTING|\\.(deleteRange|deleteFilesInRanges|dropColumnFamily|destroyDB)\\(");

    @ParameterizedTest
    @ValueSource(strings = {"core", "rocksdb", "ranges"})
    void shouldNameEachClassThatDeletesFiles(final String module) throws IOException {
        // FileDisk only executes the calls of the others.
        final String page = Files.readString(CHECKLIST) + "`FileDisk`";
        for (final Path file : Checkout.sources(module)) {
            final String name = file.getFileName().toString().replace(".java", "");
            assertThat(page.contains("`" + name + "`")
                            || !DELETES.matcher(Files.readString(file)).find())
                    .as("%s deletes or replaces files; add it to %s, with its proof", name, CHECKLIST)
                    .isTrue();
        }
    }
}
