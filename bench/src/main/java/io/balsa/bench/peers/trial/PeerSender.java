package io.balsa.bench.peers.trial;

import io.balsa.bench.cluster.Worker;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.peers.system.Bank;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.TransferSystem;
import io.balsa.bench.run.LoadMain;
import io.balsa.bench.run.LoadSender;
import io.balsa.bench.run.LoadSpec;
import io.balsa.bench.run.LocalSender;
import io.balsa.bench.run.SentLoad;
import io.balsa.bench.stats.HistogramLog;
import io.balsa.bench.stats.LatencyTrack;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Sends loads with the clients of any system. It keeps the latencies in memory until a load has ended, so that its threads can add them up. */
final class PeerSender implements LoadSender {
    /** The length of a load that ends with its event. */
    static final double UNTIL_FINISHED = (double) PeerSetup.LONGEST_REST.toSeconds();

    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /** Such a load has at least this many intervals. The last one also takes all later latencies. */
    private static final long EVENT_INTERVALS = 256;

    private final List<ReusedPort> ports = new ArrayList<>();
    private final long eventNs;

    /** The first request to a process that sends a share of the transfers. The process returns it when it is connected. */
    record Setup(String contender, StoreLoad load, long seed) {}

    /**
     * Divides the clients among threads. There are no more threads than processors, because each thread may poll all the time.
     *
     * @param eventSeconds the expected length of an event
     */
    PeerSender(final List<PeerClient> clients, final double eventSeconds) {
        eventNs = Math.max(Math.round(eventSeconds * 1e9), EVENT_INTERVALS * INTERVAL_NS);
        final int threads = Math.min(clients.size(), Runtime.getRuntime().availableProcessors());
        for (int i = 0; i < threads; i++) {
            final List<PeerClient> group =
                    clients.subList(i * clients.size() / threads, (i + 1) * clients.size() / threads);
            ports.add(new ReusedPort(group.size() == 1 ? group.get(0) : new ClientGroup(group)));
        }
    }

    /** Runs one of several processes that share a load of transfers. For the arguments, see {@link PeerSetup#arguments}. */
    public static void main(final String[] arguments) {
        Worker.serve(caller -> {
            final Setup setup = caller.take(Setup.class);
            final TransferSystem system = (TransferSystem) Trial.find(setup.contender());
            final PeerClient client =
                    new Bank(setup.seed()).uncheckedClient(setup.load(), system.accounts(PeerSetup.parse(arguments)));
            caller.answer(setup);
            LoadMain.sendLoads(caller, new PeerSender(List.of(client), 0));
        });
    }

    /** Returns the port of each thread. */
    List<ReusedPort> ports() {
        return ports;
    }

    @Override
    public SentLoad send(final LoadSpec load, final @Nullable Path hlog, final CompletableFuture<?> end)
            throws IOException, InterruptedException {
        ports.forEach(ReusedPort::begin);
        final boolean isEvent = load.seconds() == UNTIL_FINISHED;
        final LoadWindow planned = load.startingAt(System.nanoTime());
        final long fromNs = planned.measureFromNs();
        final LoadWindow window = isEvent
                ? new LoadWindow(
                        planned.startNs(),
                        fromNs,
                        planned.endNs(),
                        planned.endNs() + PeerSetup.CONNECT_TIMEOUT.toNanos())
                : planned;
        final List<LatencyTrack> tracks = new ArrayList<>();
        final SentLoad sent = LocalSender.run(ports, load, window, end, (tag, kinds) -> {
            if (!tag.equals(load.name())) {
                return LatencyTrack.unread();
            }
            tracks.add(LatencyTrack.from(tag, fromNs, isEvent ? eventNs : window.measuredNs(), INTERVAL_NS));
            return tracks.get(tracks.size() - 1);
        });
        if (hlog != null) {
            HistogramLog.write(hlog, tracks.get(0).intervals());
        }
        return sent;
    }
}
