package io.balsa.bench.peers;

import io.balsa.bench.peers.PeersRecord.Missing;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.trial.CollectionCourse;
import io.balsa.bench.peers.trial.CollectionCourse.Interval;
import io.balsa.bench.peers.trial.GroupCase;
import io.balsa.bench.peers.trial.Hosts;
import io.balsa.bench.peers.trial.LoadFigures;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.bench.peers.trial.PeerTrial;
import io.balsa.bench.probe.StallProbe;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.stats.HistogramLog;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.compare.fork.LatencyHistogram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** A fictional run with three systems. */
public final class SamplePeers {
    /** A peer that Balsa beats. */
    public static final String SLOWER = "slower";

    /** A peer that beats Balsa, but cannot keep the rate. */
    public static final String FASTER = "faster";

    /** Many outstanding commands. */
    public static final PeerLoad MANY = PeerLoad.closed(256, 256);

    /** One outstanding command. */
    public static final PeerLoad ONE = PeerLoad.closed(1, 256);

    /** A fixed rate. */
    public static final PeerLoad RATE = PeerLoad.open(10_000, 256);

    private static final int ROUNDS = 3;
    private static final int COMMANDS = 5_000;

    private SamplePeers() {}

    /** Writes the files of the run. */
    public static PeersDirectory write(final Path place) throws IOException {
        final PeersDirectory directory = PeersDirectory.create(place, Instant.EPOCH, "durable-abc");
        directory.write(SampleEnvironment.of("Xeon <8> & \"more\"", "17"));
        final List<PeerTrial> trials = new ArrayList<>();
        for (int round = 1; round <= ROUNDS; round++) {
            trials.add(trial(directory, "balsa", "Balsa", round, 1));
            trials.add(trial(directory, SLOWER, "Slower <1>", round, 3));
            trials.add(trial(directory, FASTER, "Faster 2", round, 0.5));
            trials.add(new PeerTrial("broken", "Broken 3", round, "it does not start", List.of(), null));
        }
        directory.write(new PeersRecord(
                PeersRecord.SCHEMA_VERSION,
                Instant.EPOCH.toString(),
                new PeersPlan(
                        List.of("balsa", SLOWER, FASTER, "absent", "broken"),
                        true,
                        3,
                        1,
                        ROUNDS,
                        List.of(MANY, ONE, RATE),
                        5,
                        ROUNDS,
                        100,
                        0,
                        Hosts.NONE,
                        Map.of()),
                List.of(new Missing("absent", "it is not installed")),
                List.of(),
                new StallProbe.Stalls(0.12, 25_000_000, true),
                trials));
        return directory;
    }

    /** Writes a run with many groups. The costs of the systems are 1, 2, 3 and so on, and twice that in each special case. */
    public static PeersDirectory writeGroups(final Path place) throws IOException {
        final PeersDirectory directory = PeersDirectory.create(place, Instant.EPOCH, "groups-abc");
        directory.write(SampleEnvironment.of("Xeon", "17"));
        final List<String> systems =
                List.of("balsa", "balsa@1", "balsa@100", "balsa@10000", "other@100", "balsa@3x10000", "base@10000");
        final List<PeerLoad> loads = Stream.concat(
                        Stream.of(MANY, RATE),
                        Stream.of(GroupCase.values())
                                .map(special -> (special == GroupCase.COLLECTION ? MANY : RATE).in(special)))
                .toList();
        final PeersPlan plan = new PeersPlan(systems, true, 3, 1, 1, loads, 5, 1, 100, 0, Hosts.NONE, Map.of());
        final List<PeerTrial> trials = new ArrayList<>();
        for (final String name : systems) {
            final List<LoadFigures> results = new ArrayList<>();
            for (final PeerLoad load :
                    loads.stream().filter(each -> plan.gives(each, name)).toList()) {
                results.add(
                        figures(directory, load, null, (trials.size() + 1) * (load.groupCase() == null ? 1 : 2), name));
            }
            trials.add(new PeerTrial(
                    name, Contender.of(name).system() + Contender.of(name).suffix(), 1, null, results, null));
        }
        directory.write(new PeersRecord(
                PeersRecord.SCHEMA_VERSION,
                Instant.EPOCH.toString(),
                plan,
                List.of(new Missing("absent@100", "it is not installed")),
                List.of(),
                null,
                trials));
        return directory;
    }

