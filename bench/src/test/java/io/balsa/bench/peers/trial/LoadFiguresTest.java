package io.balsa.bench.peers.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadFiguresTest {
    @Test
    void shouldRepeatOnlyAPlainLoadThatWasColdAndHasNotFailed() {
        final PeerLoad plain = PeerLoad.closed(1, 16);

        assertThat(figures(plain, null, 0.2).isWorthRepeating()).isTrue();
        assertThat(figures(plain, null, 0.01).isWorthRepeating()).isFalse();
        assertThat(figures(plain, "missed its rate", 0.2).isWorthRepeating()).isFalse();
        assertThat(figures(PeerLoad.failover(16), null, 0.2).isWorthRepeating()).isFalse();
    }

    private static LoadFigures figures(final PeerLoad load, final String failure, final double compilerShare) {
        return new LoadFigures(load, failure, 1, null, 0, 0, null, null, 0, "", compilerShare, null, Map.of());
    }
}
