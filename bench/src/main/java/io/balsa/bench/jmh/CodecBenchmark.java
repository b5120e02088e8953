package io.balsa.bench.jmh;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.FrameChecksum;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Cost of writing and checking the frame of a log entry in direct memory. The work is a copy and a CRC32C. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class CodecBenchmark {
    /** Bytes of the payload. */
    @Param({"16", "256", "4096", "65536"})
    public int payloadBytes;

    private final FrameChecksum checksum = new FrameChecksum();
    private UnsafeBuffer payload;
    private UnsafeBuffer frame;
    private long index;

    /** Creates a valid frame. */
    @Setup
    public void fill() {
        payload = new UnsafeBuffer(ByteBuffer.allocateDirect(payloadBytes));
        frame = new UnsafeBuffer(ByteBuffer.allocateDirect(EntryFrame.alignedLength(payloadBytes)));
        for (int i = 0; i < payloadBytes; i++) {
            payload.putByte(i, (byte) (31 * i));
        }
        sealFrame();
    }

    /** Writes the header, the payload and the checksum of a frame, as the leader does. */
    @Benchmark
    public int sealFrame() {
        EntryFrame.putHeader(frame, 0, payloadBytes, 7, ++index, EntryType.COMMAND);
        frame.putBytes(EntryFrame.HEADER_LENGTH, payload, 0, payloadBytes);
        EntryFrame.seal(frame, 0, checksum);
        return EntryFrame.seal(frame, 0);
    }

    /** Checks the bounds and the checksum of a frame, as every reader must. */
    @Benchmark
    public boolean checkFrame() {
        return EntryFrame.isValid(frame, 0, frame.capacity(), checksum);
    }
}