    /**
     * Writes a run with two variants of the store and two of PostgreSQL. Their costs are 1 to 4; only the store's cost grows with the round.
     *
     * @param measured number of the systems that have figures
     */
    public static PeersDirectory writeVariants(final Path place, final int measured) throws IOException {
        final PeersDirectory directory = PeersDirectory.create(place, Instant.EPOCH, "ranges-" + measured);
        directory.write(SampleEnvironment.of("Xeon", "17"));
        final List<String> systems =
                List.of("ranges+default", "ranges+split+8", "postgres+client", "postgres+statement");
        final PeerLoad load = PeerLoad.onStore(new StoreLoad(StoreLoad.Kind.TRANSFER, 100, 100), 64, 16);
        final List<PeerTrial> trials = new ArrayList<>();
        for (int round = 1; round <= ROUNDS; round++) {
            for (int i = 0; i < measured; i++) {
                final String name = systems.get(i);
                final LoadFigures figures = figures(directory, load, null, (i + 1) * (i < 2 ? round : 1), name + round);
                trials.add(new PeerTrial(name, name, round, null, List.of(figures), null));
            }
        }
        directory.write(new PeersRecord(
                PeersRecord.SCHEMA_VERSION,
                Instant.EPOCH.toString(),
                new PeersPlan(systems, true, 3, 1, ROUNDS, List.of(load), 5, 1, 100, 0, Hosts.NONE, Map.of()),
                systems.stream()
                        .skip(measured)
                        .map(name -> new Missing(name, "it is not installed"))
                        .toList(),
                List.of(),
                null,
                trials));
        return directory;
    }

    /** Writes a run with a load during each of several events. */
    public static PeersDirectory writeEvents(final Path place) throws IOException {
        final PeersDirectory directory = PeersDirectory.create(place, Instant.EPOCH, "events-abc");
        directory.write(SampleEnvironment.of("Xeon", "17"));
        final List<PeerLoad> loads = Stream.of("undisturbed", "snapshots", "one node down", "catch-up")
                .map(event -> PeerLoad.during(event, 1_000, 256))
                .toList();
        final List<LoadFigures> results = new ArrayList<>();
        for (final PeerLoad load : loads) {
            results.add(figures(directory, load, null, results.size() + 1, "balsa"));
        }
        directory.write(new PeersRecord(
                PeersRecord.SCHEMA_VERSION,
                Instant.EPOCH.toString(),
                new PeersPlan(List.of("balsa"), true, 3, 1, 1, loads, 5, 1, 100, 0, Hosts.NONE, Map.of()),
                List.of(),
                List.of(),
                null,
                List.of(new PeerTrial("balsa", "Balsa", 1, null, results, null))));
        return directory;
    }

    private static PeerTrial trial(
            final PeersDirectory directory, final String system, final String title, final int round, final double cost)
            throws IOException {
        final List<LoadFigures> loads = new ArrayList<>();
        for (final PeerLoad load : List.of(MANY, ONE, RATE)) {
            final boolean misses = load.hasRate() && system.equals(FASTER);
            loads.add(
                    figures(directory, load, misses ? "rate missed" : null, cost * (1 + round / 10.0), system + round));
        }
        return new PeerTrial(system, title, round, null, loads, new WarmupRecord(50, 41.0, 30.0, null));
    }

    private static LoadFigures figures(
            final PeersDirectory directory,
            final PeerLoad load,
            final @Nullable String failure,
            final double cost,
            final String name)
            throws IOException {
        final Histogram latencies = LatencyHistogram.create();
        latencies.setTag(load.key());
        final Random random = new Random(name.hashCode());
        for (int i = 0; i < COMMANDS; i++) {
            latencies.recordValue(Math.round(cost * 100_000 * (1 - Math.log(1 - random.nextDouble()))));
        }
        final String hlog = "hlog/" + name + "-" + load.key() + ".hlog";
        HistogramLog.write(directory.path().resolve(hlog), List.of(latencies));
        return new LoadFigures(
                load,
                failure,
                50_000 / cost,
                LatencySummary.of(latencies),
                20 * cost,
                5,
                0.1,
                0.01,
                0,
                hlog,
                name.startsWith("slower") ? 0.3 : 0.02,
                load.groupCase() == GroupCase.COLLECTION ? collection() : null,
                load.groupCase() == GroupCase.RETURN ? Map.of(GroupCase.CATCH_UP_SECONDS, cost) : Map.of());
    }

    private static CollectionCourse collection() {
        return new CollectionCourse(List.of(
                new Interval(1, 1_000, false, 0),
                new Interval(3, 1_400, true, 1),
                new Interval(4, 950, false, 1),
                new Interval(5, 700, true, 2)));
    }
}
