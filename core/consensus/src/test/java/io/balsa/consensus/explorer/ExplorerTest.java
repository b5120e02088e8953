package io.balsa.consensus.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.ScriptProgram;
import io.balsa.testing.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Explores all event orders of tiny clusters up to a small depth. {@code scripts/explore} goes further. */
class ExplorerTest {
    @Test
    void shouldListEveryPlanInTheHelp() {
        assertThat(ScriptProgram.help("explore").replaceAll("\\s+", " "))
                .contains("one of " + String.join(", ", Plan.names()) + ";");
    }

    @Thorough
    @ParameterizedTest
    @CsvSource({
        "election, 3, 7, 5000",
        "election, 2, 12, 5000",
        "storage, 3, 9, 5000",
        "replication, 3, 9, 5000",
        "loss, 3, 9, 50000",
        "joint, 3, 7, 5000",
        "membership, 3, 10, 5000",
        "membership, 2, 14, 500",
        "awaiting, 3, 12, 5000",
        "lease, 3, 6, 5000",
        "expiry, 3, 15, 5000",
        "restart, 3, 10, 30",
        "transfer, 3, 12, 1000",
        "rivals, 3, 8, 5000",
        "mark, 3, 9, 50000",
        "rejoin, 4, 12, 100000",
        "rejoin-voter, 5, 12, 50000",
        "origins, 3, 10, 2000",
        "stamps, 3, 10, 2000",
        "snapshot, 3, 8, 2000",
        "emptied, 3, 9, 50",
        "report, 3, 9, 500",
        "mixed, 3, 10, 1000",
        "rest-work, 3, 100, 4000",
        "rest-reads, 3, 100, 50000",
        "rest-links, 3, 100, 30000",
        "rest-commits, 3, 100, 1500",
        "rest-leaders, 3, 11, 20000",
        "rest-members, 3, 100, 30000",
        "rest-loss, 3, 100, 50000",
        "rest-early, 3, 100, 10000",
        "rest-lease, 3, 100, 20000",
        "lasting-work, 3, 100, 7000",
        "lasting-reads, 3, 100, 100000",
        "lasting-links, 3, 100, 30000",
        "lasting-commits, 3, 100, 6000",
        "lasting-leaders, 3, 11, 20000",
        "lasting-members, 3, 100, 40000",
        "lasting-loss, 3, 100, 200000",
        "lasting-early, 3, 100, 15000",
        "lasting-lease, 3, 100, 30000",
        "firewall-one, 3, 100, 1000",
        "firewall-all, 3, 15, 50000",
        "firewall-expiry, 3, 12, 100000",
        "firewall-restart, 3, 100, 100",
        "kill-backlog, 3, 100, 3000",
        "kill-witness, 3, 100, 30",
        "kill-rest, 3, 100, 8000",
        "stale, 5, 6, 5000"
    })
    void shouldFindNoViolationInAnyWorld(final String plan, final int nodes, final int depth, final int leastStates) {
        explore(plan, nodes, depth, leastStates);
    }

    @Thorough
    @Test
    void shouldFindNoViolationAfterLongLosses() {
        explore("loss", 3, 12, 100_000);
    }

    private static void explore(final String plan, final int nodes, final int depth, final int leastStates) {
        final Explorer.Result result =
                new Explorer(Plan.of(plan, nodes), Integer.MAX_VALUE, (at, count) -> {}).explore(depth);

        assertThat(result.violation())
                .as("replay with: scripts/explore --plan %s --nodes %d --depth %d", plan, nodes, depth)
                .isNull();
        // A very small exploration would prove nothing.
        assertThat(result.states()).as("worlds").isGreaterThan(leastStates);
    }
}
