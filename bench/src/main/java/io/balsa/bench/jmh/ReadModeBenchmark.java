package io.balsa.bench.jmh;

import io.balsa.client.ReadMode;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Sends requests to the leader of a cluster of complete nodes, which all run on one thread. The requests are queries in each
 * {@link ReadMode}, and durable writes for comparison. As in {@link WholeClusterBenchmark}, the score includes everything except the
 * sockets. So the score shows the work of all nodes, but not the time that messages take in a network.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ReadModeBenchmark {
    /** Kind of the requests. */
    public enum Request {
        /** Commands, which a majority stores. */
        WRITE,
        /** Queries that a majority confirms. */
        LINEARIZABLE,
        /** Queries that the leader answers without asking other nodes while its lease is valid. */
        LEASE,
        /** Queries that any node answers without asking other nodes. */
        LOCAL
    }

    private static final int PAYLOAD_BYTES = 16;
    /** In the protocol, this special value of a query's maximum age selects a lease read. */
    private static final long BY_LEASE = -1;

    /** The kind of request to send. */
    @Param
    public Request request;

    /** Number of members. */
    @Param({"3", "5"})
    public int size;

    /** Requests in a batch. The score is for the whole batch. */
    @Param({"1", "256"})
    public int batch;

    private SteppedCluster cluster;

    /** Starts the nodes, in a temporary directory. */
    @Setup
    public void start() throws IOException {
        cluster = new SteppedCluster(size, PAYLOAD_BYTES);
    }

    /** Stops the nodes and deletes their files. */
    @TearDown
    public void close() throws IOException {
        cluster.close();
    }

    /** Sends a batch and waits for its answers. */
    @Benchmark
    public long answer() {
        return switch (request) {
            case WRITE -> cluster.commit(batch);
            case LINEARIZABLE -> cluster.run(batch, RingClient::offerQuery);
            case LEASE -> cluster.run(batch, port -> port.offerRelaxedQuery(BY_LEASE));
            case LOCAL -> cluster.run(batch, port -> port.offerRelaxedQuery(ReadMode.ANY_AGE));
        };
    }
}
