package io.balsa.simulation.cluster;

import io.balsa.client.ClientConfig;
import io.balsa.client.GroupClient;
import io.balsa.client.SteppedClients;
import io.balsa.client.SteppedClients.SteppedGroups;
import io.balsa.simulation.tcp.SimProgram;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A process with one real {@link GroupClient}. It starts again when it is killed, or its client is closed. Threading: one thread. */
public final class GroupClientProcess implements ClientProcess {
    private final SimCluster cluster;
    private final int id;
    private final Supplier<ClientConfig> configs;
    private final Consumer<Life> main;
    private Life life;

    /** Starts the process. Each start takes a config, and then calls {@code main}. */
    public GroupClientProcess(
            final SimCluster cluster, final int id, final Supplier<ClientConfig> configs, final Consumer<Life> main) {
        this.cluster = cluster;
        this.id = id;
        this.configs = configs;
        this.main = main;
        life = new Life();
        main.accept(life);
    }

    public Life life() {
        return life;
    }

    private void startAgain() {
        life = new Life();
        main.accept(life);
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
        startAgain();
    }

    @Override
    public void restart() {
        life.client().close();
    }

    /** The process from one start to its end. */
    public final class Life {
        private final SimProgram program = new SimProgram(cluster.scheduler(), this::work);
        private final SteppedGroups calls = SteppedClients.groups(
                configs.get(),
                cluster.scheduler()::nowNs,
                cluster.clientNetwork().join(host(), program));
        private boolean hasEnded;

        public GroupClient client() {
            return calls.client();
        }

        /** Lets the client send its requests. */
        public void run() {
            program.run();
        }

        public boolean isPaused() {
            return program.isPaused();
        }

        public boolean hasEnded() {
            return hasEnded;
        }

        private void work() {
            if (!calls.work().getAsBoolean()) {
                end();
                startAgain();
            }
        }

        private void end() {
            hasEnded = true;
            program.end();
        }
    }
}
