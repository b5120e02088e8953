package io.balsa.bench.tune;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialLoadTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "near nodes,                      256, 0.0002, 0.002, 256",
        "distant nodes,                   256, 0.040,  0.080, 1024",
        "distant nodes and a full link,   1024, 0.040, 0.120, 1024",
        "distant nodes and a slow service, 256, 0.040, 2.5,   256",
        "a few callers,                   16,  0.040,  0.041, 16",
        "the largest load,                2048, 0.040, 0.041, 4096",
        "a larger load of the profile,    8192, 0.040, 0.041, 8192"
    })
    void shouldGrowOnlyWhileTheCommandsWaitForTheirRoundTrip(
            final String name, final int outstanding, final double roundTrip, final double median, final int expected) {
        assertThat(TrialLoad.shortest(outstanding).filling(roundTrip, median).outstanding())
                .isEqualTo(expected);
    }

    @Test
    void shouldLastManyRoundTripsEvenInAShortSearch() {
        final TrialLoad distant = TrialLoad.shortest(256).filling(0.2, 0.2);

        assertThat(distant.within(60, 1).closedSeconds()).isEqualTo(3);
        assertThat(distant.filling(0.001, 0.1).seconds())
                .as("a slow round trip of cold code is forgotten")
                .isEqualTo(TrialLoad.shortest(256).seconds());
    }
}
