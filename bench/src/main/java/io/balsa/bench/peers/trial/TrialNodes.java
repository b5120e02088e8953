package io.balsa.bench.peers.trial;

import io.balsa.bench.cluster.NodeProcesses;
import io.balsa.bench.peers.system.Nodes;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.machine.Machine;
import io.balsa.rig.network.DatagramRelay;
import io.balsa.rig.network.Relay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/** The nodes of any system: their ports, their folders and the delay between them. Threading: one thread, except {@link #counter}. */
final class TrialNodes implements Nodes {
    private final PeerSystem system;
    private final TrialPlan plan;
    private final NodeProcesses processes;
    private final List<LongConsumer> relays = new ArrayList<>();
    private final PeerSetup firstSetup;
    private volatile PeerSetup setup;

    /** Connects to the machines, and chooses the ports and folders. The caller closes the processes. */
    TrialNodes(final PeerSystem system, final TrialPlan plan, final NodeProcesses processes) throws IOException {
        this.system = system;
        this.plan = plan;
        this.processes = processes;
        processes.connect(plan.hosts().names(), List.of(), plan.hosts().ssh());
        PeerSetup placed = plan.setup();
        for (int node = 0; node < plan.nodes(); node++) {
            final Machine machine = processes.machine(node);
            final String buffers = processes.isLocal() ? plan.buffers() : machine.memoryFolder();
            placed = placed.withNode(
                    node,
                    machine.address(),
                    plan.durable() || processes.isLocal() ? machine.folder() : buffers,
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

    NodeProcesses processes() {
        return processes;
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
        final Machine machine = processes.machine(node);
        machine.createFolder(setup.data(node).toString());
        final List<String> command = new ArrayList<>(system.nodeCommand(setup, node));
        if (!processes.isLocal() && command.get(0).equals(JavaProgram.ownJava())) {
            // The adapter has named the JVM and the classes of this process.
            command.set(0, machine.java());
            command.set(
                    command.indexOf("-cp") + 1,
                    machine.installAll(JavaProgram.of(Trial.class).classPath()).stream()
                            .map(Path::toString)
                            .collect(Collectors.joining(":")));
        }
        processes.start(node, command);
    }

    @Override
    public void kill(final int node) throws IOException {
        processes.kill(node);
    }

    @Override
    public void wipe(final int node) throws IOException {
        kill(node);
        processes.machine(node).delete(setup.data(node).toString());
    }

    /** Kills all nodes, and gives them empty folders. The first cluster's data stays, because deleting it would keep the disk busy. */
    void renew() throws IOException {
        setup = firstSetup.in("new");
        for (int node = 0; node < plan.nodes(); node++) {
            wipe(node);
        }
    }

    @Override
    public long counter(final int node, final String file, final String name) throws IOException {
        return processes.machine(node).counter(processes.pid(node), file, name);
    }

    /** Returns the mean resident memory of a node; 0 if it is unknown. */
    long residentBytes() throws IOException {
        long kilobytes = 0;
        for (int node = 0; node < plan.nodes(); node++) {
            kilobytes += counter(node, "status", "VmRSS");
        }
        return (kilobytes << 10) / plan.nodes();
    }

    @Override
    public void check() throws IOException {
        processes.check();
    }
}
