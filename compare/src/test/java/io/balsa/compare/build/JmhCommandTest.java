package io.balsa.compare.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.fork.BenchmarkModule;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openjdk.jmh.runner.options.CommandLineOptions;

class JmhCommandTest {
    private static BenchmarkModule expand(final String line) {
        return JmhCommand.expand(new BenchmarkModule(List.of(), List.of())
                .with(JmhCommand.OPTION, List.of(("exec " + line).split(" "))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        -t 4                   | threads       | 4
        -t4                    | threads       | 4
        -f 1 -tg=1,3           | threadGroups  | 1 3
        -bm avgt,ss            | benchmarkMode | avgt ss
        -tu us                 | timeUnit      | us
        -p size=1,2            | param.size    | 1 2
        -jvmArgsAppend -Xint   | jvmArgsAppend | -Xint
        -t ${threads} Parser   | ignored       | exec (-t Parser)
        -jvmArgs  -t 4         | threads       | 4
        .* -rf json            | ignored       | ''
        -f 1 Parser -prof gc   | ignored       | exec (-f Parser -prof)
        Parser                 | hostArgs      | -Da=b --add-opens=m/p=ALL
        """)
    void shouldFollowOrNameEachOption(final String options, final String setting, final String values) {
        assertThat(String.join(
                        " ",
                        expand("-Da=b -cp %classpath --add-opens m/p=ALL org.openjdk.jmh.Main " + options)
                                .values(setting)))
                .isEqualTo(values);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        -cp ${path}              | -ea                    | ''
        ${flags}                 | -ea                    | exec (${flags})
        -javaagent:${agent}=key  | -ea                    | exec (-javaagent:${agent})
        ''                       | -ea                    | ''
        --patch-module m=a       | --patch-module=m=a -ea | ''
        --limit-modules m        | --limit-modules=m -ea  | ''
        """)
    void shouldFindTheMainClassAfterAnyFlag(final String flags, final String followed, final String named) {
        final BenchmarkModule module = expand(flags + " -ea org.openjdk.jmh.Main -t 4");

        assertThat(module.values("threads")).containsExactly("4");
        assertThat(String.join(" ", module.values(BenchmarkModule.HOST_FLAGS))).isEqualTo(followed);
        assertThat(String.join(" ", module.values("ignored"))).isEqualTo(named);
    }

    @Test
    void shouldSplitTheFlagsOfForksAsJmhDoes() throws Exception {
        final String flags = "-Xmx1g \"-Dtitle=two words\"";
        final BenchmarkModule module = new BenchmarkModule(List.of(), List.of())
                .with(JmhCommand.OPTION, List.of("exec", JmhCommand.MAIN, "-jvmArgs", flags));

        assertThat(JmhCommand.expand(module).values("jvmArgs"))
                .containsExactlyElementsOf(
                        new CommandLineOptions("-jvmArgs", flags).getJvmArgs().get());
    }

    @Test
    void shouldNotGuessWhatAnotherMainClassDoes() {
        final BenchmarkModule module = expand("-Xmx1g demo.Main -t 4");

        assertThat(module.optionNames()).containsExactly(BenchmarkModule.HOST_FLAGS, "ignored");
        assertThat(module.values("ignored")).containsExactly("exec (the options that demo.Main sets)");
    }
}
