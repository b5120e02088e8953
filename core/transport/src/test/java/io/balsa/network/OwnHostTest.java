package io.balsa.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** None of these cases sends a packet. */
class OwnHostTest {
    @ParameterizedTest
    @CsvSource({
        "localhost, true, true",
        "127.0.0.9, true, true",
        "[::1], true, true",
        "0.0.0.0, false, true",
        "203.0.113.77, false, false",
        "[2001:db8::77], false, false"
    })
    void shouldTellThisMachineFromAnother(final String host, final boolean isLoopback, final boolean isHere) {
        assertThat(OwnHost.isLoopback(host)).isEqualTo(isLoopback);
        assertThat(OwnHost.isHere(host)).isEqualTo(isHere);
        assertThat(OwnHost.isElsewhere(host, 7400)).isEqualTo(!isHere);
    }
}
