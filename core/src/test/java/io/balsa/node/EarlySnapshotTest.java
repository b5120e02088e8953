package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A replica with a long log takes a snapshot when it is idle or stops. Group 1 has a long log, and group 2 a short one. */
@Slow
class EarlySnapshotTest extends CountingHosts {
    private static final int MANY = 10_500;

    @Test
    void shouldStartFromASnapshotAfterACleanStop() {
        fill();

        hosts.stop(1);

        final RaftHost again = hosts.start(1);
        assertThat(addToAll(1)).containsExactly(MANY + 1L, 2L);
        assertThat(again.group(1).status().snapshotIndex()).isGreaterThanOrEqualTo(MANY);
        assertThat(again.group(2).status().snapshotIndex()).isZero();
    }

    @Thorough
    @Test
    void shouldTakeASnapshotWhenAGroupRests() {
        fill();

        Spin.until(() -> hosts.host(1).group(1).status().snapshotIndex() >= MANY);

        assertThat(hosts.host(1).group(2).status().snapshotIndex()).isZero();
    }

    private void fill() {
        start(1, config -> config);
        hosts.create(IntStream.of(1, 2), 1);
        add(1, 2);
        for (int batch = 0; batch < MANY / 100; batch++) {
            IntStream.range(0, 100)
                    .mapToObj(i -> hosts.host(1).group(1).submit(CountingMachine.ADD))
                    .toList()
                    .forEach(Spin::join);
        }
    }
}
