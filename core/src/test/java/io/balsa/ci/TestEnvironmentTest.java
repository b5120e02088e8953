package io.balsa.ci;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.OnlyOnLinux;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The parent POM and {@code scripts/test} give the tests the same environment for every user. */
class TestEnvironmentTest {
    @Test
    void shouldHideTheSettingsOfTheUser() {
        assertThat(System.getenv().keySet()).doesNotContain("BALSA_AT", "BALSA_TLS", "GIT_DIR", "JAVA_TOOL_OPTIONS");
        assertThat(Path.of(System.getenv("GIT_CONFIG_GLOBAL")).toFile().length())
                .isZero();
        assertThat(System.getProperties()).containsEntry("user.language", "en").containsEntry("user.country", "US");
    }

    @OnlyOnLinux("a C library that translates its errors")
    @Test
    void shouldGetErrorsOfTheSystemInEnglish() {
        assertThat(System.getenv("LC_ALL")).isEqualTo("C.UTF-8");
    }
}
