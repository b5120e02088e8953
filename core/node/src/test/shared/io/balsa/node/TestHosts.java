package io.balsa.node;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostCalls;
import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.hosts.Inventory;
import io.balsa.consensus.Role;
import io.balsa.disk.Disk;
import io.balsa.monitoring.Metric;
import io.balsa.rig.Background;
import io.balsa.rig.Ports;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Hosts with threads, sockets and files, in this process. */
public final class TestHosts implements AutoCloseable {
    /** Creates the state machine of a replica. */
    public interface Machines {
        StateMachine of(int hostId, int groupId);
    }

    private final Map<Integer, Member> addresses = new TreeMap<>();
    private final Map<Integer, RaftHost> running = new TreeMap<>();
    private final Path root;
    private final Member[] founders;
    private final Machines machines;
    private final UnaryOperator<NodeConfig.Builder> settings;

    /** Starts the hosts 1 to {@code count}, without groups. */
    public TestHosts(
            final Path root,
            final int count,
            final Machines machines,
            final UnaryOperator<NodeConfig.Builder> settings) {
        this.root = root;
        this.machines = machines;
        this.settings = settings;
        founders = IntStream.rangeClosed(1, count).mapToObj(this::address).toArray(Member[]::new);
        IntStream.rangeClosed(1, count).forEach(this::start);
    }

    private Member address(final int hostId) {
        return addresses.computeIfAbsent(hostId, id -> new Member(id, "127.0.0.1", Ports.free(), Ports.free()));
    }

    /** Returns the settings of a host. A host above the first count is not in the settings of any other. */
    public NodeConfig.Builder config(final int hostId) {
        return settings.apply(NodeConfig.builder()
                .clusterId(45)
                .nodeId(hostId)
                .members(founders)
                .advertise(hostId > founders.length ? address(hostId).address() : "")
                .dataDirectory(root.resolve("host-" + hostId))
                .set(NodeSetting.SEGMENT_BYTES, 1 << 20));
    }

    public RaftHost start(final int hostId) {
        return start(config(hostId).build());
    }

    public RaftHost start(final NodeConfig config) {
        running.put(config.nodeId(), RaftHost.launch(config, groupId -> machines.of(config.nodeId(), groupId)));
        return host(config.nodeId());
    }

    RaftHost start(final int hostId, final Disk disk) {
        running.put(
                hostId,
                RaftHost.launch(
                        new MachineEnvironment(disk, System::nanoTime),
                        config(hostId).build(),
                        groupId -> machines.of(hostId, groupId),
                        FatalErrorPolicy.log()));
        return host(hostId);
    }

    public void stop(final int hostId) {
        running.remove(hostId).close();
    }

    /** Stops a host without handing over its groups. */
    public void kill(final int hostId) {
        host(hostId).host().dutyCycle().stop(new IllegalStateException("killed by the test"));
        Spin.until(() -> host(hostId).failure() != null);
        stop(hostId);
    }

    public RaftHost host(final int hostId) {
        return running.get(hostId);
    }

    /** Creates groups on all their members. */
    public void create(final IntStream groupIds, final int... memberIds) {
        groupIds.boxed()
                .flatMap(groupId ->
                        IntStream.of(memberIds).mapToObj(hostId -> host(hostId).create(groupId, memberIds)))
                .toList()
                .forEach(Spin::join);
    }

    /** Waits for a leader that has applied its whole log, and returns its replica. */
    public RaftGroup leader(final int groupId) {
        final List<RaftGroup> found = new ArrayList<>();
        Spin.until(() -> running.values().stream()
                .filter(host -> Arrays.binarySearch(host.groups(), groupId) >= 0)
                .map(host -> host.group(groupId))
                .filter(group -> group.status().role() == Role.LEADER
                        && group.status().appliedIndex() == group.status().lastIndex())
                .anyMatch(found::add));
        return found.get(0);
    }

    /** Returns the client addresses of the first hosts, separated by commas. */
    public String clientAddresses() {
        return Stream.of(founders).map(Member::clientAddress).collect(Collectors.joining(","));
    }

    /** Returns the copy that one host has. */
    Inventory inventory(final int hostId) {
        return inventory(hostId, address(hostId).clientAddress());
    }

    static Inventory inventory(final int hostId, final String clientAddress) {
        final ClientConfig config = ClientConfig.of(clientAddress);
        try (HostCalls calls = new HostCalls(config)) {
            final HostStatus status = new HostStatus(hostId, clientAddress, 0, 0, 0, List.of());
            final byte[] call = Inventory.EMPTY.firstCall(0, Integer.MAX_VALUE).encode();
            return Inventory.decode(calls.send(new HostSurvey(List.of(status), List.of()), hostId, call, () -> {}));
        }
    }

    /** Returns the value of a counter or a gauge. */
    public double metric(final int hostId, final String name) {
        final Metric metric = host(hostId).metrics().stream()
                .filter(each -> each.name().equals(name))
                .findAny()
                .orElseThrow();
        return (metric instanceof Metric.Gauge gauge ? gauge.value() : ((Metric.Counter) metric).value()).getAsDouble();
    }

    /** Closes the hosts side by side, and fails if one has had a fatal error. */
    @Override
    public void close() {
        running.values().stream()
                .map(host -> Background.run(host::close))
                .toList()
                .forEach(Spin::join);
        for (final RaftHost host : running.values()) {
            if (host.failure() != null) {
                throw new AssertionError("a host has failed", host.failure());
            }
        }
    }
}
