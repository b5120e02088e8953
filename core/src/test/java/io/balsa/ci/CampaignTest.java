package io.balsa.ci;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.ci.FakeCheckout.Outcome;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Slow;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code scripts/campaign} publishes only complete figures of one commit. */
@OnlyOnLinux("the fake checkout needs bash and the GNU tools")
@Slow
class CampaignTest {
    /** Writes a run into the folder of the last argument. {@code $SAID} replaces what it says about its systems. */
    private static final String BENCH = """
        run=${!#}/run
        mkdir -p "$run/report" && touch "$run"/report/{report.md,latency.svg}
        echo "${SAID-systems measured: 5 of 5}"
        """;

    private FakeCheckout checkout;

    @BeforeEach
    void create(@TempDir final Path folder) throws Exception {
        checkout = new FakeCheckout(folder);
        checkout.copy(Path.of("scripts/campaign"));
        checkout.program("scripts/bench", BENCH);
        checkout.program("scripts/verdict-times", "");
        checkout.write("docs/pictures/latency.svg", "old");
        checkout.commit(0);
    }

    @Test
    void shouldFillThePagesOnlyIfAllPartsAreOfThisCommit() throws Exception {
        assertThat(checkout.succeed("scripts/campaign").callsOf("balsa.accept")).hasSize(1);
        assertThat(checkout.succeed("scripts/campaign feed").callsOf("balsa.accept"))
                .hasSize(1);
        checkout.commit(1);

        final Outcome outcome = checkout.run("scripts/campaign verdict");

        assertThat(outcome.exitCode()).isOne();
        assertThat(outcome.output()).contains("scripts/campaign peers feed etcd");
        assertThat(outcome.callsOf("balsa.accept")).isEmpty();
        checkout.succeed("git diff --exit-code results/campaign/README.md");
    }

    @ParameterizedTest
    @ValueSource(strings = {"systems measured: 4 of 5", "systems measured: 1 of 10", ""})
    void shouldSaveAPartOnlyIfAllItsSystemsWereMeasured(final String said) throws Exception {
        final Outcome outcome = checkout.run("SAID='" + said + "' scripts/campaign peers");

        assertThat(outcome.exitCode()).isOne();
        assertThat(outcome.output()).contains("not all systems were measured");
        checkout.succeed("git diff --exit-code && test ! -e results/campaign/peers");
    }
}
