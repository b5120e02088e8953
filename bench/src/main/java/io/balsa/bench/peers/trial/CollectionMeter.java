package io.balsa.bench.peers.trial;

import io.balsa.bench.load.CommandPort;
import io.balsa.bench.peers.balsa.CollectorState;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a closed loop until every host has collected its log {@value #ROUNDS} times. Threading: one thread; the load has its own. */
final class CollectionMeter {
    static final Duration INTERVAL = Duration.ofSeconds(1);
    static final Duration LIMIT = Duration.ofMinutes(10);

    private static final int ROUNDS = 2;
    private static final long MAX_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final CommandPort port;
    private final Hosts hosts;
    private final Supplier<ProcessUse> use;
    private final AtomicLong answered = new AtomicLong();
    private volatile boolean isStopped;
    private volatile @Nullable String refusal;

    /** Asks the hosts. */
    interface Hosts {
        CollectorState read() throws IOException;
    }

    /** @param use returns what the hosts and the client have used so far */
    CollectionMeter(final CommandPort port, final Hosts hosts, final Supplier<ProcessUse> use) {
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
        final CompletableFuture<Void> sending = CompletableFuture.runAsync(
                () -> send(load.outstanding()), task -> new Thread(task, "bench-load").start());
        try {
            long counted = 0;
            long lengthNs = 0;
            while (last.fewestRounds() < ROUNDS && lengthNs < limit.toNanos() && refusal == null && !sending.isDone()) {
                TimeUnit.NANOSECONDS.sleep(interval.toNanos());
                final CollectorState state = hosts.read();
                // A round may begin and end between two looks.
                final boolean isCollecting =
                        last.isCollecting() || state.isCollecting() || state.allRounds() > last.allRounds();
                final long commands = answered.get() - counted;
                lengthNs = System.nanoTime() - startNs;
                intervals.add(
                        new CollectionCourse.Interval(lengthNs / 1e9, commands, isCollecting, state.fewestRounds()));
                uses.add(use.get());
                counted += commands;
                last = state;
            }
            final CollectionCourse course = new CollectionCourse(List.copyOf(intervals));
            final int first = course.firstCollecting();
            final ProcessUse before =
                    uses.get(first).since(uses.get(Math.max(0, first - CollectionCourse.INTERVALS_BEFORE)));
            return LoadFigures.ofCollection(
                    load, failure(course, last, limit), lengthNs, course, before.compilerShare());
        } finally {
            isStopped = true;
            sending.join();
        }
    }

    private @Nullable String failure(final CollectionCourse course, final CollectorState last, final Duration limit) {
        if (refusal != null) {
            return "a command failed: " + refusal;
        }
        if (last.fewestRounds() < ROUNDS) {
            return "gave up waiting for the collector: seconds=" + limit.toSeconds() + ", rounds=" + last.fewestRounds()
                    + ", expected=" + ROUNDS + ", commands=" + answered + "; raise --bytes to fill the log sooner";
        }
        return course.rateBefore() > 0 ? null : "the log was collected from the start; lower --bytes";
    }

    private void send(final int outstanding) {
        final CommandPort.AnswerHandler counter = (tag, failure) -> {
            if (failure != null) {
                refusal = failure;
            }
            answered.lazySet(answered.getPlain() + 1);
        };
        long sent = 0;
        while (!isStopped) {
            while (sent - answered.getPlain() < outstanding && port.offer(sent)) {
                sent++;
            }
            port.poll(counter, MAX_WAIT_NS);
        }
    }
}
