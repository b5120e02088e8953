package io.balsa.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The profile {@code named-tests} of the parent POM lets a misspelt {@code -Dtest} fail in the module that {@code -pl} names. */
class NamedTestsTest {
    @ParameterizedTest
    @CsvSource({
        "bench, bench, true",
        "bench/, bench, true",
        "./bench/, bench, true",
        "bench, bench/rig, false",
        ":balsa-rig, bench/rig, true",
        ":balsa-bench, bench/rig, false"
    })
    void shouldRequireTheTestOnlyInTheNamedFolder(final String named, final String module, final boolean isRequired)
            throws IOException {
        final String regex = Files.readString(FakeCheckout.REAL.resolve("pom.xml"))
                .replaceFirst("(?s).*<id>named-tests</id>.*?<regex>(.*?)</regex>.*", "$1");

        assertThat(("[" + named + "] /balsa/" + module + " :balsa-" + module.replaceFirst(".*/", "")).matches(regex))
                .isEqualTo(isRequired);
    }
}
