package io.balsa.bench.peers.trial;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.bench.load.ClosedLoop;
import io.balsa.bench.load.LoadResult;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.peers.system.Bank;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.TransferSystem;
import io.balsa.bench.stats.LatencyTrack;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Main class of one of the {@link ClientProcesses}. It runs a closed loop of transfers for each line of its input, and reports afterwards.
 * So a transfer passes no pipe. The times are those of the monotonic clock, which all processes of a machine share.
 *
 * <pre>
 *   output   ready
 *   input    OUTSTANDING START_NS MEASURE_FROM_NS END_NS DRAIN_UNTIL_NS
 *   output   latency SINCE_MEASURE_FROM_MS LATENCY_NS COUNT      any number of these
 *   output   done COMPLETED INTENDED ANSWERED UNANSWERED REFUSED FIRST_REFUSAL
 * </pre>
 */
final class ClientProcess {
    static final String READY = "ready";
    static final String LATENCY = "latency ";
    static final String DONE = "done ";

    private ClientProcess() {}

    /** @param arguments those of {@link PeerSetup#java}, the name of the contender, and the number of accounts in use */
    public static void main(final String[] arguments) throws IOException {
        Trial.haltOnError();
        final PrintStream replies = new PrintStream(System.out, true, UTF_8);
        System.setOut(System.err);
        final PeerSetup setup = PeerSetup.parse(arguments);
        final TransferSystem system = (TransferSystem) Trial.find(arguments[arguments.length - 2]);
        final StoreLoad load = new StoreLoad(
                StoreLoad.Kind.TRANSFER, setup.accounts(), Integer.parseInt(arguments[arguments.length - 1]));
        final ReusedPort port =
                new ReusedPort(new Bank(Long.parseLong(arguments[0])).uncheckedClient(load, system.accounts(setup)));
        replies.println(READY);
        final BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = orders.readLine(); line != null; line = orders.readLine()) {
            final long[] order = numbers(line, 0, 5);
            port.begin();
            replies.println(run(port, (int) order[0], new LoadWindow(order[1], order[2], order[3], order[4])));
        }
        Runtime.getRuntime().halt(0);
    }

    static long[] numbers(final String line, final int from, final int untilExclusive) {
        return Arrays.stream(line.split(" ", -1), from, untilExclusive)
                .mapToLong(Long::parseLong)
                .toArray();
    }

    private static StringBuilder run(final ReusedPort port, final int outstanding, final LoadWindow window) {
        final LatencyTrack track =
                new LatencyTrack("client", window.measureFromNs(), window.measuredNs(), LoadMeter.INTERVAL_NS, 0);
        final ClosedLoop loop = new ClosedLoop(port, outstanding, SystemNanoClock.INSTANCE, window, track);
        final LoadResult result = loop.run();
        final StringBuilder reply = new StringBuilder();
        for (final Histogram interval : track.intervals()) {
            for (final HistogramIterationValue step : interval.recordedValues()) {
                reply.append(LATENCY + interval.getStartTimeStamp() + " " + step.getValueIteratedTo() + " "
                        + step.getCountAtValueIteratedTo() + "\n");
            }
        }
        reply.append(DONE);
        List.of(loop.completed(), result.intended(), result.answered(), result.unanswered(), result.refused())
                .forEach(count -> reply.append(count).append(' '));
        return reply.append(Objects.toString(result.firstRefusal(), "").replaceAll("\\R", " "));
    }
}
