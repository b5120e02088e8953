package io.balsa.bench.peers.scenario;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.balsa.BalsaSystem;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.system.Feed;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The plain loads on each system with a {@link Feed}, and without it. */
final class FeedScenario extends Scenario {
    private static final List<String> SYSTEMS = List.of(BalsaSystem.NAME, "aeron");

    @Option(
            names = "--feed",
            description = "Measure Balsa and Aeron Cluster with a subscriber that gets one event for each command, and"
                    + " without it. A command ends when both its answer and its event have arrived.")
    private boolean feed;

    FeedScenario() {
        super("--feed", "--clients");
    }

    @Override
    boolean isChosen() {
        return feed;
    }

    @Override
    PeersPlan plan(final CommonOptions options, final PeerModules modules) throws IOException {
        final List<String> systems = options.with == null ? SYSTEMS : options.plainSystems(modules);
        options.check(SYSTEMS.containsAll(systems), "--with: with --feed, expected=" + String.join(" or ", SYSTEMS));
        return options.plan(
                systems.stream()
                        .flatMap(name -> Stream.of(new Contender(name, 0, 0, Feed.VARIANT, 1).name(), name))
                        .toList(),
                PlainScenario.loads(options));
    }
}
