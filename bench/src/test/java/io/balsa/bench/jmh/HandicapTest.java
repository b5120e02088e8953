package io.balsa.bench.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Runs in a separate JVM, because the share is fixed when the class is loaded. */
@Slow
class HandicapTest {
    /** Runs a thousand operations and prints how many times they really ran. */
    static final class Operations {
        private Operations() {}

        public static void main(final String[] arguments) {
            int done = 0;
            for (int operation = 0; operation < 1_000; operation++) {
                do {
                    done++;
                } while (Handicap.again());
            }
            System.out.print(done);
        }
    }

    private static String run(final double share) throws IOException {
        final Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        Handicap.flag(share),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Operations.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void shouldDoEveryTenthOperationTwiceWhenSlowedByATenth() throws IOException {
        assertThat(Integer.parseInt(run(0.1))).isBetween(1_099, 1_100);
        assertThat(run(0)).isEqualTo("1000");
    }
}
