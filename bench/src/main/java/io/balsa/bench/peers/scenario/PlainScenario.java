package io.balsa.bench.peers.scenario;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.trial.PeerLoad;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Closed and open loops without an event. It runs unless an option chooses another scenario. */
final class PlainScenario extends Scenario {

    PlainScenario() {
        super("");
    }

    @Override
    boolean isChosen() {
        return true;
    }

    @Override
    String topic(final CommonOptions options) {
        return options.mode.name();
    }

    @Override
    PeersPlan plan(final CommonOptions options, final PeerModules modules) throws IOException {
        final List<PeerLoad> loads = loads(options);
        return options.plan(options.plainSystems(modules), loads);
    }

    static List<PeerLoad> loads(final CommonOptions options) {
        final List<PeerLoad> loads = new ArrayList<>();
        for (final int size : options.bytes) {
            options.outstanding.stream()
                    .filter(count -> count > 0)
                    .forEach(count -> loads.add(PeerLoad.closed(count, size)));
            options.rates.stream().filter(rate -> rate > 0).forEach(rate -> loads.add(PeerLoad.open(rate, size)));
        }
        options.check(!loads.isEmpty(), "--outstanding, --rates: give at least one load");
        return loads;
    }
}
