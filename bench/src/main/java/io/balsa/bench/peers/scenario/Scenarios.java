package io.balsa.bench.peers.scenario;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** All scenarios, as options of a command. */
public final class Scenarios {
    @Mixin
    private CommonOptions options;

    @Mixin
    private FailoverScenario failover;

    @Mixin
    private RecoveryScenario recovery;

    @Mixin
    private ColdScenario cold;

    @Mixin
    private GreedyScenario greedy;

    @Mixin
    private FeedScenario feed;

    @Mixin
    private EtcdApiScenario etcdApi;

    @Mixin
    private YcsbScenario ycsb;

    @Mixin
    private RangesScenario ranges;

    @Mixin
    private GroupsScenario groups;

    @Mixin
    private PlacementScenario placement;

    @Mixin
    private LargeStateScenario largeState;

    private List<Scenario> all() {
        return List.of(failover, recovery, cold, greedy, feed, etcdApi, ycsb, ranges, groups, placement, largeState);
    }

    private Scenario chosen() {
        return all().stream().filter(Scenario::isChosen).findFirst().orElseGet(PlainScenario::new);
    }

    /**
     * Checks the options, and returns the plan of the chosen scenario.
     *
     * @throws ParameterException if an option is invalid, or does not apply to the scenario
     */
    public PeersPlan plan(final Path home) throws IOException {
        final Scenario chosen = chosen();
        options.exclude(chosen.option, chosen.excluded);
        for (final Scenario other :
                all().stream().filter(each -> !each.equals(chosen)).toList()) {
            options.check(!other.isChosen(), chosen.option + ", " + other.option + ": give only one of them");
            for (final OptionSpec own : options.declaredBy(other)) {
                final String name = own.longestName();
                options.check(
                        name.equals(other.option) || !options.isGiven(name), name + ": also give " + other.option);
            }
        }
        options.checkRanges();
        return chosen.plan(options, modules(home));
    }

    /** Returns the adapters below the project's root folder. */
    public PeerModules modules(final Path home) {
        return new PeerModules(home, groups.baseJar, System.out::println);
    }

    /** Returns a word for the name of the run's directory. */
    public String topic() {
        return chosen().topic(options);
    }

    /** Checks that the directory for the nodes' data has room for the chosen scenario. */
    public void checkSpace(final Path data) {
        final long needed = chosen().diskMegabytes();
        options.check(
                data.toFile().getUsableSpace() / 1_000_000 >= needed,
                "too little free disk space: folder=" + data + ", neededMegabytes=" + needed);
    }
}
