package io.balsa.ranges.simulation;

import io.balsa.client.ClientConfig;
import io.balsa.client.SteppedClients;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.client.Groups;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.cluster.ClientProcess;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.tcp.SimProgram;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The process of a client or a keeper in a {@link HostsRun}, with a real {@code GroupClient} on the simulated network. */
final class SimulatedProgram implements ClientProcess {
    private final SimCluster cluster;
    private final int id;
    private final SimRandom random;
    private final Consumer<Groups> main;
    private Life life;

    /** @param main called at each start */
    SimulatedProgram(final SimCluster cluster, final int id, final Consumer<Groups> main) {
        this.cluster = cluster;
        this.id = id;
        this.main = main;
        random = cluster.random("program", id);
        start();
    }

    private void start() {
        life = new Life();
        main.accept(life);
    }

    boolean isPaused() {
        return life.program.isPaused();
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public String host() {
        return "10.0.1." + id;
    }

    @Override
    public void pause(final boolean on) {
        life.program.pause(on);
    }

    @Override
    public void kill() {
        life.end();
        cluster.clientNetwork().leave(host());
        start();
    }

    @Override
    public void restart() {
        life.calls.client().close();
    }

    private final class Life implements Groups {
        private static final long LOOK_NS = 10_000_000;

        private final SimProgram program = new SimProgram(cluster.scheduler(), this::work);
        private final ClientConfig config = ClientConfig.builder()
                .members(cluster.settings()
                        .clientAddresses(random.below(cluster.machines().size())))
                .requestTimeout(Duration.ofSeconds(2 + id % 3))
                .connectTimeout(Duration.ofMillis(200))
                .silenceTimeout(Duration.ofMillis(600))
                .build();
        private final SteppedClients.SteppedGroups calls = SteppedClients.groups(
                config, this::nanoTime, cluster.clientNetwork().join(host(), program));
        private boolean hasEnded;

        private void work() {
            if (!calls.work().getAsBoolean()) {
                end();
                start();
            }
        }

        private void end() {
            hasEnded = true;
            program.end();
        }

        private CompletableFuture<byte[]> sent(final Supplier<CompletableFuture<byte[]>> request) {
            cluster.scheduler().after(0, program::run);
            return Futures.call(request);
        }

        @Override
        public CompletableFuture<byte[]> command(final int groupId, final byte[] command) {
            return sent(() -> calls.client().group(groupId).commandAsync(command));
        }

        @Override
        public CompletableFuture<byte[]> query(final int groupId, final byte[] query) {
            return sent(() -> calls.client().group(groupId).queryAsync(query));
        }

        @Override
        public void forget(final int groupId) {
            calls.client().release(groupId);
        }

        @Override
        public CompletableFuture<Void> pause(final long durationNs) {
            final CompletableFuture<Void> pause = new CompletableFuture<>();
            completeAfter(durationNs, pause);
            return pause;
        }

        private void completeAfter(final long delayNs, final CompletableFuture<Void> pause) {
            cluster.scheduler().after(delayNs, () -> {
                if (!hasEnded && program.isPaused()) {
                    completeAfter(LOOK_NS, pause);
                } else if (!hasEnded) {
                    pause.complete(null);
                }
            });
        }

        @Override
        public long timeoutNs() {
            return config.requestTimeoutNs();
        }

        @Override
        public long nanoTime() {
            return cluster.scheduler().nowNs();
        }

        @Override
        public long random() {
            return random.nextLong() & Long.MAX_VALUE;
        }
    }
}
