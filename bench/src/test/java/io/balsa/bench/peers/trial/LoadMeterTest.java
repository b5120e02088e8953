package io.balsa.bench.peers.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LoadMeterTest {
    @Test
    void shouldGiveAllClientsTogetherTheWholeLoad() {
        assertThat(IntStream.range(0, 8).map(i -> LoadMeter.share(64, 8, i))).containsOnly(8);
        assertThat(IntStream.range(0, 3).map(i -> LoadMeter.share(8, 3, i))).containsExactly(3, 3, 2);
        assertThat(IntStream.range(0, 3).map(i -> LoadMeter.share(1, 3, i))).containsExactly(1, 0, 0);
    }
}
