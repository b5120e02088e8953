package io.balsa.ranges.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the {@link HostsRun}. {@code -Dbalsa.seed=N} repeats one run, and {@code -Dbalsa.runs=N} tries more. */
@Slow
class HostsTest {
    private static final Logger EVENTS = Logger.getLogger("io.balsa");

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void shouldKeepAllInvariantsOnHostsUnderFaults() {
        final Level before = EVENTS.getLevel();
        EVENTS.setLevel(Long.getLong("balsa.seed") == null ? Level.OFF : before);
        try {
            final Map<String, Integer> counts = Runs.each(HostsTest.class, 2, 12, seed -> {
                final HostsRun run = new HostsRun(seed);
                run.run();
                return run.overseer;
            });

            assertThat(counts).containsKeys("commits", "splits", "merges", "moved replicas", "rounds of probes");
        } finally {
            EVENTS.setLevel(before);
        }
    }
}
