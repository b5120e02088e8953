package io.balsa.bench.jmh;

import io.balsa.gateway.ring.IngressRing;
import io.balsa.node.NodeSetting;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Group;
import org.openjdk.jmh.annotations.GroupThreads;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.Control;

/**
 * Three producers write commands to an ingress ring of the default size, while one consumer reads them. The score of {@code poll} is the rate of
 * the ring. The score of the group is twice that, because it also counts each offer. For seven producers, run JMH with {@code -tg 7,1}.
 *
 * <p>A thread that must wait yields, because the machine may have fewer processors than threads.
 */
@State(Scope.Group)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@OperationsPerInvocation(SharedRingBenchmark.COMMANDS)
public class SharedRingBenchmark {
    static final int COMMANDS = 256;

    /** Bytes of a command. */
    @Param({"16", "256", "4096"})
    public int payloadBytes;

    private final IngressRing ring = new IngressRing((int) NodeSetting.INGRESS_RING_BYTES.defaultValue());
    private UnsafeBuffer command;

    /** What the consumer writes. It has a state of its own, so that it shares no cache line with the producers. */
    @State(Scope.Thread)
    public static class Sink {
        private final RingBenchmark.Taker taker = new RingBenchmark.Taker();
    }

    /** Creates the command. */
    @Setup
    public void encode() {
        command = RingBenchmark.command(payloadBytes);
    }

    /** Writes commands, and waits while the ring is full. */
    @Benchmark
    @Group("ingress")
    @GroupThreads(3)
    public void offer(final Control control) {
        for (int offered = 0; offered < COMMANDS && !control.stopMeasurement; ) {
            if (ring.offerCommand(1, command, 0, command.capacity())) {
                offered++;
            } else {
                Thread.yield();
            }
        }
    }

    /** Reads commands, and waits while the ring is empty. */
    @Benchmark
    @Group("ingress")
    public long poll(final Sink sink, final Control control) {
        for (int taken = 0; taken < COMMANDS && !control.stopMeasurement; ) {
            final int count = ring.poll(sink.taker, COMMANDS - taken);
            taken += count;
            if (count == 0) {
                Thread.yield();
            }
        }
        return sink.taker.sum;
    }
}
