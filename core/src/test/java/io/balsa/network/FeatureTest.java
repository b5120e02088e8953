package io.balsa.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FeatureTest {
    /** Released nodes rely on these versions. */
    @ParameterizedTest
    @CsvSource({
        "RESPONSE_LIMIT, 3, true",
        "COMMAND_VERSIONS, 3, true",
        "TIME_ENTRIES, 3, false",
        "LEASES, 3, false",
        "WITNESSES, 7, true"
    })
    void shouldStayOffForAnOlderMember(final Feature feature, final int version, final boolean waitsForAbsent) {
        assertThat(feature.isBlockedBy(version - 1)).isTrue();
        assertThat(feature.isBlockedBy(version)).isFalse();
        assertThat(feature.isBlockedBy(ProtocolVersions.NONE)).isEqualTo(waitsForAbsent);
    }

    @Test
    void shouldHaveEachFeatureInThisRelease() {
        assertThat(Feature.values()).allMatch(feature -> feature.isIn(ProtocolVersions.SPOKEN.newest()));
    }
}
