package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Thorough;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class StoreCommandTest {
    private final StringWriter text = new StringWriter();

    @Test
    @Thorough
    void shouldShowEachRequestForEachSize() {
        assertThat(run("store", "--keys", "1000,2000")).as("%s", text).isZero();
        assertThat(text.toString()).containsPattern("1.000 keys \\| +2.000 keys");
        for (final String request : new String[] {"last key", "grant a lease", "log in", "compact all history"}) {
            assertThat(text.toString()).containsPattern(request + "( +\\|( +[0-9.,]+){5}){2}");
        }
    }

    @Test
    void shouldRejectSizesOutOfRange() {
        assertThat(run("store", "--keys", "999")).isEqualTo(Main.EXIT_USAGE);
        assertThat(run("store", "--keys", "2000000000")).isEqualTo(Main.EXIT_USAGE);
        assertThat(run("store", "--response-bytes", "1")).isEqualTo(Main.EXIT_USAGE);
        assertThat(text.toString()).contains("--keys must be 1000 to", "--response-bytes must be");
    }

    private int run(final String... arguments) {
        final PrintWriter writer = new PrintWriter(text);
        return Main.run(Main.commandLine().setOut(writer).setErr(writer), arguments);
    }
}
