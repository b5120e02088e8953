package io.balsa.ranges.simulation;

import io.balsa.client.ClientConfig;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.client.Groups;
import io.balsa.ranges.protocol.Key;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.cluster.GroupClientProcess;
import io.balsa.simulation.cluster.SimCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The groups as a client or a keeper of a {@link HostsRun} sees them, from one start of its process to its end. */
record SimulatedGroups(GroupClientProcess.Life life, SimScheduler scheduler, SimRandom numbers, long timeoutNs)
        implements Groups {
    private static final long LOOK_NS = 10_000_000;

    /** Starts a process that calls {@code main} at each of its starts. */
    static GroupClientProcess start(final SimCluster cluster, final int id, final Consumer<Groups> main) {
        final SimRandom random = cluster.random("program", id);
        final Duration timeout = Duration.ofSeconds(2 + id % 3);
        return new GroupClientProcess(
                cluster,
                id,
                () -> ClientConfig.builder()
                        .members(cluster.settings()
                                .clientAddresses(random.below(cluster.machines().size())))
                        .requestTimeout(timeout)
                        .connectTimeout(Duration.ofMillis(200))
                        .silenceTimeout(Duration.ofMillis(600))
                        .build(),
                life -> main.accept(new SimulatedGroups(life, cluster.scheduler(), random, timeout.toNanos())));
    }

    private CompletableFuture<byte[]> sent(final Supplier<CompletableFuture<byte[]>> request) {
        scheduler.after(0, life::run);
        return Futures.call(request);
    }

    @Override
    public CompletableFuture<byte[]> command(final int groupId, final byte[] command) {
        return sent(() -> life.client().group(groupId).commandAsync(command));
    }

    @Override
    public CompletableFuture<byte[]> query(final int groupId, final byte[] query) {
        return sent(() -> life.client().group(groupId).queryAsync(query));
    }

    @Override
    public void forget(final int groupId) {
        life.client().release(groupId);
    }

    @Override
    public CompletableFuture<Void> pause(final long durationNs) {
        final CompletableFuture<Void> pause = new CompletableFuture<>();
        completeAfter(durationNs, pause);
        return pause;
    }

    private void completeAfter(final long delayNs, final CompletableFuture<Void> pause) {
        scheduler.after(delayNs, () -> {
            if (!life.hasEnded() && life.isPaused()) {
                completeAfter(LOOK_NS, pause);
            } else if (!life.hasEnded()) {
                pause.complete(null);
            }
        });
    }

    @Override
    public long nanoTime() {
        return scheduler.nowNs();
    }

    @Override
    public long random() {
        return numbers.nextLong() & Long.MAX_VALUE;
    }

    @Override
    public Key processName() {
        return Overseer.PROCESS_NAME;
    }
}
