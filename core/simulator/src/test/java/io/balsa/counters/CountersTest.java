package io.balsa.counters;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.EndToEnd;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that requests cost exactly what {@code results/counters.txt} says. So each change of the cost is reviewed. */
@ExtendWith(QuietNodes.class)
class CountersTest {
    private static final CounterRun RUN = new CounterRun();

    static List<String> scenarios() {
        return Scenario.all().stream().map(Scenario::name).toList();
    }

    @EndToEnd("simulator")
    @ParameterizedTest
    @MethodSource("scenarios")
    void shouldHaveTheCostsInTheFile(final String name) throws IOException {
        final CounterTable now = new CounterTable();

        now.put(name, RUN.count(Scenario.of(name)));

        assertSameAsInFile(now, name);
    }

    @Thorough
    @Test
    void shouldHaveTheCostsOfHostsInTheFile() throws IOException {
        final CounterTable now = new CounterTable();
        now.putHosts();

        assertThat(now.scenarios()).hasSize(4);
        for (final String name : now.scenarios()) {
            assertSameAsInFile(now.of(name), name);
        }
    }

    private static void assertSameAsInFile(final CounterTable now, final String name) throws IOException {
        final List<String> differences =
                CounterTable.read(CounterTable.file()).of(name).differences(now);
        assertThat(differences)
                .withFailMessage(() -> String.join("\n", differences)
                        + "\nif the change is intended, run scripts/counters --accept and explain it in the commit")
                .isEmpty();
    }

    @Test
    void shouldHaveTheScenariosInTheFile() throws IOException {
        assertThat(CounterTable.read(CounterTable.file()).scenarios())
                .filteredOn(name -> !name.endsWith(CounterTable.HOSTS) && !name.startsWith(CounterTable.RANGES))
                .containsExactlyElementsOf(scenarios());
    }
}
