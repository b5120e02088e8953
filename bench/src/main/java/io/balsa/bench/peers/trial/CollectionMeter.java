package io.balsa.bench.peers.trial;

import io.balsa.bench.load.CommandPort;
import io.balsa.bench.load.LoadGenerator;
import io.balsa.bench.load.LoadResult;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.load.RunningLoad;
import io.balsa.bench.peers.balsa.CollectorState;
import io.balsa.bench.stats.LatencyTrack;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs a closed loop until every host has collected its log {@value #ROUNDS} times. Threading: one thread; the load has its own. */
final class CollectionMeter {
    static final Duration INTERVAL = Duration.ofSeconds(1);
    static final Duration LIMIT = Duration.ofMinutes(10);

    private static final int ROUNDS = 2;

    private final CommandPort port;
    private final Hosts hosts;
    private final Use use;

    /** Asks the hosts. */
    interface Hosts {
        CollectorState read() throws IOException;
    }

    /** Returns what the hosts and the client have used so far. */
    interface Use {
        ProcessUse get() throws IOException;
    }

    CollectionMeter(final CommandPort port, final Hosts hosts, final Use use) {
        this.port = port;
        this.hosts = hosts;
        this.use = use;
    }

    /** Measures once. If the limit passes first, the result has a failure, and the course so far. */
    LoadFigures measure(final PeerLoad load, final Duration interval, final Duration limit)
            throws IOException, InterruptedException {
        final List<CollectionCourse.Interval> intervals = new ArrayList<>();
        final List<ProcessUse> uses = new ArrayList<>(List.of(use.get()));
        CollectorState last = hosts.read();
        final long startNs = System.nanoTime();
        // The loop must outlast the limit, so that the last interval is whole.
        final LoadWindow window = LoadWindow.of(startNs, 0, limit.plus(LIMIT).toNanos(), 0);
        try (RunningLoad sending = new RunningLoad(
                List.of(LoadGenerator.of(port, load.outstanding(), null, window, LatencyTrack.unread(), null)))) {
            long counted = 0;
            long lengthNs = 0;
            while (last.fewestRounds() < ROUNDS
                    && lengthNs < limit.toNanos()
                    && sending.await(System.nanoTime() + interval.toNanos())) {
                final CollectorState state = hosts.read();
                // A round may begin and end between two looks.
                final boolean isCollecting =
                        last.isCollecting() || state.isCollecting() || state.allRounds() > last.allRounds();
                final long commands = sending.completed() - counted;
                lengthNs = System.nanoTime() - startNs;
                intervals.add(
                        new CollectionCourse.Interval(lengthNs / 1e9, commands, isCollecting, state.fewestRounds()));
                uses.add(use.get());
                counted += commands;
                last = state;
            }
            sending.finish();
            final LoadResult result = sending.result();
            final CollectionCourse course = new CollectionCourse(List.copyOf(intervals));
            final int first = course.firstCollecting();
            final ProcessUse before =
                    uses.get(first).since(uses.get(Math.max(0, first - CollectionCourse.INTERVALS_BEFORE)));
            return LoadFigures.ofCollection(
                    load, failure(result, course, last, limit), lengthNs, course, before.compilerShare());
        }
    }

    private static @Nullable String failure(
            final LoadResult result, final CollectionCourse course, final CollectorState last, final Duration limit) {
        if (result.refused() > 0) {
            return "a command failed: " + result.firstRefusal();
        }
        if (last.fewestRounds() < ROUNDS) {
            return "gave up waiting for the collector: seconds=" + limit.toSeconds() + ", rounds=" + last.fewestRounds()
                    + ", expected=" + ROUNDS + ", commands=" + result.answered()
                    + "; raise --bytes to fill the log sooner";
        }
        return course.rateBefore() > 0 ? null : "the log was collected from the start; lower --bytes";
    }
}
