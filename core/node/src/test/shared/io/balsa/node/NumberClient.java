package io.balsa.node;

import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import java.util.BitSet;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends the numbers from 0 on, each one once, and stores which ones were acknowledged. */
final class NumberClient implements AutoCloseable, ReplyHandler {
    private final UnsafeBuffer command;
    private final PipelinedClient client;
    private final BitSet acknowledged = new BitSet(1 << 22);
    private final int firstNumber;
    private long numberOfFirstSequence = -1;
    private int nextNumber;
    private int endedCount;
    private int failedCount;

    NumberClient(final String addresses) {
        this(addresses, 0);
    }

    /** Starts with a higher number, so that the snapshots of {@link NumberLog} are longer. Earlier numbers count as ended. */
    NumberClient(final String addresses, final int firstNumber) {
        this(addresses, firstNumber, 256);
    }

    NumberClient(final String addresses, final int firstNumber, final int commandBytes) {
        command = new UnsafeBuffer(BufferUtil.allocateDirectAligned(commandBytes, Long.BYTES));
        this.firstNumber = firstNumber;
        nextNumber = firstNumber;
        endedCount = firstNumber;
        client = new PipelinedClient(ClientConfig.of(addresses), this);
    }

    /** Sends as many numbers as possible, up to {@code untilNumber}, and reads replies. */
    int step(final int untilNumber, final int maxOutstanding) {
        while (nextNumber < untilNumber && nextNumber - endedCount < maxOutstanding) {
            command.putLong(0, nextNumber);
            final long sequence = client.offerCommand(command, 0, command.capacity());
            if (sequence < 0) {
                break;
            }
            if (numberOfFirstSequence < 0) {
                numberOfFirstSequence = sequence;
            }
            nextNumber++;
        }
        return client.poll();
    }

    boolean isConnected() {
        return client.isConnected();
    }

    /** Returns whether all commands that were sent have ended. */
    boolean isIdle() {
        return nextNumber == endedCount;
    }

    int endedCount() {
        return endedCount;
    }

    int failedCount() {
        return failedCount;
    }

    boolean isAcknowledged(final int number) {
        return acknowledged.get(number);
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        endedCount++;
        if (status == ResponseStatus.OK) {
            acknowledged.set(firstNumber + (int) (sequence - numberOfFirstSequence));
        } else {
            failedCount++;
        }
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        throw new AssertionError("no query was sent");
    }

    @Override
    public void close() {
        client.close();
    }
}
