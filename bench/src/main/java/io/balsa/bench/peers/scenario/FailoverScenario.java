package io.balsa.bench.peers.scenario;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.trial.PeerLoad;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Option;

/** Kills the leader of each system under load. */
final class FailoverScenario extends Scenario {

    @Option(
            names = "--failover",
            description =
                    "Measure failover only: kill the leader under a load of 1,000 commands/s, and measure the time"
                            + " from the kill until a new command is answered. Election timeout of all systems: 1 s.")
    private boolean failover;

    FailoverScenario() {
        super("--failover");
    }

    @Override
    boolean isChosen() {
        return failover;
    }

    @Override
    String topic(final CommonOptions options) {
        return options.mode.name();
    }

    @Override
    PeersPlan plan(final CommonOptions options, final PeerModules modules) throws IOException {
        return options.planWithStartPerRound(
                option, options.plainSystems(modules), List.of(PeerLoad.failover(options.bytes.get(0))));
    }
}
