package io.balsa.bench.jmh;

import io.balsa.bench.jmh.ReadModeBenchmark.Request;
import io.balsa.bench.log.TemporaryFolder;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReadMode;
import java.io.IOException;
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
 * Sends requests to three nodes: either commands, or queries in one {@link ReadMode}. The nodes sync their logs to the disk
 * of {@code -Djava.io.tmpdir}. The client always keeps a fixed number of requests outstanding. {@link ReadModeBenchmark}
 * measures the same requests without disk and sockets.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class DurableRequestBenchmark {
    private static final int MEMBERS = 3;
    private static final int PAYLOAD_BYTES = 256;
    private static final long LONGEST_WAIT_NS = TimeUnit.SECONDS.toNanos(1);

    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[PAYLOAD_BYTES]);

    /** The kind of request to send. */
    @Param
    public Request request;

    /** Number of requests that wait for their answer at the same time. */
    @Param({"1", "256"})
    public int outstanding;

    private ThreadedCluster cluster;
    private PipelinedClient client;

    /** Starts the nodes and connects the client. */
    @Setup
    public void start() throws IOException {
        cluster = new ThreadedCluster(
                new TemporaryFolder("balsa-bench-durable-"), MEMBERS, PAYLOAD_BYTES, FixedAnswer::new);
        client = new PipelinedClient(cluster.clientConfig(ClientWay.SOCKET).build(), new CheckedAnswers());
        client.awaitConnected();
    }

    /** Replaces the requests that were answered since the last iteration. Otherwise each iteration would get that many for free. */
    @Setup(Level.Iteration)
    public void refill() {
        for (int i = 0; i < outstanding; i++) {
            send();
        }
    }

    /** Stops the nodes and deletes their files. */
    @TearDown
    public void close() throws IOException {
        client.close();
        cluster.close();
    }

    /** Sends a request. If too many requests are outstanding, this method first waits for an answer. */
    @Benchmark
    public long send() {
        while (client.outstandingCommands() + client.outstandingQueries() >= outstanding) {
            client.poll(LONGEST_WAIT_NS);
        }
        long sequence = offer();
        while (sequence < 0) {
            client.poll(LONGEST_WAIT_NS);
            sequence = offer();
        }
        return sequence;
    }

    private long offer() {
        return switch (request) {
            case WRITE -> client.offerCommand(payload, 0, PAYLOAD_BYTES);
            case LINEARIZABLE -> client.offerQuery(payload, 0, PAYLOAD_BYTES);
            case LEASE -> client.offerQuery(payload, 0, PAYLOAD_BYTES, ReadMode.LEASE);
            case LOCAL -> client.offerQuery(payload, 0, PAYLOAD_BYTES, ReadMode.LOCAL);
        };
    }
}
