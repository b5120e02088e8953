package io.balsa.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.peers.system.CallbackClient;
import io.balsa.bench.stats.LatencyTrack;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RunningLoadTest {
    @Test
    void shouldGiveAllClientsTogetherTheWholeLoad() {
        assertThat(IntStream.range(0, 8).map(i -> RunningLoad.share(64, 8, i))).containsOnly(8);
        assertThat(IntStream.range(0, 3).map(i -> RunningLoad.share(8, 3, i))).containsExactly(3, 3, 2);
        assertThat(IntStream.range(0, 3).map(i -> RunningLoad.share(1, 3, i))).containsExactly(1, 0, 0);
    }

    @Test
    void shouldEndBothLoopsEarlyAndCountAllAnswers() throws InterruptedException {
        final LoadWindow window =
                LoadWindow.of(System.nanoTime(), 0, TimeUnit.HOURS.toNanos(1), TimeUnit.HOURS.toNanos(1));
        final LoadGenerator open =
                LoadGenerator.of(new Echo(), 0, Arrivals.constant(1_000), window, LatencyTrack.unread(), null);
        final LoadGenerator closed = LoadGenerator.of(new Echo(), 2, null, window, LatencyTrack.unread(), null);
        try (RunningLoad load = new RunningLoad(List.of(open, closed))) {
            while (open.completed() == 0 || closed.completed() == 0) {
                assertThat(load.await(System.nanoTime() + 1_000_000)).isTrue();
            }

            load.finish();

            final LoadResult result = load.result();
            assertThat(result.failure(0)).isNull();
            assertThat(result.measuredSeconds()).isLessThan(60);
            assertThat(result.response().total().getTotalCount()).isEqualTo(result.answered());
        }
    }

    private static final class Echo extends CallbackClient {
        @Override
        public boolean offer(final long tag) {
            onAnswer(tag, null);
            return true;
        }

        @Override
        public void close() {}
    }
}
