package io.balsa.simulation.run;

import io.balsa.client.ClientConfig;
import io.balsa.client.GroupClient;
import io.balsa.client.SteppedClients;
import io.balsa.client.SteppedClients.SteppedGroups;
import io.balsa.simulation.cluster.ClientProcess;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.tcp.SimProgram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The process with the one {@link GroupClient} of a service. Threading: one thread. */
final class ServiceClient implements ClientProcess {
    private static final int MOST_OUTSTANDING = 32;

    private final List<CompletableFuture<?>> outstanding = new ArrayList<>();
    private final SimCluster cluster;
    private SimProgram program;
    private SteppedGroups calls;

    ServiceClient(final SimCluster cluster) {
        this.cluster = cluster;
        program = new SimProgram(cluster.scheduler(), this::work);
        calls = open();
    }

    private SteppedGroups open() {
        final ClientConfig config = ClientConfig.builder()
                .members(cluster.settings().clientAddresses(0))
                .connectTimeout(Duration.ofMillis(100))
                .pingInterval(Duration.ofMillis(100))
                .silenceTimeout(Duration.ofMillis(300))
                .build();
        return SteppedClients.groups(
                config, cluster.scheduler()::nowNs, cluster.clientNetwork().join(host(), program));
    }

    private void work() {
        if (!calls.work().getAsBoolean()) {
            startAfresh();
        }
    }

    private void startAfresh() {
        program.end();
        outstanding.clear();
        program = new SimProgram(cluster.scheduler(), this::work);
        calls = open();
    }

    boolean hasRoom() {
        outstanding.removeIf(CompletableFuture::isDone);
        return outstanding.size() < MOST_OUTSTANDING;
    }

    CompletableFuture<?> send(final Function<GroupClient, CompletableFuture<?>> request) {
        final CompletableFuture<?> result = request.apply(calls.client());
        outstanding.add(result);
        program.run();
        return result;
    }

    @Override
    public int id() {
        return 1;
    }

    @Override
    public String host() {
        return "10.0.1.1";
    }

    @Override
    public void pause(final boolean on) {
        program.pause(on);
    }

    @Override
    public void kill() {
        program.end();
        cluster.clientNetwork().leave(host());
        startAfresh();
    }

    @Override
    public void restart() {
        calls.client().close();
    }
}
