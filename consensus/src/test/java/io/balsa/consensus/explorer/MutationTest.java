package io.balsa.consensus.explorer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The explorer must find planted bugs. Only then is a result without violations meaningful. */
class MutationTest {
    private static final Path HOME = Path.of("..");
    private static final Path SOURCES = Path.of("src/main/java");
    private static final int MAX_STATES = 2_000_000;

    @TempDir
    private Path work;

    @Thorough
    @ParameterizedTest
    @CsvSource({
        "nodes/one-half-of-joint-quorum, joint, 4, election safety",
        "vote-for-another-history, origins, 2, votes for another history",
        "leader-of-another-history, origins, 4, mixed histories",
        "commit-of-another-history, origins, 2, false commit",
        "stamps-not-compared, stamps, 4, mixed histories",
        "snapshot-of-another-history, snapshot, 1, false commit",
        "emptied-node-campaigns, emptied, 4, leader completeness",
        "emptied-node-elects-another, emptied, 4, leader completeness",
        "accidental-match-believed, origins, 4, mixed histories",
        "transfer-from-another-history, transfer, 5, campaigns for another history",
        "transfer-from-a-rival, rivals, 3, campaigns for a rival",
        "rival-leader-followed, rivals, 2, two leaders in one term",
        "mark-trusted-for-another-entry, mark, 7, state machine safety",
        "mark-trusted-after-a-loss, mark, 7, state machine safety",
        "mark-never-trusted, mark, 6, marks",
        "lease-ignores-a-late-tick, expiry, 13, linearizable reads",
        "lease-ignores-clock-drift, expiry, 13, linearizable reads",
        "lease-forgotten-in-a-restart, restart, 8, linearizable reads",
        "report-before-the-term, report, 7, early report",
        "forbidden-lease-used, mixed, 9, linearizable reads",
        "membership-before-its-mark, membership, 3, marks",
        "message-before-the-mark-is-cleared, loss, 12, marks",
        "rest-outlives-the-leader, rest-members, 2, endless rest",
        "refused-wake-forgotten, rest-members, 4, endless rest",
        "removed-member-sleeps, rest-members, 7, endless rest",
        "rest-without-a-quorum, rest-links, 2, endless rest",
        "returned-member-left-behind, rest-links, 8, endless rest",
        "rest-under-a-silent-host, rest-links, 2, endless rest",
        "rest-with-a-waiting-read, rest-reads, 2, endless rest",
        "lease-forgotten-after-a-rest, rest-lease, 11, linearizable reads",
        "owed-commit-forgotten, lasting-commits, 5, endless rest",
        "woken-follower-counts-as-asleep, lasting-reads, 7, endless rest",
        "plain-rest-counts-as-lasting, upgrade-work, 7, endless rest",
        "refusal-ends-a-lease, firewall-all, 12, linearizable reads",
        "old-leader-has-no-lease, firewall-old, 9, linearizable reads",
        "marked-round-forgotten-in-a-restart, firewall-restart, 10, linearizable reads",
        "refusal-skips-the-pre-vote, firewall-one, 1, needless election",
        "contest-without-a-loser, kill-rest, 9, slow failover",
        "early-request-forgotten, kill-witness, 6, slow failover",
        "repaired-node-votes, loss, 5, election safety",
        "commit-believed-of-a-later-term, stale, 5, early report"
    })
    void shouldFindTheShortestPathToAPlantedBug(
            final String mutation, final String plan, final int length, final String property) throws Exception {
        find(mutation, plan, length, property);
    }

    @Thorough
    @ParameterizedTest
    @CsvSource({
        "nodes/vote-not-persisted, election, 9, election safety",
        "old-term-committed-by-count, replication, 13, leader completeness",
        "ack-by-index, storage, 11, durability",
        "former-leader-obeyed, loss, 12, leader completeness",
        "voter-rejoins-like-a-learner, rejoin-voter, 12, leader completeness",
        "campaign-two-changes-behind, awaiting, 11, leader completeness",
        "lease-kept-on-transfer, lease, 8, linearizable reads",
        "read-without-a-round, membership, 13, linearizable reads"
    })
    void shouldFindALongPathToAPlantedBug(
            final String mutation, final String plan, final int length, final String property) throws Exception {
        find(mutation, plan, length, property);
    }

    private static void find(final String mutation, final String plan, final int length, final String property)
            throws Exception {
        final Mutant mutant = new Mutant(Mutant.patchOf(HOME, mutation), SOURCES);

        final String report = (String) mutant.load(Probe.class.getName())
                .getMethod("explore", String.class, int.class)
                .invoke(null, plan, MAX_STATES);

        System.out.println(mutation + ": " + report.lines().findFirst().orElse(""));
        assertThat(report)
                .as("replay with: scripts/explore --mutation %s --plan %s", mutation, plan)
                .startsWith("length=" + length + " ")
                .contains(property)
                .contains("add-nodes ");
    }

    @Test
    void shouldRejectAPatchThatDoesNotApply() throws IOException {
        final Path patch = work.resolve("old.patch");
        Files.writeString(patch, """
            --- io/balsa/consensus/Voter.java
            +++ io/balsa/consensus/Voter.java
            @@
            -        what is not there
            +        what would be
            """);

        assertThatThrownBy(() -> new Mutant(patch, SOURCES))
                .hasMessageContaining("a patch must apply in exactly one place");
    }

    /** Runs with the classes of the mutant. It returns text, because its objects have different classes. */
    public static final class Probe {
        private Probe() {}

        /** Returns the result of the exploration, and the scenario. */
        public static String explore(final String name, final int maxStates) {
            final Plan plan = Plan.of(name, 3);
            final Explorer.Result result = new Explorer(plan, maxStates, (at, count) -> {}).explore(Integer.MAX_VALUE);
            return "length=" + result.depth() + " states=" + result.states() + " core-runs=" + result.coreRuns() + " "
                    + result.violation() + "\n"
                    + (result.violation() == null ? "" : ScenarioScript.of(plan, result));
        }
    }
}
