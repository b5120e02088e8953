package io.balsa.bench.peers.scenario;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.trial.PeerLoad;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Option;

/** Restarts all nodes of each system with a long log. */
final class RecoveryScenario extends Scenario {
    private static final int MOST_MEGABYTES = 16 << 10;

    @Option(
            names = "--recovery",
            paramLabel = "MB",
            defaultValue = "0",
            description =
                    "Measure recovery only: write a log of this size, kill all nodes, start them again, and measure"
                            + " the time from that start to the first answer. All systems use an election timeout of 1"
                            + " s.")
    private int recovery;

    RecoveryScenario() {
        super("--recovery");
    }

    @Override
    boolean isChosen() {
        return recovery != 0;
    }

    @Override
    String topic(final CommonOptions options) {
        return options.mode.name();
    }

    @Override
    PeersPlan plan(final CommonOptions options, final PeerModules modules) throws IOException {
        options.checkRange(option, recovery, 0, MOST_MEGABYTES);
        return options.planWithStartPerRound(
                option, options.plainSystems(modules), List.of(PeerLoad.recovery(recovery, options.bytes.get(0))));
    }
}
