package io.balsa.bench.peers.scenario;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.trial.PeerLoad;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Option;

/** Measures how much a bulk job delays another client. */
final class GreedyScenario extends Scenario {
    private static final int OUTSTANDING = 4_096;
    private static final int RATE = 1_000;

    @Option(
            names = "--greedy",
            description = "Measure a modest client beside a greedy one, and each of them alone. Takes one value each of"
                    + " --rates (1000), for the modest client, --outstanding (4096), for the greedy one, and --bytes.")
    private boolean greedy;

    GreedyScenario() {
        super("--greedy", "--clients");
    }

    @Override
    boolean isChosen() {
        return greedy;
    }

    @Override
    PeersPlan plan(final CommonOptions options, final PeerModules modules) throws IOException {
        final int outstanding = options.only(option, "--outstanding", options.outstanding, OUTSTANDING);
        final int bytes = options.only(option, "--bytes", options.bytes, options.bytes.get(0));
        final PeerLoad modest = PeerLoad.open(options.only(option, "--rates", options.rates, RATE), bytes);
        return options.plan(
                options.plainSystems(modules),
                List.of(PeerLoad.closed(outstanding, bytes), modest, modest.besideGreedyClient(outstanding)));
    }
}
