package io.balsa.peers.aeron;

import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.balsa.bench.peers.system.Feed;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import java.util.List;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/** The adapter for Aeron Cluster. */
public final class AeronSystem implements PeerSystem {
    static final int ARCHIVE_PORT = 1;
    static final int INGRESS_PORT = 2;
    static final int CONSENSUS_PORT = 3;
    static final int LOG_PORT = 4;
    static final int CATCHUP_PORT = 5;

    /** Size of the buffer for counters. It is enough for the counters of 1,000 clients. */
    static final int COUNTER_BYTES = 8 << 20;

    private static final long LEAST_PARK_NS = 1_000;
    private static final long MOST_PARK_NS = 50_000;
    private static final int YIELDS = 5;

    private @Nullable MediaDriver driver;

    /** Called by the service loader. */
    public AeronSystem() {}

    /**
     * Returns an idle strategy that switches to short sleeps early. On a machine with few cores, threads that spin or yield take processor
     * time from each other.
     */
    static IdleStrategy idle() {
        return new BackoffIdleStrategy(0, YIELDS, LEAST_PARK_NS, MOST_PARK_NS);
    }

    /** Raises the timeouts that would expire while the cluster rests. Call this method before any other use of Aeron in a process. */
    static void allowRests(final PeerSetup setup) {
        if (setup.killsNodes()) {
            return;
        }
        final long restNs = PeerSetup.LONGEST_REST.toNanos();
        System.setProperty("aeron.driver.timeout", Long.toString(PeerSetup.LONGEST_REST.toMillis()));
        for (final String name : List.of(
                "client.liveness",
                "image.liveness",
                "publication.connection",
                "archive.connect",
                "archive.message",
                "cluster.session",
                "cluster.leader.heartbeat")) {
            System.setProperty("aeron." + name + ".timeout", Long.toString(restNs));
        }
        // Aeron requires these two to exceed the timeouts of clients and of the leader.
        System.setProperty("aeron.publication.unblock.timeout", Long.toString(2 * restNs));
        System.setProperty("aeron.cluster.startup.canvass.timeout", Long.toString(2 * restNs));
    }

    @Override
    public String name() {
        return "aeron";
    }

    @Override
    public String title() {
        return "Aeron Cluster " + ConsensusModule.class.getPackage().getImplementationVersion();
    }

    /** An event is a message on the egress of the subscriber, like any answer. */
    @Override
    public PeerSystem variant(final String variant) {
        return variant.equals(Feed.VARIANT) ? new Feed(this, this::connect) : PeerSystem.super.variant(variant);
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        return setup.java(AeronNode.class, node);
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final int commandBytes) {
        return new AeronPort(setup, driver(setup).aeronDirectoryName(), commandBytes);
    }

    /** Returns the media driver, which is shared by all Aeron clients that run in this process. The driver runs until the process ends. */
    private synchronized MediaDriver driver(final PeerSetup setup) {
        MediaDriver running = driver;
        if (running == null) {
            allowRests(setup);
            running = MediaDriver.launchEmbedded(new MediaDriver.Context()
                    .aeronDirectoryName(setup.buffers().resolve("client").toString())
                    .counterValuesBufferLength(COUNTER_BYTES)
                    .threadingMode(ThreadingMode.SHARED)
                    .sharedIdleStrategy(idle()));
            driver = running;
        }
        return running;
    }
}
