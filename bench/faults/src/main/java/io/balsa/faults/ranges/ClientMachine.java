package io.balsa.faults.ranges;

import io.balsa.faults.run.Patience;
import io.balsa.faults.run.Site;
import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import io.balsa.simulation.SimRandom;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs one {@link ClientProgram} after the other. Each has callers with new numbers. */
final class ClientMachine implements AutoCloseable {
    static final int COUNT = 2;

    /** Longer than most commits. */
    private static final long LONGEST_KILL_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final int machine;
    private final Site site;
    private final Journal journal;
    private final long originNs;
    private @Nullable Child process;
    private int firstCaller;
    private volatile CompletableFuture<Void> nextCommit = new CompletableFuture<>();

    /** @param index from 0 to {@link #COUNT}, exclusive */
    ClientMachine(final int index, final Site site, final Journal journal, final long originNs) {
        machine = site.servers().size() + 1 + index;
        firstCaller = 1 + index * ClientProgram.CALLERS;
        this.site = site;
        this.journal = journal;
        this.originNs = originNs;
    }

    int machine() {
        return machine;
    }

    Child process() {
        return Objects.requireNonNull(process, "the client was never started");
    }

    void start() throws IOException {
        final List<String> arguments = Stream.of(site.clientAddresses(), site.seed(), firstCaller, originNs)
                .map(String::valueOf)
                .toList();
        process = site.startClient(machine, JavaProgram.of(ClientProgram.class, arguments), line -> {
            journal.accept(line);
            if (line.startsWith(Caller.COMMITTING)) {
                nextCommit.complete(null);
            }
            return true;
        });
    }

    /** Returns a moment after a caller has begun to commit. */
    ClientMachine awaitCommit(final SimRandom random) {
        nextCommit = new CompletableFuture<>();
        nextCommit
                .completeOnTimeout(null, Patience.LIMIT.toSeconds(), TimeUnit.SECONDS)
                .join();
        LockSupport.parkNanos(random.between(0, LONGEST_KILL_DELAY_NS));
        return this;
    }

    /** Kills the process, and records its open calls. */
    @Override
    public void close() {
        if (process != null) {
            process.close();
            IntStream.range(firstCaller, firstCaller + ClientProgram.CALLERS).forEach(journal::onKilled);
            firstCaller += COUNT * ClientProgram.CALLERS;
        }
    }
}
