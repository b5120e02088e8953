package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsensusPageTest {
    @Test
    @Thorough
    void shouldRunTheFirstNodeWithOnlyThisModule(@TempDir final Path folder) throws IOException, InterruptedException {
        final String page = Files.readString(Path.of("../../docs/build/consensus.md"));
        final int start = page.indexOf("import io.balsa");
        final Path source =
                Files.writeString(folder.resolve("FirstNode.java"), page.substring(start, page.indexOf("```", start)));
        final String java =
                Path.of(System.getProperty("java.home"), "bin", "java").toString();

        final Process process = new ProcessBuilder(java, "-cp", "target/classes", source.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(process.inputReader().lines()).contains("applied hello");
        assertThat(process.waitFor()).isZero();
    }
}
