package io.balsa.bench.jmh;

import io.balsa.client.ResponseStatus;
import io.balsa.codec.sbe.entry.CommandEntryEncoder;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.gateway.ring.EgressHandler;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressHandler;
import io.balsa.gateway.ring.IngressRing;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Passes commands through the ingress ring, and replies through the egress ring. The same thread alternates between writing
 * and reading.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RingBenchmark {
    /** Size of each ring; enough for the largest batch with the largest payloads. */
    private static final int RING_BYTES = 1 << 25;

    /** Bytes of a command, and of a reply. */
    @Param({"16", "256", "4096", "65536"})
    public int payloadBytes;

    /** Number of records that the thread writes before it reads them. */
    @Param({"1", "16", "256"})
    public int batch;

    private final Taker taker = new Taker();
    private final IngressRing ingress = new IngressRing(RING_BYTES);
    private final EgressRing egress = new EgressRing(RING_BYTES);
    private UnsafeBuffer record;

    /** Creates the command. */
    @Setup
    public void encode() {
        record = command(payloadBytes);
    }

    /** Returns a command as a client writes it to the ring. */
    static UnsafeBuffer command(final int payloadBytes) {
        final UnsafeBuffer record = new UnsafeBuffer(new byte[payloadBytes + 64]);
        final CommandEntryEncoder command = new CommandEntryEncoder()
                .wrapAndApplyHeader(record, 0, new MessageHeaderEncoder())
                .sessionId(1)
                .sequence(1)
                .ackedSequence(0);
        return new UnsafeBuffer(record, 0, command.limit() + payloadBytes);
    }

    /** Passes a batch of commands. The score is for the whole batch. */
    @Benchmark
    public long ingress() {
        for (int i = 0; i < batch; i++) {
            require(ingress.offerCommand(1, record, 0, record.capacity()));
        }
        // One poll stops at the end of the ring's buffer, so a batch that wraps around needs a second poll.
        for (int taken = 0; taken < batch; ) {
            taken += ingress.poll(taker, batch - taken);
        }
        return taker.sum;
    }

    /** Passes a batch of replies. The score is for the whole batch. */
    @Benchmark
    public long egress() {
        for (int i = 0; i < batch; i++) {
            require(egress.offerCommandReply(1, i, ResponseStatus.OK.code(), record, 0, payloadBytes));
        }
        for (int taken = 0; taken < batch; ) {
            taken += egress.poll(taker, batch - taken);
        }
        return taker.sum;
    }

    private static void require(final boolean offered) {
        if (!offered) {
            throw new IllegalStateException("the ring is full");
        }
    }

    /** Reads each record and does nothing else. */
    static final class Taker implements IngressHandler, EgressHandler {
        long sum;

        @Override
        public boolean onCommand(
                final long connectionId,
                final long sessionId,
                final long sequence,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            sum += sequence + length;
            return true;
        }

        @Override
        public void onCommandReply(
                final long sessionId,
                final long sequence,
                final int status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            sum += sequence + length;
        }

        @Override
        public boolean onSessionOpen(
                final long connectionId,
                final long correlationId,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            throw unexpected();
        }

        @Override
        public boolean onSessionClose(
                final long connectionId,
                final long correlationId,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            throw unexpected();
        }

        @Override
        public boolean onQuery(
                final long connectionId,
                final long correlationId,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            throw unexpected();
        }

        @Override
        public boolean onTakeSnapshot(final long connectionId, final long correlationId, final byte[] credentials) {
            throw unexpected();
        }

        @Override
        public boolean onChangeCluster(
                final long connectionId,
                final long correlationId,
                final int operation,
                final int nodeId,
                final byte[] credentials) {
            throw unexpected();
        }

        @Override
        public void onCommandRefusal(
                final long connectionId, final long sessionId, final long sequence, final int status) {
            throw unexpected();
        }

        @Override
        public void onSessionOpened(
                final long gatewayId,
                final long connectionId,
                final long correlationId,
                final long sessionId,
                final int window) {
            throw unexpected();
        }

        @Override
        public void onReply(
                final long connectionId,
                final long correlationId,
                final int status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            throw unexpected();
        }

        @Override
        public void onLeaderChanged(final int leaderId, final boolean self) {
            throw unexpected();
        }

        private static IllegalStateException unexpected() {
            return new IllegalStateException("only commands and their replies are supported here");
        }
    }
}
