package io.balsa.node.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.PlacementReport;
import io.balsa.client.hosts.PlacementMarks;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Host 1 watches host 3. */
class HostWatchTest {
    private static final int[] HOSTS = {1, 2, 3};
    private static final int LOOK_MS = 100;

    private boolean isHeard;
    private boolean keepsConnection;
    private final HostWatch watch =
            new HostWatch(1, () -> HOSTS, id -> id != 3 || isHeard, id -> keepsConnection, 4_000);

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "one restart,               1, 3000, 1000, false,",
        "three restarts,            3, 1000, 1000, false,",
        "a crash loop,              4, 200,  3000, false, 2300",
        "a longer crash loop,       9, 200,  3000, false, 5800",
        "restarts with recoveries,  9, 1000, 4000, false,",
        "collections of garbage,    9, 500,  1000, true,",
        "a loop that mostly blocks, 4, 1000, 200,  true,  4600"
    })
    void shouldMissAHostThatIsHeardOnlyWhenItIsRestless(
            final String name,
            final int times,
            final int silentMs,
            final int heardMs,
            final boolean isConnected,
            final @Nullable Long missedMs) {
        keepsConnection = isConnected;
        for (int i = 0; i < times; i++) {
            pass(false, silentMs);
            assertThat(watch.missed(PlacementMarks.NONE)).containsKey(3);
            pass(true, heardMs);
        }

        assertThat(watch.missed(PlacementMarks.NONE).get(3)).isEqualTo(missedMs);

        pass(true, 4_000);
        assertThat(watch.missed(PlacementMarks.NONE)).isEmpty();
    }

    @Test
    void shouldMissNoHostAndCountNoTimeWhileHalfOfThemAreSilent() {
        final HostWatch ofFour = new HostWatch(
                1, () -> new int[] {1, 2, 3, 4}, id -> id == 2 || (id == 3 && isHeard), id -> false, 4_000);

        ofFour.look(9_000, PlacementMarks.NONE);
        assertThat(ofFour.hasMajority()).isFalse();
        assertThat(ofFour.missed(PlacementMarks.NONE)).isEmpty();

        isHeard = true;
        ofFour.look(LOOK_MS, PlacementMarks.NONE);
        assertThat(ofFour.missed(PlacementMarks.NONE)).isEqualTo(Map.of(4, (long) LOOK_MS));
    }

    private void pass(final boolean hears, final int ms) {
        isHeard = hears;
        for (int left = ms; left > 0; left -= LOOK_MS) {
            watch.look(LOOK_MS, PlacementMarks.NONE);
        }
    }

    @Test
    void shouldNeedMoreThanHalfOfTheHostsThatHaveAView() {
        final HostStatus cutOff = host(3, Map.of(1, 900L));

        assertThat(missedByMost(host(1, Map.of(3, 900L)), host(2, Map.of()), cutOff))
                .isEmpty();
        assertThat(missedByMost(host(1, Map.of(3, 900L)), host(2, Map.of(3, 200L)), cutOff))
                .isEqualTo(Map.of(3, 200L));
        assertThat(missedByMost(host(1, Map.of(3, 900L)), host(2, null))).isEqualTo(Map.of(3, 900L));
        assertThat(missedByMost(host(1, Map.of()), host(2, Map.of()))).isEqualTo(Map.of(3, 0L));
    }

    private static Map<Integer, Long> missedByMost(final HostStatus... hosts) {
        return HostWatch.missedByMost(new HostSurvey(List.of(hosts), List.of()), HOSTS);
    }

    private static HostStatus host(final int id, final @Nullable Map<Integer, Long> missedMs) {
        return new HostStatus(id, "", 0, 0, 0, List.of(), true, new PlacementReport(1, "", missedMs));
    }
}
