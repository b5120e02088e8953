package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.bench.cluster.Topology;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.ProfileException;
import io.balsa.kv.tools.NodeProfile;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

class TopologyOptionsTest {
    @Command
    static final class Verb {
        @Mixin
        TopologyOptions options;
    }

    private static Profile parse(final String arguments) throws ProfileException {
        return CommandLine.populateCommand(new Verb(), arguments.split(" ", -1))
                .options
                .applyTo(new Profile("test", BenchSettings.of(Map.of()), NodeProfile.ofDefaults()));
    }

    @Test
    void shouldListTheOptionsInAFixedOrder() {
        assertThat(Main.commandLine().getSubcommands().get("run").getUsageMessage())
                .containsSubsequence(
                        "  --profile=",
                        "  --nodes=",
                        "  --delay=",
                        "  --slow-follower=",
                        "  --hosts=",
                        "  --load-hosts=",
                        "  --hosts-java=",
                        "  --hosts-dir=",
                        "  --ssh-config=");
    }

    @ParameterizedTest
    @CsvSource({"2, 410", "3, 10"})
    void shouldWaitForTheSlowFollowerOnlyIfTheQuorumNeedsIt(final int nodes, final double delayMs)
            throws ProfileException {
        assertThat(Topology.of(parse("--delay 10 --slow-follower 400 --nodes " + nodes)
                                .settings())
                        .quorumDelayMs())
                .isEqualTo(delayMs);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--nodes 5 --delay 500us            | 5 nodes, 0.5 ms apart",
                "--delay 20 --slow-follower 0.1s    | 3 nodes, 20 ms apart, one follower 100 ms further away",
                "--hosts me@a,b=::1 --load-hosts c  | 2 nodes on me@a, b=::1, load from c",
                "--hosts a                          | 3 nodes on a"
            })
    void shouldDescribeTheTopology(final String arguments, final String description) throws ProfileException {
        assertThat(Topology.of(parse(arguments).settings()).describe()).isEqualTo(description);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--nodes 0              | 1 or more",
                "--nodes 10             | 1 to 9 nodes",
                "--delay soon           | not a time",
                "--delay 0.6s           | at most 500 ms",
                "--nodes 1 --delay 1    | at least two nodes",
                "--hosts a,,b           | not a host",
                "--hosts=-v             | not a host",
                "--hosts a,b --nodes 1  | more hosts than nodes",
                "--load-hosts a         | --hosts"
            })
    void shouldRejectAnImpossibleTopology(final String arguments, final String message) {
        assertThatThrownBy(() -> parse(arguments))
                .isInstanceOf(ParameterException.class)
                .hasMessageContaining(message);
    }

    @Test
    void shouldRaiseTheElectionTimeoutOnlyForDistantNodes() throws ProfileException {
        assertThat(parse("--delay 40ms").nodes().nodeProperties()).isEmpty();
        assertThat(parse("--delay 60ms").nodes().nodeProperties()).containsEntry("election.ticks", "60");
    }
}
