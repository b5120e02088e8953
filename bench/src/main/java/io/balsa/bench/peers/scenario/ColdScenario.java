package io.balsa.bench.peers.scenario;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.trial.PeerLoad;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Option;

/** Measures each system while its compilers are still at work. */
final class ColdScenario extends Scenario {
    private static final double SECONDS = 10;
    private static final int OUTSTANDING = 256;

    @Option(
            names = "--cold",
            description = "Measure cold code only: the rate and the p99 in the first ten seconds after a change"
                    + " of leader, and after a start, beside those of the warm cluster.")
    private boolean cold;

    ColdScenario() {
        super("--cold", "--rates", "--hosts", "--delay");
    }

    @Override
    boolean isChosen() {
        return cold;
    }

    @Override
    PeersPlan plan(final CommonOptions options, final PeerModules modules) throws IOException {
        options.seconds = options.or("--seconds", options.seconds, SECONDS);
        final PeerLoad warm = PeerLoad.closed(
                options.only(option, "--outstanding", options.outstanding, OUTSTANDING),
                options.only(option, "--bytes", options.bytes, options.bytes.get(0)));
        return options.planWithStartPerRound(
                option,
                options.plainSystems(modules),
                List.of(warm, warm.after(PeerLoad.NEW_LEADER), warm.after(PeerLoad.NEW_CLUSTER)));
    }
}
