package io.balsa.tools.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads times in the forms that Balsa and {@code date} print. */
class MomentOptionTest {
    private final MomentOption option = new MomentOption();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-12-24T17:30:00Z",
                "2026-12-24T17:30Z",
                "2026-12-24 17:30:00 UTC",
                "2026-12-24T18:30:00+01:00",
                "2026-12-24 10:30:00 -0700",
                "2026-12-24T18:30:00.000+0100",
                "2026-12-24T18:30:00,000000123+01:00"
            })
    void shouldReadATimeWithItsZone(final String text) {
        assertThat(option.convert(text)).isEqualTo(Instant.parse("2026-12-24T17:30:00Z"));
    }

    @Test
    void shouldNotGuessTheZone() {
        assertThatThrownBy(() -> option.convert("2026-12-24 17:30:00"))
                .hasMessageContainingAll("the time has no zone", "write 2026-12-24T17:30:00Z for UTC");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "yesterday", "2026-12-24", "17:30:00Z", "2026-13-24T17:30:00Z", "+999999999-01-01T00:00Z"})
    void shouldRejectWhatIsNoTime(final String text) {
        assertThatThrownBy(() -> option.convert(text)).hasMessageStartingWith("not a date and a time");
    }
}
