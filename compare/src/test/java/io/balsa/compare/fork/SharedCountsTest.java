package io.balsa.compare.fork;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SharedCountsTest {
    private static final BenchmarkModule PLAIN = new BenchmarkModule(List.of(), List.of());

    @Test
    void shouldGiveBothBuildsTheCountsThatTheNewOneHasChanged() {
        final SharedCounts shared = SharedCounts.between(
                Map.of("threads", "1", "batchSize", "5", "threadGroups", "1,1"),
                Map.of("threads", "max", "batchSize", "5", "threadGroups", "3,1"));

        assertThat(shared.applyTo(PLAIN).jmhOptions(ForkPlan.Mode.RATE)).containsExactly("-tg", "3,1", "-t", "max");
        assertThat(shared.remarks())
                .hasSize(2)
                .contains("both builds ran with the new build's threads: old=1, new=max");
    }

    @Test
    void shouldShareNothingWhenAGroupHasOtherMethods() {
        assertThat(SharedCounts.between(Map.of("threadGroups", "1,1"), Map.of("threadGroups", "1,1,1")))
                .isEqualTo(SharedCounts.NONE);
    }
}
