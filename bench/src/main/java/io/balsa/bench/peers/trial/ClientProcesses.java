package io.balsa.bench.peers.trial;

import io.balsa.bench.cluster.Worker;
import io.balsa.bench.load.LoadGenerator;
import io.balsa.bench.load.LoadResult;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.load.RunningLoad;
import io.balsa.bench.peers.system.Bank;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.stats.LatencyTrack;
import io.balsa.compare.fork.LatencyHistogram;
import io.balsa.rig.machine.Machine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The processes that share a load of transfers; see {@link ClientProcess}. Threading: one thread at a time. */
final class ClientProcesses implements AutoCloseable {
    /** Together, the processes have the heap of a single client. */
    private static final int HEAP_MEGABYTES = 1_024;

    /** Time for connecting, and for the last answers of a load. */
    private static final double GRACE_SECONDS = 600;

    private final List<Worker> workers = new ArrayList<>();
    private final Bank bank;

    /** @param bank learns how many transfers the processes have sent */
    ClientProcesses(
            final Machine machine, final TrialPlan plan, final PeerSetup setup, final StoreLoad load, final Bank bank)
            throws IOException, InterruptedException {
        this.bank = bank;
        final int count = Contender.of(plan.system()).processes();
        final String heap = HEAP_MEGABYTES / count + "m";
        for (int i = 0; i < count; i++) {
            final List<String> command = setup.java(ClientProcess.class, 0, "-Xms" + heap, "-Xmx" + heap);
            workers.add(new Worker("a client process", machine, command, plan.log(), () -> {})
                    .tell(new ClientProcess.Setup(plan.system(), load, i)));
        }
        for (final Worker worker : workers) {
            worker.await(ClientProcess.Setup.class, GRACE_SECONDS);
        }
    }

    /** Divides the outstanding transfers of a closed loop among the processes. */
    List<LoadGenerator> parts(final int outstanding, final LoadWindow window, final Supplier<LatencyTrack> tracks) {
        return IntStream.range(0, Math.min(outstanding, workers.size()))
                .<LoadGenerator>mapToObj(i -> new Part(
                        workers.get(i),
                        new ClientProcess.Order(RunningLoad.share(outstanding, workers.size(), i), window),
                        tracks.get(),
                        bank))
                .toList();
    }

    @Override
    public void close() {
        workers.forEach(worker -> worker.child().close());
    }

    private record Part(Worker worker, ClientProcess.Order order, LatencyTrack track, Bank bank)
            implements LoadGenerator {
        @Override
        public LoadResult run() {
            final double seconds = order.window().measuredNs() / 1e9;
            final ClientProcess.Report report;
            try {
                report = worker.tell(order).await(ClientProcess.Report.class, seconds + GRACE_SECONDS);
            } catch (final IOException | InterruptedException e) {
                throw new IllegalStateException("a client process has not reported: cause=" + e, e);
            }
            track.addIntervals(
                    report.intervals().stream().map(LatencyHistogram::decode).toList());
            synchronized (bank) {
                bank.count(report.completed() + report.unanswered(), report.completed() - report.refused());
            }
            return new LoadResult(
                    report.intended(),
                    report.answered(),
                    report.unanswered(),
                    report.refused(),
                    report.firstRefusal(),
                    seconds,
                    track,
                    track);
        }

        /** Returns 0, because the process reports only at the end. */
        @Override
        public long completed() {
            return 0;
        }

        /** Does nothing: the process keeps to its window. */
        @Override
        public void finish() {}
    }
}
