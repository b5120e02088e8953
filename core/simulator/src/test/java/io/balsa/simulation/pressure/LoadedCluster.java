package io.balsa.simulation.pressure;

import io.balsa.apply.StatePeek;
import io.balsa.client.ClientConfig;
import io.balsa.client.SteppedClients;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.ReplicaView;
import io.balsa.node.ThreadingMode;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimTcp;
import io.balsa.statemachine.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three members and their callers, in simulated time. Nothing fails, but disks, links and the service can be slow. */
final class LoadedCluster implements AutoCloseable {
    static final long MILLI_NS = 1_000_000;

    enum Front {
        NODE,
        /** A node without an apply thread. */
        INLINE,
        HOST
    }

    final List<LoadedMember> members = new ArrayList<>();
    final List<LoadedCaller> callers = new ArrayList<>();

    // The highest values of any member in the last run.
    long mostUnapplied;
    long mostBytes;

    private final SimScheduler scheduler = new SimScheduler();
    private final SimTcp tcp = new SimTcp(scheduler, SimRandom.of(1, "network", 0));
    private final Member[] addresses = IntStream.rangeClosed(1, 3)
            .mapToObj(id -> new Member(id, SimSettings.hostOf(id), 7_000, 8_000))
            .toArray(Member[]::new);
    private final Front front;

    LoadedCluster(final Front front) {
        this(front, (config, nodeId) -> {});
    }

    LoadedCluster(final Front front, final ObjIntConsumer<NodeConfig.Builder> settings) {
        this(front, settings, member -> member);
    }

    LoadedCluster(
            final Front front,
            final ObjIntConsumer<NodeConfig.Builder> settings,
            final Function<LoadedMember, StateMachine> machines) {
        this.front = front;
        tcp.widen();
        for (final Member self : addresses) {
            final NodeConfig.Builder config = NodeConfig.builder()
                    .clusterId(SimSettings.CLUSTER_ID)
                    .nodeId(self.nodeId())
                    .members(addresses)
                    .dataDirectory(SimSettings.directoryOf(self.nodeId()))
                    .threadingMode(ThreadingMode.INVOKER)
                    .set(NodeSetting.ELECTION_TICKS, 100)
                    .set(NodeSetting.MAX_COMMAND_BYTES, 64 << 10)
                    .set(NodeSetting.SEGMENT_BYTES, 512 << 10)
                    .set(NodeSetting.SNAPSHOT_ENTRIES, 0)
                    .set(NodeSetting.APPLY_THREAD, front == Front.INLINE ? 0 : 1);
            settings.accept(config, self.nodeId());
            members.add(new LoadedMember(config.build(), front == Front.HOST, scheduler, tcp, machines));
        }
        scheduler.runUntil(6_000 * MILLI_NS);
    }

    LoadedMember leader() {
        return members.get(running().findFirst().orElseThrow().replica().raft().leaderId() - 1);
    }

    private Stream<LoadedMember> running() {
        return members.stream().filter(member -> !member.isStopped);
    }

    /** Sets the time of a message between a caller and the leader. */
    void delay(final LoadedCaller caller, final int linkMs) {
        final String host = addresses[members.indexOf(leader())].host();
        tcp.slowDown(hostOf(callers.indexOf(caller)), host, linkMs * MILLI_NS, Long.MAX_VALUE);
    }

    private static String hostOf(final int caller) {
        return "10.0.1." + caller;
    }

    /** Sets the time of a sync, and that of a message between two members. */
    void delay(final int syncMs, final int linkMs) {
        members.forEach(member -> member.syncNs = syncMs * MILLI_NS);
        for (int i = 0; i < addresses.length; i++) {
            tcp.slowDown(
                    addresses[i].host(),
                    addresses[(i + 1) % addresses.length].host(),
                    linkMs * MILLI_NS,
                    Long.MAX_VALUE);
        }
    }

    /** Adds callers with the default timeout, and lets them connect. */
    List<LoadedCaller> connect(final int count) {
        final List<LoadedCaller> added = IntStream.range(0, count)
                .mapToObj(i -> open(
                        count == 1
                                ? ClientConfig.builder()
                                : ClientConfig.builder()
                                        .retainedBytes(256 << 10)
                                        .connectionBufferBytes(32 << 10)))
                .toList();
        run(1);
        return added;
    }

    LoadedCaller connect() {
        return connect(1).get(0);
    }

    LoadedCaller open(final ClientConfig.Builder config) {
        config.members(addresses[members.indexOf(leader())].clientAddress());
        if (front == Front.HOST) {
            config.group(0);
        }
        final LoadedCaller caller = new LoadedCaller(
                scheduler::nowNs,
                handler -> SteppedClients.pipelined(
                        config.build(), handler, handler::nowNs, tcp.join(hostOf(callers.size()), () -> {})));
        callers.add(caller);
        return caller;
    }

    /** Resets all figures, and lets time pass. */
    void run(final int seconds) {
        mostUnapplied = 0;
        mostBytes = 0;
        callers.forEach(caller ->
                List.of(caller.commands, caller.queries, caller.polls).forEach(LoadedCaller.Calls::resetFigures));
        for (int step = 0; step < 200 * seconds; step++) {
            callers.forEach(LoadedCaller::step);
            scheduler.runUntil(scheduler.nowNs() + 5 * MILLI_NS);
            running().forEach(member -> measure(member.replica()));
        }
    }

    private void measure(final ReplicaView view) {
        mostUnapplied = Math.max(mostUnapplied, view.raft().lastIndex() - view.appliedIndex());
        mostBytes = Math.max(
                mostBytes, StatePeek.of(view.replica().applier()).sessions().replyBytes());
    }

    /** Returns the seconds of work in all answers of the last run. */
    double workedSeconds() {
        return callers.stream()
                        .mapToLong(caller -> caller.commands.workedNs + caller.queries.workedNs)
                        .sum()
                / 1e9;
    }

    @Override
    public void close() {
        callers.forEach(caller -> caller.client.close());
        running().forEach(LoadedMember::stop);
    }
}
