package io.balsa.testkit;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Remembers the highest number, on buffers and without a hash. A query adds its number to it. Tests plant mistakes in its methods. */
class Highest implements StateMachine {
    final UnsafeBuffer best = new UnsafeBuffer(new byte[Long.BYTES]);

    static Simulated<byte[], byte[], byte[]> cluster(final Supplier<? extends StateMachine> machines) {
        return Simulated.clusterOnBuffers(machines)
                .commands(random -> bytes(1 + random.nextInt(1000)))
                .queries(random -> bytes(random.nextInt(1000)))
                .runs(2);
    }

    static String reportAbout(final Supplier<? extends StateMachine> machines) {
        return reportAbout(cluster(machines));
    }

    static String reportAbout(final Simulated<?, ?, ?> cluster) {
        final AssertionError problem = catchThrowableOfType(AssertionError.class, cluster::check);
        return problem == null ? "passed" : String.valueOf(problem.getMessage());
    }

    static byte[] bytes(final long number) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Long.BYTES]);
        buffer.putLong(0, number);
        return buffer.byteArray();
    }

    static long numberIn(final CommittedCommand command) {
        return command.buffer().getLong(command.offset());
    }

    void keep(final CommittedCommand command) {
        best.wrap(bytes(numberIn(command)));
    }

    void answer(final ResponseWriter response, final long number) {
        response.buffer().putLong(0, number);
        response.length(Long.BYTES);
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        if (numberIn(command) > best.getLong(0)) {
            keep(command);
        }
        answer(response, best.getLong(0));
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        answer(response, best.getLong(0) + query.getLong(offset));
    }

    @Override
    public StateSnapshot beginSnapshot() {
        return StateSnapshot.copyOf(sink -> sink.write(best, 0, Long.BYTES));
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        best.wrap(new byte[Long.BYTES]);
        source.read(best, 0, Long.BYTES);
    }

    @Override
    public void close() {}
}
