package io.balsa.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

class CommandLinesTest {
    private final StringWriter errors = new StringWriter();
    private final Put put = new Put();

    @Command(name = "put")
    static final class Put implements Runnable {
        final List<String> stored = new ArrayList<>();

        @Parameters
        String[] words;

        @Override
        public void run() {
            stored.addAll(List.of(words));
        }
    }

    private int run(final String... arguments) {
        return CommandLines.run(CommandLines.of(put).setErr(new PrintWriter(errors)), System.out, arguments);
    }

    @Test
    void shouldPassOnText() {
        assertThat(run("Zürich", "??")).isZero();

        assertThat(put.stored).containsExactly("Zürich", "??");
    }

    @Test
    void shouldRefuseAnArgumentThatJavaCouldNotDecode() {
        assertThat(run("city", "Z\uFFFD\uFFFDrich")).isEqualTo(2);

        assertThat(put.stored).isEmpty();
        assertThat(errors.toString()).contains("number=2", "LC_ALL=C.UTF-8");
    }

    @Test
    void shouldRefuseAnUndecodedValueThatIsNoArgument() {
        final CommandLine.Model.CommandSpec login = CommandLine.Model.CommandSpec.wrapWithoutInspection(
                        (Runnable) () -> put.stored.add("ran"))
                .addOption(CommandLine.Model.OptionSpec.builder("--password")
                        .type(char[].class)
                        .defaultValue("p\uFFFDss")
                        .build());

        assertThat(CommandLines.run(CommandLines.of(login).setErr(new PrintWriter(errors)), System.out))
                .isEqualTo(2);

        assertThat(put.stored).isEmpty();
        assertThat(errors.toString()).contains("option=--password").doesNotContain("p\uFFFDss");
    }
}
