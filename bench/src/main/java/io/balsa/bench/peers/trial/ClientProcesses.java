package io.balsa.bench.peers.trial;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.bench.load.LoadGenerator;
import io.balsa.bench.load.LoadResult;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.peers.system.Bank;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.stats.LatencyTrack;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The processes that share a load of transfers; see {@link ClientProcess}. Threading: one thread at a time. */
final class ClientProcesses implements AutoCloseable {
    /** Together, the processes have the heap of a single client. */
    private static final int HEAP_MEGABYTES = 1_024;

    private final List<Process> processes = new ArrayList<>();
    private final Bank bank;

    /** @param bank learns how many transfers the processes have sent */
    ClientProcesses(final Contender contender, final PeerSetup setup, final StoreLoad load, final Bank bank)
            throws IOException {
        this.bank = bank;
        final String heap = HEAP_MEGABYTES / contender.processes() + "m";
        for (int i = 0; i < contender.processes(); i++) {
            final List<String> command =
                    new ArrayList<>(setup.java(ClientProcess.class, i, "-Xms" + heap, "-Xmx" + heap));
            command.addAll(List.of(contender.name(), Integer.toString(load.count())));
            processes.add(new ProcessBuilder(OwnedCommand.of(command))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start());
        }
        processes.forEach(process -> readUntil(process, ClientProcess.READY));
    }

    /** Returns the processor time of all processes. */
    long processorNs() {
        return processes.stream()
                .mapToLong(process -> NodeProcesses.processorNs(process.toHandle()))
                .sum();
    }

    /** Returns a closed loop whose outstanding transfers are divided among the processes. */
    LoadGenerator generator(final int outstanding, final LoadWindow window, final Supplier<LatencyTrack> tracks) {
        final List<LoadGenerator> parts = new ArrayList<>();
        for (int i = 0; i < Math.min(outstanding, processes.size()); i++) {
            parts.add(new Part(
                    processes.get(i), LoadMeter.share(outstanding, processes.size(), i), window, tracks.get()));
        }
        return new JointLoad(parts);
    }

    /** Returns the lines up to the first with this prefix. The JVM may print its own warnings among them. */
    private static List<String> readUntil(final Process process, final String prefix) {
        final List<String> lines = new ArrayList<>();
        if (process.inputReader(UTF_8).lines().noneMatch(line -> lines.add(line) && line.startsWith(prefix))) {
            throw new IllegalStateException("a client process ended: code="
                    + process.onExit().join().exitValue() + "; see the log in the run's folder trials");
        }
        return lines;
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }

    private final class Part implements LoadGenerator {
        private final Process process;
        private final int outstanding;
        private final LoadWindow window;
        private final LatencyTrack track;

        Part(final Process process, final int outstanding, final LoadWindow window, final LatencyTrack track) {
            this.process = process;
            this.outstanding = outstanding;
            this.window = window;
            this.track = track;
        }

        @Override
        public LoadResult run() {
            new PrintWriter(process.outputWriter(UTF_8), true)
                    .println(outstanding + " " + window.startNs() + " " + window.measureFromNs() + " " + window.endNs()
                            + " " + window.drainUntilNs());
            final List<String> lines = readUntil(process, ClientProcess.DONE);
            lines.stream()
                    .filter(line -> line.startsWith(ClientProcess.LATENCY))
                    .forEach(this::record);
            final String done = lines.get(lines.size() - 1);
            final long[] counts = ClientProcess.numbers(done, 1, 6);
            final long completed = counts[0];
            final long unanswered = counts[3];
            final long refused = counts[4];
            synchronized (bank) {
                bank.count(completed + unanswered, completed - refused);
            }
            final String refusal = refused == 0 ? null : done.split(" ", 7)[6];
            return new LoadResult(
                    counts[1], counts[2], unanswered, refused, refusal, window.measuredNs() / 1e9, track, track);
        }

        private void record(final String line) {
            final long[] fields = ClientProcess.numbers(line, 1, 4);
            for (long i = 0; i < fields[2]; i++) {
                track.record(window.measureFromNs() + TimeUnit.MILLISECONDS.toNanos(fields[0]), fields[1]);
            }
        }

        /** Returns 0, because the process reports only at the end. */
        @Override
        public long completed() {
            return 0;
        }
    }
}
