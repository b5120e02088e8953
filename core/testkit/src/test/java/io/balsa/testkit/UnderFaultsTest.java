package io.balsa.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** JUnit runs a test once for each seed. */
class UnderFaultsTest {
    @Test
    void shouldRunEachSeedAsATest() {
        assertThat(resultsOf(Passing.class, Map.of())).containsExactly("seed 1 passed", "seed 2 passed");
    }

    @Test
    void shouldTakeTheNumberOfRunsFromAParameter() {
        assertThat(resultsOf(Passing.class, Map.of("balsa.runs", "1"))).containsExactly("seed 1 passed");
    }

    @Test
    void shouldRejectAnInvalidNumberOfRuns() {
        assertThat(resultsOf(Passing.class, Map.of("balsa.runs", "0")))
                .singleElement()
                .asString()
                .contains("failed: too few runs: runs=0");
        assertThat(resultsOf(Passing.class, Map.of("balsa.runs", "many")))
                .singleElement()
                .asString()
                .contains("failed: not a number of runs: balsa.runs=many");
    }

    @Slow
    @Test
    void shouldSkipTheRemainingRunsWhenOneHasFailed() {
        final List<String> results = resultsOf(FailingWithSeedTwo.class, Map.of());

        assertThat(results).hasSize(3).startsWith("seed 1 passed").endsWith("seed 3 skipped");
        assertThat(results.get(1)).startsWith("seed 2 failed: replicas differ").contains("replay(2)", "picture: ");
    }

    private static List<String> resultsOf(final Class<?> tests, final Map<String, String> parameters) {
        final List<String> results = new ArrayList<>();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(tests))
                                .enableImplicitConfigurationParameters(false)
                                .configurationParameters(parameters)
                                .build(),
                        new Results(results));
        return results;
    }

    private record Results(List<String> lines) implements TestExecutionListener {
        @Override
        public void executionSkipped(final TestIdentifier test, final String reason) {
            lines.add(test.getDisplayName() + " skipped");
        }

        @Override
        public void executionFinished(final TestIdentifier test, final TestExecutionResult result) {
            if (test.isTest() || result.getThrowable().isPresent()) {
                lines.add(test.getDisplayName()
                        + result.getThrowable()
                                .map(e -> " failed: " + e.getMessage())
                                .orElse(" passed"));
            }
        }
    }

    /** Only {@link #resultsOf} runs this class and the next one: the build does not look into nested classes. */
    static class Passing {
        @UnderFaults(runs = 2)
        void shouldHaveASeed(final long seed) {
            assertThat(seed).isPositive();
        }
    }

    static class FailingWithSeedTwo {
        @UnderFaults(runs = 3)
        void shouldKeepAllCopiesEqual(final long seed) {
            Simulated.cluster(() -> new Counters() {
                        @Override
                        long step(final String name) {
                            return seed == 2 ? new Random().nextLong() : 1;
                        }
                    })
                    .commands(random -> "a")
                    .check(seed);
        }
    }
}
