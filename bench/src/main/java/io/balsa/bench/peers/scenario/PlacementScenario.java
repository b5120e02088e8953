package io.balsa.bench.peers.scenario;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.balsa.PlacementSystem;
import io.balsa.bench.peers.trial.PeerLoad;
import java.util.List;
import picocli.CommandLine.Option;

/** Measures how placement evens out a skewed load; see {@link PlacementSystem}. */
final class PlacementScenario extends Scenario {
    private static final int RATE = 2_000;
    private static final int COMMAND_BYTES = 100;

    @Option(
            names = "--placement",
            description =
                    "Measure how placement evens out a skewed load on 1,000 groups of five hosts. Placement gets --seconds"
                            + " (120). One round, and a --warmup-limit of 180.")
    private boolean placement;

    PlacementScenario() {
        super(
                "--placement",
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
        return placement;
    }

    @Override
    PeersPlan plan(final CommonOptions options, final PeerModules modules) {
        options.nodes = PlacementSystem.HOSTS;
        options.rounds = options.or("--rounds", options.rounds, 1);
        options.seconds = options.or("--seconds", options.seconds, 120.0);
        // The compilers of five JVMs need long on few cores.
        options.warmupLimit = options.or("--warmup-limit", options.warmupLimit, 180.0);
        return options.planWithStartPerRound(
                option,
                List.of(PlacementSystem.NAME),
                PlacementSystem.EVENTS.stream()
                        .map(event -> PeerLoad.during(event, RATE, COMMAND_BYTES))
                        .toList());
    }
}
