package io.balsa.bench.peers.scenario;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersPlan;
import java.io.IOException;
import java.util.List;

/** One kind of run. A subclass declares its own options, and {@link Scenarios} lists it. */
abstract class Scenario {
    /** Name of the option that chooses this scenario. */
    final String option;

    /** The {@link CommonOptions} that cannot be given with it. */
    final List<String> excluded;

    Scenario(final String option, final String... excluded) {
        this.option = option;
        this.excluded = List.of(excluded);
    }

    abstract boolean isChosen();

    /** Returns a word for the name of the run's directory. */
    String topic(final CommonOptions options) {
        return option.substring("--".length());
    }

    /** Returns the free disk space without which the run does not start. */
    long diskMegabytes() {
        return 0;
    }

    /** Checks the options, and returns the plan. It may first replace the defaults of the common options. */
    abstract PeersPlan plan(CommonOptions options, PeerModules modules) throws IOException;
}
