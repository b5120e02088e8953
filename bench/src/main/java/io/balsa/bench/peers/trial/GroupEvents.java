package io.balsa.bench.peers.trial;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.balsa.bench.load.CommandPort;
import io.balsa.bench.load.CountedLoop;
import io.balsa.bench.peers.balsa.BadGroup;
import io.balsa.bench.peers.balsa.CollectorState;
import io.balsa.bench.peers.balsa.MissedEntries;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSystem;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.Objects;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Measures the {@link GroupCase}s. Threading: one thread. */
final class GroupEvents {
    /** Time in which groups come to rest, and a new process finishes its start. */
    private static final double SETTLE_SECONDS = 5;

    /** Rate at which the groups of a host report their last commits to the other members. */
    private static final double REPORTS_PER_SECOND = 1_000;

    /** What a returning host has missed: 256 MiB. The commands are long, so that many groups write them in a few seconds. */
    private static final int MISSED_COMMANDS = 65_536;

    private static final int MISSED_COMMAND_BYTES = 4_096;
    private static final int MISSED_OUTSTANDING = 256;

    private final PeerSystem system;
    private final TrialNodes nodes;
    private final TrialClients clients;
    private final double seconds;

    /** Whether the running cluster has only created its groups. */
    private boolean isUnused;

    GroupEvents(final PeerSystem system, final TrialNodes nodes, final TrialClients clients, final double seconds) {
        this.system = system;
        this.nodes = nodes;
        this.clients = clients;
        this.seconds = seconds;
    }

    LoadFigures measure(final PeerLoad load, final int round, final int victim)
            throws IOException, InterruptedException {
        return switch (Objects.requireNonNull(load.groupCase())) {
            case FLOOD, SLOW -> besideBadGroup(load, round);
            case IDLE -> idle(load, clients.port(load));
            case KILL -> kill(load, victim, clients.port(load));
            case RETURN -> whileHostReturns(load, round, victim);
            case CREATE -> LoadFigures.ofRecovery(load, createNs(load), 0);
            case RESTART -> {
                takeNewCluster(load);
                nodes.killAll();
                yield LoadFigures.ofRecovery(load, startNs(load), 0);
            }
            case COLLECTION -> {
                takeNewCluster(load);
                try (PeerClient client = system.connect(nodes.setup(), load.commandBytes())) {
                    yield new CollectionMeter(client, () -> CollectorState.read(nodes.setup()), clients::use)
                            .measure(load, CollectionMeter.INTERVAL, CollectionMeter.LIMIT);
                }
            }
        };
    }

    private LoadFigures besideBadGroup(final PeerLoad load, final int round) throws IOException, InterruptedException {
        try (BadGroup bad = new BadGroup(nodes.setup(), load.commandBytes(), load.groupCase() == GroupCase.SLOW)) {
            final LoadFigures figures = clients.measure(load, round, notes -> {});
            bad.check();
            return figures;
        }
    }

    private LoadFigures idle(final PeerLoad load, final CommandPort port) throws IOException, InterruptedException {
        final int count = nodes.setup().nodes();
        long bytes = 0;
        for (int node = 0; nodes.processes().isLocal() && node < count; node++) {
            bytes += liveBytes(nodes.processes().pid(node));
        }
        sleep(SETTLE_SECONDS + nodes.setup().groupCount() / REPORTS_PER_SECOND);
        final long beforeNs = nodes.processes().processorNs();
        sleep(seconds);
        final double micros = (nodes.processes().processorNs() - beforeNs) / 1e3 / seconds / count;
        return LoadFigures.ofIdle(load, everyGroupNs(port), micros, bytes / count);
    }

    private LoadFigures kill(final PeerLoad load, final int node, final CommandPort port)
            throws IOException, InterruptedException {
        final long killNs = System.nanoTime();
        nodes.kill(node);
        final long lengthNs = System.nanoTime() - killNs + everyGroupNs(port);
        nodes.start(node);
        sleep(2 * SETTLE_SECONDS);
        return LoadFigures.ofRecovery(load, lengthNs, 0);
    }

    private LoadFigures whileHostReturns(final PeerLoad load, final int round, final int node)
            throws IOException, InterruptedException {
        nodes.kill(node);
        try (PeerClient writer = system.connect(nodes.setup(), MISSED_COMMAND_BYTES)) {
            CountedLoop.send(writer, MISSED_COMMANDS, MISSED_OUTSTANDING);
        }
        // The search for the new leaders belongs to the kill, not to the return.
        everyGroupNs(clients.port(load));
        final MissedEntries missed = MissedEntries.of(nodes.setup(), node);
        return clients.measure(load, round, notes -> {
            final long startNs = System.nanoTime();
            nodes.start(node);
            missed.awaitApplied();
            notes.fact(GroupCase.CATCH_UP_SECONDS, (System.nanoTime() - startNs) / 1e9);
        });
    }

    /** Sends one command to each group, and returns the time until the last answer. */
    private long everyGroupNs(final CommandPort port) {
        final long startNs = System.nanoTime();
        return CountedLoop.send(port, nodes.setup().groupCount(), nodes.setup().groupCount()) - startNs;
    }

    /** On the warm cluster, the result would depend on how much earlier loads have written. */
    private void takeNewCluster(final PeerLoad load) throws IOException {
        if (!isUnused) {
            createNs(load);
        }
        isUnused = false;
    }

    private long createNs(final PeerLoad load) throws IOException {
        clients.disconnect();
        nodes.renew();
        isUnused = true;
        return startNs(load);
    }

    private long startNs(final PeerLoad load) throws IOException {
        final long startNs = System.nanoTime();
        nodes.startAll();
        // The client is connected when every group has answered it.
        final PeerClient client = system.connect(nodes.setup(), load.commandBytes());
        final long lengthNs = System.nanoTime() - startNs;
        client.close();
        return lengthNs;
    }

    /** Returns the heap of a JVM on this machine after a collection, plus its direct buffers. */
    @SuppressWarnings("BanJNDI") // The address comes from a child of this process.
    private static long liveBytes(final long pid) throws IOException {
        try (JMXConnector connector = JMXConnectorFactory.connect(managementAddress(pid))) {
            final MBeanServerConnection jvm = connector.getMBeanServerConnection();
            final MemoryMXBean heap = ManagementFactory.getPlatformMXBean(jvm, MemoryMXBean.class);
            heap.gc();
            return heap.getHeapMemoryUsage().getUsed()
                    + ManagementFactory.newPlatformMXBeanProxy(
                                    jvm, "java.nio:type=BufferPool,name=direct", BufferPoolMXBean.class)
                            .getMemoryUsed();
        }
    }

    private static JMXServiceURL managementAddress(final long pid) throws IOException {
        try {
            final VirtualMachine jvm = VirtualMachine.attach(Long.toString(pid));
            try {
                return new JMXServiceURL(jvm.startLocalManagementAgent());
            } finally {
                jvm.detach();
            }
        } catch (final AttachNotSupportedException e) {
            throw new IOException("the memory of a node cannot be read: pid=" + pid + ", cause=" + e, e);
        }
    }

    private static void sleep(final double seconds) throws InterruptedException {
        Thread.sleep(Math.round(seconds * 1e3));
    }
}
