package io.balsa.bench.jmh;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.EndlessLog;
import io.balsa.apply.ReadQueue;
import io.balsa.apply.SessionTable;
import io.balsa.gateway.ring.EgressRing;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Cost of the apply stage for a batch of commands: checking the sessions, storing the replies, and writing them to the egress ring. The log
 * and the state machine do nothing here.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ApplyBenchmark {
    private static final int RING_BYTES = 1 << 22;
    private static final int MAX_QUERY_BYTES = 64;
    private static final int COMMAND_BYTES = 256;
    private static final long INITIAL_REPLY_BYTES = 1 << 20;

    /**
     * Size of a reply in bytes. The reply is copied into the session and to the egress ring. There is no parameter for the size of a
     * command, because commands are not copied.
     */
    @Param({"16", "256", "4096", "65536"})
    public int replyBytes;

    /** Number of commands committed together. The score is the time for the whole batch. */
    @Param({"1", "16", "256"})
    public int batch;

    private final EgressRing egress = new EgressRing(RING_BYTES);
    private final AnswerCounter answers = new AnswerCounter();
    private ApplyAgent agent;
    private long commitIndex;

    /** Opens the session. */
    @Setup
    public void open() {
        agent = new ApplyAgent(
                EndlessLog.ofOneSession(COMMAND_BYTES, false),
                new FixedAnswer(replyBytes),
                new SessionTable(INITIAL_REPLY_BYTES),
                (index, buffer, offset, length) -> {},
                new ReadQueue(ReadQueue.minCapacity(MAX_QUERY_BYTES), MAX_QUERY_BYTES),
                egress,
                EndlessLog.GATEWAY_ID,
                batch,
                replyBytes);
        agent.respond(true);
        apply(1);
    }

    /** Applies the next commands, and takes the answers off the ring. */
    @Benchmark
    public long batch() {
        apply(batch);
        return answers.count();
    }

    private void apply(final int count) {
        commitIndex += count;
        agent.onCommit(commitIndex);
        while (agent.appliedIndex() < commitIndex) {
            agent.doWork();
            egress.poll(answers, Integer.MAX_VALUE);
        }
    }
}
