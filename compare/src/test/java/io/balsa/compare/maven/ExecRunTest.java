package io.balsa.compare.maven;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.build.JmhCommand;
import io.balsa.compare.fork.BenchmarkModule;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import org.codehaus.plexus.util.xml.Xpp3DomBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExecRunTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "${undefined}"})
    void shouldKeepThePlaceOfAnArgumentWithoutAValue(final String value) throws Exception {
        final ExecRun run = new ExecRun(Xpp3DomBuilder.build(
                new StringReader("<c><arguments><a>-jvmArgs</a><a>" + value + "</a><a>Parser</a></arguments></c>")));
        final String text = new BenchmarkModule(List.of(Path.of("a.jar")), run.options()).text();

        assertThat(BenchmarkModule.parse(text, Path.of("modules")).get(0).values(JmhCommand.OPTION))
                .endsWith("-jvmArgs", value, "Parser");
    }
}
