package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReadMode;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.testing.Spin;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Runs a {@link LocalCluster} step by step, writes to it, and reads from a chosen node. There are no timeouts, even on a slow machine. */
final class SteppedUser implements AutoCloseable, ReplyHandler {
    private static final Duration EVER = Duration.ofHours(1);
    /** Many times the number of cycles that a node needs to read a message from a socket and to answer it. */
    private static final int CYCLES_ALONE = 20_000;

    private final UnsafeBuffer request = new UnsafeBuffer(new byte[Long.BYTES]);
    private final LocalCluster cluster;
    private final int readerId;
    private final PipelinedClient client;
    private int answeredCount;
    private long lastAnswer;
    private @Nullable ResponseStatus lastStatus;

    SteppedUser(final LocalCluster cluster, final int readerId) {
        this.cluster = cluster;
        this.readerId = readerId;
        client = new PipelinedClient(
                ClientConfig.builder()
                        .members(cluster.clientAddresses())
                        .readFrom(cluster.config(readerId).self().clientAddress())
                        .requestTimeout(EVER)
                        .connectTimeout(EVER)
                        .silenceTimeout(EVER)
                        .build(),
                this);
    }

    /** Sends a number and returns the count of applied numbers. */
    long write(final long number) {
        request.putLong(0, number);
        return await(() -> client.offerCommand(request, 0, request.capacity()) > 0);
    }

    /** Returns the count of applied numbers. */
    long read() {
        return await(() -> client.offerQuery(request, 0, request.capacity()) > 0);
    }

    /** Returns the count of applied numbers, as the reader knows it in a mode. */
    long read(final ReadMode mode) {
        return await(() -> client.offerQuery(request, 0, request.capacity(), mode) > 0);
    }

    /**
     * Sends a query while only the reader runs.
     *
     * @return the status of the answer, or null if the reader waits for the others
     */
    @Nullable
    ResponseStatus readAlone(final ReadMode mode) {
        lastStatus = null;
        assertThat(client.offerQuery(request, 0, request.capacity(), mode)).isPositive();
        for (int cycle = 0; cycle < CYCLES_ALONE && lastStatus == null; cycle++) {
            client.poll();
            cluster.doWorkOf(readerId, 0);
        }
        return lastStatus;
    }

    /** Sends a number of queries, many at the same time. */
    void readTimes(final int count) {
        readTimes(count, ReadMode.LINEARIZABLE);
    }

    void readTimes(final int count, final ReadMode mode) {
        final int until = answeredCount + count;
        while (answeredCount < until) {
            while (client.outstandingQueries() < 64 && client.offerQuery(request, 0, request.capacity(), mode) > 0) {
                // Sends as many as possible.
            }
            step();
        }
    }

    /** See {@link PipelinedClient#readProblem}. */
    String readProblem() {
        return client.readProblem();
    }

    private long await(final BooleanSupplier offer) {
        final int before = answeredCount;
        Spin.until(() -> step() && offer.getAsBoolean());
        Spin.until(() -> step() && answeredCount > before);
        return lastAnswer;
    }

    private boolean step() {
        cluster.doWork();
        client.poll();
        return true;
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        onReply(status, buffer, offset);
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        onReply(status, buffer, offset);
    }

    private void onReply(final ResponseStatus status, final DirectBuffer buffer, final int offset) {
        lastStatus = status;
        if (status == ResponseStatus.TOO_OLD) {
            return;
        }
        if (status != ResponseStatus.OK) {
            throw new AssertionError("not answered: status=" + status);
        }
        lastAnswer = buffer.getLong(offset);
        answeredCount++;
    }

    @Override
    public void close() {
        client.close();
    }
}
