package io.balsa.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two releases can communicate if their versions overlap. */
class ProtocolVersionsTest {
    @ParameterizedTest
    @CsvSource({"1, 1, 1, 1, 1", "1, 1, 1, 2, 1", "1, 2, 2, 3, 2", "1, 5, 2, 3, 3", "1, 1, 2, 2, 0", "1, 2, 3, 9, 0"})
    void shouldUseTheNewestCommonVersion(
            final int oldest, final int newest, final int otherOldest, final int otherNewest, final int expected) {
        final ProtocolVersions one = new ProtocolVersions(oldest, newest);
        final ProtocolVersions other = new ProtocolVersions(otherOldest, otherNewest);

        assertThat(one.highestCommon(other)).isEqualTo(expected);
        assertThat(other.highestCommon(one)).isEqualTo(expected);
    }
}
