package io.balsa.ranges.faults;

import io.balsa.simulation.SimRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Runs one {@link ClientProgram} after the other. Each has callers with new numbers. */
final class ClientMachine implements AutoCloseable {
    static final int COUNT = 2;

    /** Longer than most commits. */
    private static final long LONGEST_KILL_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final int machine;
    private final RoutedNetwork network;
    private final Journal journal;
    private final long seed;
    private final Path log;
    private final long originNs;
    private JavaProcess process;
    private int firstCaller;
    private volatile CompletableFuture<Void> nextCommit = new CompletableFuture<>();

    /** @param index from 0 to {@link #COUNT}, exclusive */
    ClientMachine(
            final int index,
            final RoutedNetwork network,
            final Journal journal,
            final long seed,
            final Path folder,
            final long originNs) {
        machine = HostMachine.COUNT + 1 + index;
        firstCaller = 1 + index * ClientProgram.CALLERS;
        log = folder.resolve("client-" + (index + 1) + ".txt");
        this.network = network;
        this.journal = journal;
        this.seed = seed;
        this.originNs = originNs;
    }

    int machine() {
        return machine;
    }

    JavaProcess process() {
        return process;
    }

    void start() throws IOException {
        process = new JavaProcess(
                network.on(machine),
                ClientProgram.class,
                List.of(HostMachine.ADDRESSES, seed, firstCaller, originNs),
                log,
                line -> {
                    journal.accept(line);
                    if (line.startsWith(Caller.COMMITTING)) {
                        nextCommit.complete(null);
                    }
                });
    }

    /** Returns a moment after a caller has begun to commit. */
    void awaitCommit(final SimRandom random) {
        nextCommit = new CompletableFuture<>();
        nextCommit
                .completeOnTimeout(null, Shell.PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
        LockSupport.parkNanos(random.between(0, LONGEST_KILL_DELAY_NS));
    }

    /** Kills the process, and records its open calls. */
    @Override
    public void close() {
        if (process != null) {
            process.kill();
            IntStream.range(firstCaller, firstCaller + ClientProgram.CALLERS).forEach(journal::onKilled);
            firstCaller += COUNT * ClientProgram.CALLERS;
        }
    }
}
