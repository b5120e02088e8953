package io.balsa.bench.peers.trial;

import io.balsa.bench.peers.system.Nodes;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.machine.LocalMachine;
import io.balsa.rig.machine.Machine;
import io.balsa.rig.machine.ProcessUse;
import io.balsa.rig.machine.RemoteMachine;
import io.balsa.rig.network.DatagramRelay;
import io.balsa.rig.network.Relay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/** The nodes of one cluster, on this machine or on hosts. Threading: one thread, except {@link #counter}, {@link #pid} and {@link #close}. */
final class NodeProcesses implements Nodes, AutoCloseable {
    private final PeerSystem system;
    private final TrialPlan plan;
    private final List<Machine> machines = new ArrayList<>();
    private final List<LongConsumer> relays = new ArrayList<>();

    /** 0 for a node that does not run. */
    private final AtomicLongArray pids;

    private final PeerSetup firstSetup;
    private volatile PeerSetup setup;

    /** Connects to the machines, and chooses the ports and folders. */
    NodeProcesses(final PeerSystem system, final TrialPlan plan) throws IOException {
        this.system = system;
        this.plan = plan;
        pids = new AtomicLongArray(plan.nodes());
        for (final String host : plan.hosts().names()) {
            final RemoteMachine machine = new RemoteMachine(host, plan.hosts().ssh());
            machines.add(machine);
            machine.checkReachable();
        }
        if (isLocal()) {
            machines.add(new LocalMachine(Path.of(plan.folder())));
        }
        PeerSetup placed = plan.setup();
        for (int node = 0; node < plan.nodes(); node++) {
            final Machine machine = machine(node);
            final String buffers = isLocal() ? plan.buffers() : machine.memoryFolder();
            placed = placed.withNode(
                    node,
                    machine.address(),
                    plan.durable() || isLocal() ? machine.folder() : buffers,
                    buffers,
                    ports(machine));
        }
        firstSetup = placed;
        setup = placed;
    }

    /** The relays run on this machine, until this process ends. */
    private List<Integer> ports(final Machine machine) throws IOException {
        final List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < PeerSetup.PORTS_PER_NODE; i++) {
            ports.add(machine.freePort());
        }
        for (int i = 0; plan.hasRelays() && i < PeerSetup.PORTS_PER_NODE; i++) {
            final int link = machine.freePort();
            relays.add(Relay.start(machine.address(), link, ports.get(i), 0)::delayNs);
            relays.add(new DatagramRelay(machine.address(), link, ports.get(i))::delayNs);
            ports.add(link);
        }
        return ports;
    }

    boolean isLocal() {
        return plan.hosts().names().isEmpty();
    }

    private Machine machine(final int node) {
        return machines.get(node % machines.size());
    }

    @Override
    public PeerSetup setup() {
        return setup;
    }

    /** Sets the one-way delay between the nodes. */
    void delayMs(final double delayMs) {
        relays.forEach(relay -> relay.accept(Math.round(delayMs * 1e6)));
    }

    @Override
    public void start(final int node) throws IOException {
        final Machine machine = machine(node);
        machine.createFolder(setup.data(node).toString());
        final List<String> command = new ArrayList<>(system.nodeCommand(setup, node));
        if (!isLocal() && command.get(0).equals(JavaProgram.ownJava())) {
            // The adapter has named the JVM and the classes of this process.
            command.set(0, machine.java());
            command.set(
                    command.indexOf("-cp") + 1,
                    machine.installAll(JavaProgram.of(Trial.class).classPath()).stream()
                            .map(Path::toString)
                            .collect(Collectors.joining(":")));
        }
        pids.set(node, machine.start(command, isLocal() ? log(node).toString() : remoteLog(node)));
    }

    @Override
    public void kill(final int node) throws IOException {
        machine(node).kill(pids.getAndSet(node, 0));
    }

    @Override
    public void wipe(final int node) throws IOException {
        kill(node);
        machine(node).delete(setup.data(node).toString());
    }

    /** Kills all nodes, and gives them empty folders. The first cluster's data stays, because deleting it would keep the disk busy. */
    void renew() throws IOException {
        setup = firstSetup.in("new");
        for (int node = 0; node < plan.nodes(); node++) {
            wipe(node);
        }
    }

    long pid(final int node) {
        return pids.get(node);
    }

    @Override
    public long counter(final int node, final String file, final String name) throws IOException {
        return machine(node).counter(pid(node), file, name);
    }

    /** Returns the mean resident memory of a node; 0 if it is unknown. */
    long residentBytes() throws IOException {
        long kilobytes = 0;
        for (int node = 0; node < plan.nodes(); node++) {
            kilobytes += counter(node, "status", "VmRSS");
        }
        return (kilobytes << 10) / plan.nodes();
    }

    /** See {@link Machine#findDescendants}. */
    void findDescendants() throws IOException {
        for (final Machine machine : machines) {
            machine.findDescendants();
        }
    }

    /** Returns the processor time of all nodes. A process that has ended counts with its last reading. */
    long processorNs() throws IOException {
        long sumNs = 0;
        for (final Machine machine : machines) {
            sumNs += machine.processorNs();
        }
        return sumNs;
    }

    ProcessUse use() throws IOException {
        ProcessUse sum = ProcessUse.NONE;
        for (final Machine machine : machines) {
            sum = sum.plus(machine.use());
        }
        return sum;
    }

    @Override
    public void check() throws IOException {
        for (int node = 0; node < plan.nodes(); node++) {
            if (pid(node) != 0 && !machine(node).isRunning(pid(node))) {
                throw new IllegalStateException(
                        "a node ended: node=" + node + ", output=" + Child.lastLines(saveLog(node)));
            }
        }
    }

    private Path log(final int node) {
        return Path.of(plan.output(), "nodes", plan.key() + "-node-" + node + ".log");
    }

    private String remoteLog(final int node) {
        return machine(node).folder() + "/node-" + node + ".log";
    }

    private Path saveLog(final int node) throws IOException {
        if (!isLocal()) {
            machine(node).fetch(remoteLog(node), log(node));
        }
        return log(node);
    }

    /** Saves the output of the nodes, kills them and deletes their data. A host that has failed cleans up by itself. */
    @Override
    public synchronized void close() {
        IntStream.range(0, plan.nodes()).forEach(node -> CloseHelper.quietClose(() -> saveLog(node)));
        CloseHelper.quietCloseAll(machines);
    }
}
