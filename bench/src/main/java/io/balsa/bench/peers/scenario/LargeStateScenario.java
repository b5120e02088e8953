package io.balsa.bench.peers.scenario;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.kv.tools.NodeProfile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** Measures a service whose state in RocksDB is larger than its memory. The module {@code bench/peers/rocksdb} has the service and its events. */
final class LargeStateScenario extends Scenario {
    private static final int RATE = 1_000;
    private static final int ROW_BYTES = 1_000;
    private static final int MOST_MEGABYTES = 99_999_999;
    private static final List<PeerLoad> LOADS = List.of(
            PeerLoad.during("fill", 0, ROW_BYTES),
            PeerLoad.during("overwrite", 0, ROW_BYTES),
            PeerLoad.during("restart", 0, ROW_BYTES),
            PeerLoad.during("undisturbed", RATE, ROW_BYTES),
            PeerLoad.during("snapshots", RATE, ROW_BYTES),
            PeerLoad.during("one node down", RATE, ROW_BYTES),
            PeerLoad.during("catch-up", RATE, ROW_BYTES));

    @Option(
            names = "--large-state",
            paramLabel = "MB",
            split = ",",
            description = "Measure restarts, disk space, memory and latency with states of these sizes in"
                    + " RocksDB; see scripts/large-state --help. One round, and 20 --seconds.")
    private List<Integer> megabytes = new ArrayList<>();

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "With --large-state: a setting of the nodes.")
    private Map<String, String> settings = new TreeMap<>();

    LargeStateScenario() {
        super(
                "--large-state",
                "--hosts",
                "--with",
                "--mode",
                "--rates",
                "--outstanding",
                "--bytes",
                "--nodes",
                "--clients",
                "--delay");
    }

    @Override
    boolean isChosen() {
        return !megabytes.isEmpty();
    }

    @Override
    PeersPlan plan(final CommonOptions options, final PeerModules modules) {
        megabytes.forEach(size -> options.checkRange(option, size, 1, MOST_MEGABYTES));
        try {
            final Properties given = new Properties();
            given.putAll(settings);
            new NodeProfile(List.of(), given).effectiveProperties();
        } catch (final IllegalArgumentException e) {
            options.check(false, "--set: " + e.getMessage());
        }
        options.settings = settings;
        options.rounds = options.or("--rounds", options.rounds, 1);
        options.seconds = options.or("--seconds", options.seconds, 20.0);
        return options.planWithStartPerRound(
                option,
                megabytes.stream()
                        .distinct()
                        .map(size -> PeerModules.LARGE_STATE + "+" + size)
                        .toList(),
                LOADS);
    }

    @Override
    long diskMegabytes() {
        return 6L * Collections.max(megabytes) + 6_000;
    }
}
