package io.balsa.simulation.cluster;

import io.balsa.client.ClientConfig;
import io.balsa.client.SteppedClients;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimProgram;
import io.balsa.simulation.tcp.SimTcp;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Requests a snapshot from the cluster, as {@code scripts/backup} does.
 *
 * <p>Threading: one thread.
 */
public final class SimOperator {
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final SimScheduler scheduler;
    private final SimTcp network;
    private final SimSettings settings;
    private int requests;

    SimOperator(final SimScheduler scheduler, final SimTcp network, final SimSettings settings) {
        this.scheduler = scheduler;
        this.network = network;
        this.settings = settings;
    }

    /** Requests a snapshot from the leader, starting with a node that may know it. Gives up if there is no leader. */
    public void takeSnapshot(final int nodeId) {
        new Request("10.0.2." + ++requests, nodeId).run();
    }

    /** A single request, from a separate machine. */
    private final class Request {
        private final SimProgram program = new SimProgram(scheduler, this::work);
        private final String host;
        private final BooleanSupplier request;

        private Request(final String host, final int nodeId) {
            this.host = host;
            final ClientConfig config = ClientConfig.builder()
                    .members(settings.clientAddresses(nodeId - 1))
                    .clusterId(SimSettings.CLUSTER_ID)
                    .requestTimeout(PATIENCE)
                    .connectionBufferBytes(settings.load().clientBufferBytes())
                    .retainedBytes(settings.load().clientBufferBytes())
                    .build();
            request = SteppedClients.askForSnapshot(config, scheduler::nowNs, network.join(host, program));
        }

        private void run() {
            program.run();
        }

        private void work() {
            if (request.getAsBoolean()) {
                program.end();
                network.leave(host);
            }
        }
    }
}
