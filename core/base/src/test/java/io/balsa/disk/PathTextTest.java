package io.balsa.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Checkout;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PathTextTest {
    @Test
    void shouldNameTheScriptsOnlyInACheckout(@TempDir final Path installed) {
        final String home = System.getProperty("balsa.home");
        try {
            System.setProperty("balsa.home", "../..");
            assertThat(PathText.command("log dump")).isEqualTo("scripts/log dump");
            System.setProperty("balsa.home", installed.toString());
            assertThat(PathText.command("log dump")).isEqualTo("balsa log dump");
        } finally {
            System.getProperties().compute("balsa.home", (key, value) -> home);
        }
    }

    /** The package has no folder {@code scripts}. */
    @Slow
    @Test
    void shouldLeaveTheNamesOfScriptsInMessagesToThisClass() throws IOException {
        final List<String> lines = new ArrayList<>();
        for (final Path file : Checkout.sources("core", "etcd", "ranges", "rocksdb", "compare")) {
            lines.addAll(file.endsWith("PathText.java") ? List.of() : Files.readAllLines(file));
        }

        assertThat(lines).isNotEmpty().noneMatch(line -> line.matches("[^*]*\"(?!In a checkout)[^\"]*scripts/.*"));
    }
}
