package io.balsa.bench.peers.trial;

import io.balsa.bench.load.CommandPort;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.StoreSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Writes a log, kills all nodes, and restarts them. Measures the time from the restart until the cluster answers a command. The files are
 * still in the page cache, unless the memory is limited.
 *
 * <p>Threading: one thread.
 */
final class RecoveryMeter implements CommandPort.AnswerHandler {
    private static final long BYTES_PER_MEGABYTE = 1 << 20;
    private static final long MAX_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(10);
    /** The trial fails if no answer arrives for this long. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);

    private final PeerSystem system;
    private final PeerSetup setup;
    private final NodeProcesses nodes;
    private final Path logs;
    private final String key;
    private long sentCount;
    private long answeredCount;
    /** Number of commands that failed, for example because there was no leader. New commands are sent in their place. */
    private long failedCount;

    private long answeredNs;

    /**
     * Creates a meter.
     *
     * @param nodes the nodes, which must already be running
     * @param logs folder for the output of the nodes
     * @param key name of the trial
     */
    RecoveryMeter(
            final PeerSystem system,
            final PeerSetup setup,
            final NodeProcesses nodes,
            final Path logs,
            final String key) {
        this.system = system;
        this.setup = setup;
        this.nodes = nodes;
        this.logs = logs;
        this.key = key;
    }

    /**
     * Runs the load.
     *
     * @throws IOException if a node cannot be started
     */
    LoadFigures run(final PeerLoad load, final MemoryLimit memory) throws IOException {
        send(load, load.logMegabytes() * BYTES_PER_MEGABYTE / load.commandBytes());
        final long nodeBytes = nodes.residentBytes() / setup.nodes();
        nodes.killAll();
        memory.evictAll();
        final long startNs = System.nanoTime();
        nodes.start(system, setup, logs, key);
        send(load, 1);
        return LoadFigures.ofRecovery(load, answeredNs - startNs, nodeBytes);
    }

    /** Sends commands with a new client until the given number of commands has been answered. */
    private void send(final PeerLoad load, final long count) {
        sentCount = 0;
        answeredCount = 0;
        failedCount = 0;
        try (PeerClient client = connect(load)) {
            answeredNs = System.nanoTime();
            while (answeredCount < count) {
                final long limit = Math.min(count, answeredCount + load.outstanding()) + failedCount;
                while (sentCount < limit && client.offer(sentCount)) {
                    sentCount++;
                }
                client.poll(this, MAX_WAIT_NS);
                if (System.nanoTime() - answeredNs > PATIENCE_NS) {
                    throw new IllegalStateException("timed out waiting for the next answer: answered=" + answeredCount
                            + ", failed=" + failedCount + ", seconds=" + TimeUnit.NANOSECONDS.toSeconds(PATIENCE_NS));
                }
            }
        }
    }

    private PeerClient connect(final PeerLoad load) {
        return system instanceof StoreSystem store && load.store() != null && load.isOn(StoreLoad.Kind.RESTART)
                ? store.connect(setup, load.store(), load.commandBytes())
                : system.connect(setup, load.commandBytes());
    }

    @Override
    public void onAnswer(final long tag, final @Nullable String failure) {
        if (failure == null) {
            answeredCount++;
            answeredNs = System.nanoTime();
        } else {
            failedCount++;
        }
    }
}
