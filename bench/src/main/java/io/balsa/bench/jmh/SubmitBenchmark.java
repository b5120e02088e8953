package io.balsa.bench.jmh;

import io.balsa.bench.log.TemporaryFolder;
import io.balsa.client.PipelinedClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Sends commands to a node of this process, either through memory or through a socket, and keeps a fixed number of them outstanding. The
 * client and the node are the same in both cases. So the ratio of the scores shows the cost of the socket.
 *
 * <p>The cluster has one node, and its log is in memory if the system supports this. So neither replication nor a disk hides the cost of
 * the socket.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class SubmitBenchmark {
    private static final long LONGEST_WAIT_NS = TimeUnit.SECONDS.toNanos(1);

    /** How the client reaches the node. */
    @Param
    public ClientWay way;

    /** Number of commands that wait for their answer at the same time. */
    @Param({"1", "256"})
    public int outstanding;

    /** Bytes of each command. */
    @Param({"16", "256"})
    public int payloadBytes;

    private UnsafeBuffer command;
    private ThreadedCluster cluster;
    private PipelinedClient client;

    /** Starts the node and connects the client. */
    @Setup
    public void start() throws IOException {
        command = new UnsafeBuffer(ByteBuffer.allocateDirect(payloadBytes));
        cluster =
                new ThreadedCluster(TemporaryFolder.inMemory("balsa-bench-submit-"), 1, payloadBytes, FixedAnswer::new);
        client = new PipelinedClient(cluster.clientConfig(way).build(), new CheckedAnswers());
        client.awaitConnected();
    }

    /** Replaces the requests that were answered since the last iteration. Otherwise each iteration would get that many for free. */
    @Setup(Level.Iteration)
    public void refill() {
        for (int i = 0; i < outstanding; i++) {
            submit();
        }
    }

    /** Stops the node and deletes its files. */
    @TearDown
    public void close() throws IOException {
        client.close();
        cluster.close();
    }

    /** Sends a command. If too many commands are outstanding, this method first waits for an answer. */
    @Benchmark
    public long submit() {
        while (client.outstandingCommands() >= outstanding) {
            client.poll(LONGEST_WAIT_NS);
        }
        long sequence = client.offerCommand(command, 0, payloadBytes);
        while (sequence < 0) {
            client.poll(LONGEST_WAIT_NS);
            sequence = client.offerCommand(command, 0, payloadBytes);
        }
        return sequence;
    }
}
