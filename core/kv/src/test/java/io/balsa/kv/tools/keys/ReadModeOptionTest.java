package io.balsa.kv.tools.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class ReadModeOptionTest {
    private final ReadModeOption option = new ReadModeOption();

    @ParameterizedTest
    @CsvSource({"linearizable,linearizable", "lease,lease", "local,local", "250,local within 250 ms"})
    void shouldReadEachMode(final String text, final String mode) {
        assertThat(option.convert(text)).hasToString(mode);
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", "0", "-5", "86400001", "Local"})
    void shouldNameTheModesWhenThereIsNoSuchMode(final String text) {
        assertThatThrownBy(() -> option.convert(text))
                .isInstanceOf(TypeConversionException.class)
                .hasMessageContaining("no such mode: " + text)
                .hasMessageContaining("linearizable, lease, local");
    }
}
