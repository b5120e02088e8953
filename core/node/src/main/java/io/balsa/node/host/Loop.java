package io.balsa.node.host;

import io.balsa.gateway.port.ClientPort;
import io.balsa.gateway.ring.IngressRing;
import io.balsa.log.directory.LoopStorage;
import io.balsa.log.segment.LogSyncAgent;
import io.balsa.log.segment.ParkUntil;
import io.balsa.log.segment.SegmentAgent;
import io.balsa.monitoring.TimeHistogram;
import io.balsa.network.Transport;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.replica.HostServices;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The parts of one {@link DutyCycle}: its replicas, their storage with its one sync, and the ring with their requests.
 *
 * <p>Threading: the thread that starts the host, then the duty cycle.
 */
public final class Loop {
    private final NodeConfig config;
    private final HostServices services;
    private final Replicas replicas;
    private final LoopStorage storage;
    private final Doorbell bell;
    private final SegmentAgent segmentAgent;
    private final DiskStall stall;
    private final IngressRing ingress;
    private final RoundPace rounds;
    private final TimeHistogram queueTimes = new TimeHistogram();
    private @Nullable DutyCycle dutyCycle;

    Loop(
            final NodeConfig config,
            final HostServices services,
            final Replicas replicas,
            final LoopStorage storage,
            final Doorbell bell) {
        this.config = config;
        this.services = services;
        this.replicas = replicas;
        this.storage = storage;
        this.bell = bell;
        segmentAgent = new SegmentAgent(storage.files(), services.clock());
        segmentAgent.serveColdReads(bell.arrivals()::wakeUp);
        stall = new DiskStall(
                services.clock(), storage.sync(), TimeUnit.MILLISECONDS.toNanos(config.get(NodeSetting.SYNC_STALL_MS)));
        ingress = new IngressRing(config.getInt(NodeSetting.INGRESS_RING_BYTES));
        // A node that spins has free cores, and wants the lowest latency.
        rounds = new RoundPace(
                config.get(NodeSetting.IDLE_SPIN_US) == 0, services.clock().nanoTime());
        bell.runAfterSyncs(segmentAgent::wake);
    }

    /** See {@link ClientTraffic} for the parameters. */
    public ClientTraffic newTraffic(final @Nullable ClientPort port, final @Nullable IntSupplier queues) {
        return new ClientTraffic(
                port,
                ingress,
                queues,
                config.getInt(NodeSetting.INGRESS_BATCH),
                queueTimes,
                replicas,
                rounds,
                services.applyMemory().waits().newTimer());
    }

    RoundPace rounds() {
        return rounds;
    }

    /** @param sharedThreads further threads that rest with this loop */
    void connect(
            final Transport peers,
            final ClientTraffic clients,
            final Chores chores,
            final Agent diskAgent,
            final List<ParkUntil> sharedThreads) {
        final NanoClock clock = services.clock();
        final List<ParkUntil> threads = new ArrayList<>(sharedThreads);
        threads.addAll(List.of(syncAgent().idleStrategy(), segmentAgent.idleStrategy()));
        final HostRest rest = new HostRest(config, clock.nanoTime(), replicas, threads.toArray(ParkUntil[]::new));
        final DiskWork disk = new DiskWork(config, clock, replicas, storage, stall, diskAgent);
        dutyCycle = new DutyCycle(
                new CyclePace(config, clock, bell.arrivals()), rest, peers, chores, clients, disk, replicas);
    }

    public HostServices services() {
        return services;
    }

    Replicas replicas() {
        return replicas;
    }

    public LoopStorage storage() {
        return storage;
    }

    public DiskStall stall() {
        return stall;
    }

    public Doorbell bell() {
        return bell;
    }

    public IngressRing ingress() {
        return ingress;
    }

    /** Returns a histogram of how long requests waited in the ring. */
    TimeHistogram queueTimes() {
        return queueTimes;
    }

    SegmentAgent segmentAgent() {
        return segmentAgent;
    }

    public LogSyncAgent syncAgent() {
        return storage.sync();
    }

    public DutyCycle dutyCycle() {
        return Objects.requireNonNull(dutyCycle);
    }
}
