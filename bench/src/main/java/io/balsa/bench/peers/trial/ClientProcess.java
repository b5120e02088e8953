package io.balsa.bench.peers.trial;

import io.balsa.bench.cluster.Worker;
import io.balsa.bench.load.LoadGenerator;
import io.balsa.bench.load.LoadResult;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.peers.system.Bank;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.TransferSystem;
import io.balsa.bench.stats.LatencyTrack;
import io.balsa.compare.fork.LatencyHistogram;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of the {@link ClientProcesses}, as a {@link Worker}. It runs a closed loop of transfers for each order, and reports afterwards. So a
 * transfer passes no pipe. The times are those of the monotonic clock, which all processes of a machine share.
 */
final class ClientProcess {
    private ClientProcess() {}

    /** The first request. The process returns it when it is connected. */
    record Setup(String contender, StoreLoad load, long seed) {}

    record Order(int outstanding, LoadWindow window) {}

    /** @param intervals the encoded histogram of each interval */
    record Report(
            long completed,
            long intended,
            long answered,
            long unanswered,
            long refused,
            @Nullable String firstRefusal,
            List<String> intervals) {}

    /** @param arguments see {@link PeerSetup#arguments} */
    public static void main(final String[] arguments) {
        Worker.serve(caller -> {
            final Setup setup = caller.take(Setup.class);
            final TransferSystem system = (TransferSystem) Trial.find(setup.contender());
            final ReusedPort port = new ReusedPort(
                    new Bank(setup.seed()).uncheckedClient(setup.load(), system.accounts(PeerSetup.parse(arguments))));
            caller.answer(setup);
            while (true) {
                caller.answer(run(port, caller.take(Order.class)));
            }
        });
    }

    private static Report run(final ReusedPort port, final Order order) {
        final LoadWindow window = order.window();
        final LatencyTrack track =
                LatencyTrack.from("client", window.measureFromNs(), window.measuredNs(), LoadMeter.INTERVAL_NS);
        port.begin();
        final LoadGenerator loop = LoadGenerator.of(port, order.outstanding(), null, window, track, null);
        final LoadResult result = loop.run();
        return new Report(
                loop.completed(),
                result.intended(),
                result.answered(),
                result.unanswered(),
                result.refused(),
                result.firstRefusal(),
                track.intervals().stream().map(LatencyHistogram::encode).toList());
    }
}
