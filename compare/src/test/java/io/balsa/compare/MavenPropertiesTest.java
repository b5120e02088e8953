package io.balsa.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MavenPropertiesTest {
    private final MavenProperties properties =
            new MavenProperties("--event", "--seconds", "--across-machines", "--cannot-tell");
    private final Properties given = new Properties();
    private final List<String> notes = new ArrayList<>();

    @Test
    void shouldHaveEachPropertyOfTheManual() throws IOException {
        assertThat(Pattern.compile("-D(versus\\.\\w+)")
                        .matcher(Files.readString(Path.of("README.md")) + Files.readString(Path.of("method.md")))
                        .results())
                .isNotEmpty()
                .allSatisfy(found -> assertThat(found.group(1)).matches(properties::has));
    }

    @Test
    void shouldTurnPropertiesIntoFlagsAndBack() {
        given.putAll(Map.of(
                "versus.newJvmArgs", " -Xint  -Da=b", "margin", "2", "base", "", "versus.version", "1", "other", "1"));

        assertThat(MavenProperties.arguments(properties.read(given, notes::add)))
                .containsExactly("--margin=2", "--new-jvm-arg=-Xint", "--new-jvm-arg=-Da=b");
        assertThat(properties.translate("--allocation-margin, --base, --help"))
                .isEqualTo("-Dversus.allocationMargin, -Dbase, --help");
    }

    @ParameterizedTest
    @ValueSource(strings = {"versus.newJDK", "versus.margin", "versus.iteration-ms", "versus.build"})
    void shouldNameAnUnknownProperty(final String name) {
        given.setProperty(name, "1");

        assertThat(properties.read(given, notes::add)).isEmpty();
        assertThat(notes).singleElement().asString().contains("not used", "found=-D" + name, "versus.newJdk");
    }
}
