package io.balsa.kv.tools.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.balsa.client.StateDifference;
import io.balsa.client.StatusReport;
import io.balsa.codec.sbe.client.NodeRole;
import io.balsa.codec.sbe.client.SyncMode;
import io.balsa.monitoring.TimeDistribution;
import io.balsa.node.settings.ReplicaConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusTableTest {
    private long origin = 0xabc_0000_0000L;
    private int commandVersion;
    private int newestCommandVersion;
    private StateDifference difference = StateDifference.NONE;
    private int zone;
    private boolean needsTwoZones;
    private boolean isWitness;
    private boolean isRejoining;

    @Test
    void shouldNameTheNodesThatDoNotVoteYet() {
        final StatusTable table = new StatusTable();
        table.add(1, "a", 41, report(1, NodeRole.LEADER, 3, 1, 9, 9, 9, 0));
        isRejoining = true;
        table.add(2, "b", 42, report(2, NodeRole.FOLLOWER, 3, 1, 9, 9, 9, 0));

        assertThat(table.lines(200)).last().asString().contains("do not vote").endsWith("nodes=[2]");
        assertThat(table.json(List.of())).containsSubsequence("\"rejoining\":false", "\"rejoining\":true");
    }

    @Test
    void shouldPrintSilentNodesAndNotesAsJson() throws IOException {
        final StatusTable table = new StatusTable();
        table.add(1, "a", 41, report(1, NodeRole.LEADER, 3, 1, 9, 9, 7, 0));
        table.add(2, "b", 0, null);

        final JsonNode json = new ObjectMapper().readTree(table.json(List.of("a \"note\"")));

        assertThat(json.at("/nodes/0/role").asText()).isEqualTo("leader");
        assertThat(json.at("/nodes/0/lag").asLong()).isEqualTo(2);
        assertThat(json.at("/nodes/1")).hasToString("{\"nodeId\":2,\"address\":\"b\",\"answers\":false}");
        assertThat(json.at("/notes/0").asText()).isEqualTo("a \"note\"");
    }

    @Test
    void shouldNameAWitnessAndIgnoreItsZoneAndVersions() {
        final StatusTable table = new StatusTable();
        commandVersion = 3;
        newestCommandVersion = 3;
        table.add(1, "a", 41, report(1, NodeRole.LEADER, 3, 1, 9, 9, 9, 0));
        isWitness = true;
        zone = 2;
        commandVersion = 0;
        newestCommandVersion = ReplicaConfig.WITNESS_VERSION;
        table.add(2, "b", 42, report(2, NodeRole.FOLLOWER, 3, 1, 9, 9, 9, 0));

        assertThat(table.lines(80)).hasSize(3).last().asString().contains("witness");
    }

    @Test
    void shouldSayHowToContinueWhenCommitsNeedAZoneThatDoesNotAnswer() {
        final StatusTable table = new StatusTable();
        zone = 1;
        table.add(1, "a", 41, report(1, NodeRole.FOLLOWER, 3, 2, 9, 8, 8, 0));
        assertThat(table.lines(80)).last().asString().startsWith("Commits need only a majority");

        needsTwoZones = true;
        table.add(2, "b", 42, report(2, NodeRole.LEADER, 3, 2, 9, 9, 9, 0));
        assertThat(table.lines(80)).last().asString().endsWith("cluster zones lift");

        zone = 5;
        table.add(3, "c", 43, report(3, NodeRole.FOLLOWER, 3, 2, 9, 9, 9, 0));
        assertThat(table.lines(80)).last().isEqualTo("Commits need two zones: nodes by zone={1=[1, 2], 5=[3]}");
    }

    @Test
    void shouldAlignColumnsWhenNodesDiffer() {
        final StatusTable table = new StatusTable();
        table.add(1, "127.0.0.1:7401", 41, report(1, NodeRole.FOLLOWER, 3, 2, 990, 980, 970, 61_000));
        table.add(2, "127.0.0.1:7403", 42, report(2, NodeRole.LEADER, 3, 2, 1_000, 990, 985, 3_600_000));
        table.add(3, "127.0.0.1:7405", 0, null);
        table.add(4, "127.0.0.1:7407", 12_345, null);
        table.add(5, "127.0.0.1:7409", 45, report(5, NodeRole.PRE_CANDIDATE, 3, 0, 10, 10, 10, 900));

        assertThat(table.lines(Integer.MAX_VALUE))
                .containsExactly(
                        "node  role           term  leader      log  commit  applied  lag         sync  mapped "
                                + " off-heap  uptime    pid  origin    clients",
                        "1     follower          3       2   1..990     980      970   30  every_batch   256MB      "
                                + " 5MB    1m1s     41  00000abc  127.0.0.1:7401",
                        "2     leader            3       2  1..1000     990      985   15  every_batch   256MB      "
                                + " 5MB    1h0m     42  00000abc  127.0.0.1:7403",
                        "3     down              -       -        -       -        -    -            -       -        "
                                + " -       -      -  -         127.0.0.1:7405",
                        "4     no answer         -       -        -       -        -    -            -       -        "
                                + " -       -  12345  -         127.0.0.1:7407",
                        "5     pre-candidate     3       -    1..10      10       10  990  every_batch   256MB      "
                                + " 5MB      0s     45  00000abc  127.0.0.1:7409");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0s",
        "59999, 59s",
        "60000, 1m0s",
        "3599000, 59m59s",
        "3600000, 1h0m",
        "86400000, 1d0h",
        "90000000, 1d1h"
    })
    void shouldShowTwoUnitsWhenUptimeIsLong(final long millis, final String expected) {
        assertThat(StatusTable.uptime(Duration.ofMillis(millis))).isEqualTo(expected);
    }

    @Test
    void shouldShowNoIdWhenANodeDoesNotAnswerAtItsAddress() {
        final StatusTable table = new StatusTable();
        table.add(0, "10.0.0.1:7401", 0, null);

        assertThat(table.lines(Integer.MAX_VALUE).get(1)).startsWith("-     no answer ");
    }

    @Test
    void shouldOmitTheLeastImportantColumnsWhenTheTerminalIsNarrow() {
        final StatusTable table = new StatusTable();
        table.add(
                1,
                "127.0.0.1:7401",
                41,
                report(1, NodeRole.PRE_CANDIDATE, 3, 2, 99_999_990, 99_999_980, 99_999_970, 0));

        assertThat(table.lines(80))
                .allMatch(line -> line.length() <= 80)
                .first(STRING)
                .contains("node", "role", "term", "commit", "applied", "lag", "clients")
                .doesNotContain("mapped");
    }

    @Test
    void shouldWarnWhenLogsHaveDifferentOrigins() {
        final StatusTable table = new StatusTable();
        table.add(1, "127.0.0.1:7401", 41, report(1, NodeRole.FOLLOWER, 1, 0, 9, 9, 9, 0));
        origin = 0xdef_0000_0000L;
        table.add(2, "127.0.0.1:7403", 42, report(2, NodeRole.LEADER, 1, 2, 9, 9, 9, 0));
        table.add(3, "127.0.0.1:7405", 43, report(3, NodeRole.FOLLOWER, 1, 2, 9, 9, 9, 0));

        assertThat(table.lines(Integer.MAX_VALUE))
                .anyMatch(line -> line.endsWith("nodes by origin={00000abc=[1], 00000def=[2, 3]}"));
    }

    @Test
    void shouldNameTheNodesThatHoldBackANewVersionOfCommands() {
        final StatusTable table = new StatusTable();
        table.add(1, "127.0.0.1:7401", 41, report(1, NodeRole.FOLLOWER, 1, 2, 9, 9, 9, 0));
        table.add(3, "127.0.0.1:7405", 0, null);
        assertThat(table.lines(Integer.MAX_VALUE)).hasSize(3);

        newestCommandVersion = 2;
        table.add(2, "127.0.0.1:7403", 42, report(2, NodeRole.LEADER, 1, 2, 9, 9, 9, 0));
        assertThat(table.lines(Integer.MAX_VALUE))
                .anyMatch(line ->
                        line.startsWith("Command version 2 is not active yet.") && line.endsWith("nodes=[1, 3]"));

        final StatusTable fromElsewhere = new StatusTable();
        fromElsewhere.add(0, "10.0.0.1:7401", 0, null);
        fromElsewhere.add(2, "10.0.0.2:7401", 0, report(2, NodeRole.PRE_CANDIDATE, 1, 0, 0, 0, 0, 0));
        assertThat(fromElsewhere.lines(Integer.MAX_VALUE))
                .as("a new cluster without a leader")
                .hasSize(3);
        fromElsewhere.add(3, "10.0.0.3:7401", 0, report(3, NodeRole.LEADER, 1, 3, 9, 9, 9, 0));
        assertThat(fromElsewhere.lines(Integer.MAX_VALUE)).anyMatch(line -> line.endsWith("nodes=[10.0.0.1:7401]"));

        commandVersion = 2;
        final StatusTable later = new StatusTable();
        later.add(2, "127.0.0.1:7403", 42, report(2, NodeRole.LEADER, 1, 2, 9, 9, 9, 0));
        newestCommandVersion = 0;
        later.add(4, "127.0.0.1:7407", 44, report(4, NodeRole.FOLLOWER, 1, 2, 9, 9, 9, 0));
        assertThat(later.lines(Integer.MAX_VALUE))
                .as("a node that was held too late")
                .hasSize(5)
                .last()
                .asString()
                .contains("version 2 is already active", "max.command.version", "too late: nodes=[4]");
        commandVersion = 0;
        later.add(5, "127.0.0.1:7409", 45, report(5, NodeRole.FOLLOWER, 1, 2, 9, 9, 9, 0));
        assertThat(later.lines(Integer.MAX_VALUE))
                .anyMatch(line -> line.startsWith("Command version 2 is active. These nodes are too old for it.")
                        && line.endsWith("nodes=[5]"));
    }

    @Test
    void shouldNameTheWrongNodeWhenStatesDiffer() {
        assertThat(linesWithDifferences(2, 1, 1))
                .endsWith(
                        "The states of the nodes differ, although they have applied the same entries: last equal"
                                + " index=20000, first different index=30000",
                        "For each node, the number of members with a different state: {1=2, 2=1, 3=1}",
                        "Replace these nodes, because they differ from most others: nodes=[1]");
    }

    /** Otherwise, the last correct copy could be deleted. */
    @ParameterizedTest
    @CsvSource({"1,1,0", "2,2,2"})
    void shouldNameNoNodeWhenNoMajorityAgrees(final int first, final int second, final int third) {
        assertThat(linesWithDifferences(first, second, third))
                .anyMatch(line -> line.startsWith("These numbers do not show which nodes are wrong."))
                .noneMatch(line -> line.startsWith("Replace"));
    }

    /** @param counts number of members that each node differs from */
    private List<String> linesWithDifferences(final int... counts) {
        final StatusTable table = new StatusTable();
        for (int i = 0; i < counts.length; i++) {
            difference = counts[i] == 0 ? StateDifference.NONE : new StateDifference(counts[i], 20_000, 30_000 + i);
            final NodeRole role = i == 0 ? NodeRole.LEADER : NodeRole.FOLLOWER;
            table.add(i + 1, "127.0.0.1:740" + i, 41 + i, report(i + 1, role, 1, 1, 9, 9, 9, 0));
        }
        return table.lines(Integer.MAX_VALUE);
    }

    private StatusReport report(
            final int nodeId,
            final NodeRole role,
            final long term,
            final int leaderId,
            final long lastIndex,
            final long commitIndex,
            final long appliedIndex,
            final long uptimeMs) {
        return new StatusReport(
                7,
                nodeId,
                role,
                term,
                leaderId,
                1,
                lastIndex,
                commitIndex,
                appliedIndex,
                0,
                0,
                SyncMode.EVERY_BATCH,
                40 + nodeId,
                uptimeMs,
                0,
                0,
                0,
                0,
                0,
                0,
                256L << 20,
                5L << 20,
                0,
                0,
                0,
                0,
                0,
                0,
                "/data",
                origin,
                commandVersion,
                newestCommandVersion,
                TimeDistribution.EMPTY,
                TimeDistribution.EMPTY,
                -1,
                difference,
                zone,
                needsTwoZones,
                isWitness,
                0,
                0,
                isRejoining);
    }
}
