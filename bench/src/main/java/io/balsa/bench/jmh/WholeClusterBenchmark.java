package io.balsa.bench.jmh;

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
 * Sends a batch of commands through a cluster of complete nodes on one thread. The time starts when the commands are written
 * to the leader's ingress ring, and ends when all are applied and answered. The score includes every stage of a write,
 * except the sockets. So every additional copy, sync or sleep changes the score. {@link TransportBenchmark} measures the
 * sockets between nodes.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class WholeClusterBenchmark {
    /** Number of members. */
    @Param({"1", "3", "5", "7"})
    public int size;

    /** Bytes of each command. */
    @Param({"16", "256", "4096", "65536"})
    public int payloadBytes;

    /** Commands in a batch. The score is for the whole batch. */
    @Param({"1", "16", "256"})
    public int batch;

    /**
     * Length of a warm-up that runs in addition to JMH's warm-up iterations. Complete nodes run a lot of code. In a
     * comparison of two builds, JMH's warm-up is too short to compile all of that code.
     */
    private static final long WARM_UP_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private SteppedCluster cluster;

    /** Starts the nodes, in a temporary directory, and warms them up. */
    @Setup
    public void start() throws IOException {
        cluster = new SteppedCluster(size, payloadBytes);
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < WARM_UP_NS) {
            cluster.commit(batch);
        }
    }

    /** Stops the nodes and deletes their files. */
    @TearDown
    public void close() throws IOException {
        cluster.close();
    }

    /** Sends a batch and waits for its answers. */
    @Benchmark
    public long commit() {
        long answers;
        do {
            answers = cluster.commit(batch);
        } while (Handicap.again());
        return answers;
    }
}
