package io.balsa.simulation.run;

import io.balsa.client.ClientConfig;
import io.balsa.client.GroupClient;
import io.balsa.simulation.cluster.ClientProcess;
import io.balsa.simulation.cluster.GroupClientProcess;
import io.balsa.simulation.cluster.SimCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The process with the one {@link GroupClient} of a service. Threading: one thread. */
final class ServiceClient {
    private static final int MOST_OUTSTANDING = 32;

    private final List<CompletableFuture<?>> outstanding = new ArrayList<>();
    private final GroupClientProcess process;

    ServiceClient(final SimCluster cluster) {
        process = new GroupClientProcess(cluster, 1, () -> config(cluster), life -> outstanding.clear());
    }

    ClientProcess process() {
        return process;
    }

    private static ClientConfig config(final SimCluster cluster) {
        return ClientConfig.builder()
                .members(cluster.settings().clientAddresses(0))
                .connectTimeout(Duration.ofMillis(100))
                .pingInterval(Duration.ofMillis(100))
                .silenceTimeout(Duration.ofMillis(300))
                .build();
    }

    boolean hasRoom() {
        outstanding.removeIf(CompletableFuture::isDone);
        return outstanding.size() < MOST_OUTSTANDING;
    }

    CompletableFuture<?> send(final Function<GroupClient, CompletableFuture<?>> request) {
        final CompletableFuture<?> result = request.apply(process.life().client());
        outstanding.add(result);
        process.life().run();
        return result;
    }
}
