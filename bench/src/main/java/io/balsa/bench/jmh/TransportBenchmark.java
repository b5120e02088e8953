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
 * Sends an AppendEntries message and its answer between two transports on one thread. The messages travel either through a ring in this
 * process or over loopback TCP. The receivers do nothing but count the frames. So the score is the cost of encoding the messages, computing
 * their checksums and transferring them.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class TransportBenchmark {
    /** The type of transport. */
    public enum Carrier {
        /** Rings of this process. */
        IN_PROCESS,
        /** Sockets. */
        TCP
    }

    /** The type of transport. */
    @Param
    public Carrier carrier;

    /** Bytes of each entry's payload. */
    @Param({"16", "1024", "65536"})
    public int payloadBytes;

    /** Entries in a message. */
    @Param({"1", "16"})
    public int batch;

    private TransportPair pair;

    /** Fills a log and connects two nodes. */
    @Setup
    public void connect() throws IOException {
        pair = new TransportPair(carrier == Carrier.TCP, payloadBytes, batch, System::nanoTime);
    }

    /** Disconnects the two nodes. */
    @TearDown
    public void close() throws IOException {
        pair.close();
    }

    /** Sends a message and then its answer. */
    @Benchmark
    public long roundTrip() throws IOException {
        return pair.roundTrip();
    }
}
