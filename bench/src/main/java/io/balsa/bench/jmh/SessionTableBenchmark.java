package io.balsa.bench.jmh;

import io.balsa.apply.Admission;
import io.balsa.apply.SessionTable;
import io.balsa.client.ResponseStatus;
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

/** Cost of exactly-once semantics per command: finding the session, and storing the reply until the client acknowledges it. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class SessionTableBenchmark {
    private static final int WINDOW = 1024;
    private static final int KEPT = 4;
    private static final long INITIAL_REPLY_BYTES = 1 << 20;

    /** Bytes of a reply. */
    @Param({"16", "256", "4096", "65536"})
    public int replyBytes;

    /** Number of sessions. They send their commands in turn. */
    @Param({"1", "1000"})
    public int sessionCount;

    private SessionTable sessions;
    private UnsafeBuffer reply;
    private long commands;

    /** Opens the sessions. */
    @Setup
    public void open() {
        sessions = new SessionTable(INITIAL_REPLY_BYTES);
        reply = new UnsafeBuffer(new byte[replyBytes]);
        for (int sessionId = 1; sessionId <= sessionCount; sessionId++) {
            sessions.open(sessionId, WINDOW, sessionCount, 0);
        }
        // Run commands until each session holds the maximum number of replies. The measured calls then allocate
        // nothing.
        for (int i = 0; i < 2 * KEPT * sessionCount; i++) {
            command();
        }
    }

    /** Admits and completes a new command. Its client has acknowledged all replies except the last 4. */
    @Benchmark
    public Admission command() {
        final long sessionId = 1 + commands % sessionCount;
        final long sequence = 1 + commands / sessionCount;
        commands++;
        final Admission admission = sessions.admit(sessionId, sequence, Math.max(0, sequence - KEPT));
        sessions.complete(ResponseStatus.OK, reply, 0, replyBytes);
        return admission;
    }
}
