package io.balsa.peers.rocksdb;

import io.balsa.bench.load.CountedLoop;
import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.balsa.BalsaPort;
import io.balsa.bench.peers.balsa.BalsaSystem;
import io.balsa.bench.peers.balsa.Patience;
import io.balsa.bench.peers.system.EventNotes;
import io.balsa.bench.peers.system.EventSystem;
import io.balsa.bench.peers.system.Nodes;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.compare.history.Parts;
import io.balsa.rig.JavaProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The system of {@code scripts/large-state}, whose help describes the events. A variant is the size of the state in megabytes. */
public final class LargeState implements EventSystem {
    private static final int ROWS_PER_MEGABYTE = 1_000_000 / Rows.ROW_BYTES;
    private static final int ROWS_PER_COMMAND = 50;
    private static final int OUTSTANDING = 32;
    private static final Duration PATIENCE = Duration.ofMinutes(30);

    private long rows;
    private int follower;

    /** Called by the service loader. */
    public LargeState() {}

    @Override
    public String name() {
        return PeerModules.LARGE_STATE;
    }

    @Override
    public PeerSystem variant(final String megabytes) {
        rows = Long.parseLong(megabytes) * ROWS_PER_MEGABYTE;
        return this;
    }

    @Override
    public String title() {
        return "state of %,d MB".formatted(rows / ROWS_PER_MEGABYTE);
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        return JavaProgram.of(Rows.class, setup.arguments(node))
                .command(List.of("-Xmx128m", "-XX:MaxDirectMemorySize=256m", "-XX:+UseSerialGC"));
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final int commandBytes) {
        return new BalsaPort(setup, Rows.ROW_BYTES, new RowRequests(rows, 1, 50, false));
    }

    @Override
    public void cause(final String event, final Nodes nodes, final EventNotes notes)
            throws IOException, InterruptedException {
        final PeerSetup setup = nodes.setup();
        final long plannedMs = Math.round(notes.seconds() * 1e3);
        try (Peaks peaks = new Peaks(nodes)) {
            switch (event) {
                case "fill" -> notes.fact("MB/s", write(setup, rows, true));
                case "overwrite" -> notes.fact("MB/s", write(setup, rows / 4, false));
                case "restart" ->
                    notes.fact(
                            "ms until a read is answered, median of 3",
                            Parts.median(new double[] {restartMs(nodes), restartMs(nodes), restartMs(nodes)}));
                case "undisturbed" -> Thread.sleep(plannedMs);
                case "snapshots" -> {
                    for (int i = 0; i < notes.seconds() / 2; i++) {
                        snapshot(setup, i % setup.nodes());
                        Thread.sleep(1_000);
                    }
                }
                case "one node down" -> {
                    follower = status(setup, 0).leaderId() % setup.nodes();
                    nodes.wipe(follower);
                    // The kill leads compiled code onto new paths.
                    Thread.sleep(plannedMs);
                    final long fromNs = System.nanoTime();
                    Thread.sleep(plannedMs / 2);
                    notes.countSince(fromNs);
                }
                case "catch-up" -> {
                    final long startNs = System.nanoTime();
                    nodes.start(follower);
                    Patience.await(
                            "the catch-up",
                            PATIENCE,
                            () -> status(setup, (follower + 1) % setup.nodes()).commitIndex() - 100
                                    <= status(setup, follower).appliedIndex());
                    notes.fact("seconds", (System.nanoTime() - startNs) / 1e9);
                }
                default -> throw new IllegalArgumentException("no such event: name=" + event);
            }
            peaks.note(notes, rows * Rows.ROW_BYTES);
        }
    }

    /** Writes rows as fast as possible, and returns the megabytes per second. */
    private double write(final PeerSetup setup, final long count, final boolean isFilling) {
        try (PeerClient client = new BalsaPort(
                setup, ROWS_PER_COMMAND * Rows.ROW_BYTES, new RowRequests(rows, ROWS_PER_COMMAND, 0, isFilling))) {
            final long startNs = System.nanoTime();
            return 1e3
                    * count
                    * Rows.ROW_BYTES
                    / (CountedLoop.send(client, count / ROWS_PER_COMMAND, OUTSTANDING) - startNs);
        }
    }

    private double restartMs(final Nodes nodes) throws IOException {
        nodes.killAll();
        final long startNs = System.nanoTime();
        nodes.startAll();
        try (PeerClient client = new BalsaPort(nodes.setup(), Rows.ROW_BYTES, new RowRequests(rows, 1, 100, false))) {
            return (CountedLoop.insist(client, 1, 1) - startNs) / 1e6;
        }
    }

    private static void snapshot(final PeerSetup setup, final int node) {
        try (StatusProbe probe = StatusProbe.of(setup.address(node, BalsaSystem.CLIENT_PORT), BalsaSystem.CLUSTER_ID)) {
            final long index = probe.askForSnapshot(PATIENCE);
            Patience.await("a snapshot", PATIENCE, () -> probe.ask(PATIENCE).snapshotIndex() >= index);
        }
    }

    private static StatusReport status(final PeerSetup setup, final int node) {
        return StatusProbe.ask(
                setup.address(node, BalsaSystem.CLIENT_PORT), BalsaSystem.CLUSTER_ID, Duration.ofSeconds(5));
    }
}
