package io.balsa.etcd;

import io.balsa.etcd.call.Status;
import io.balsa.etcd.memory.CallMemory;
import io.balsa.etcd.memory.MessageMemory;
import java.util.List;
import java.util.Vector;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A call without a connection, which keeps its answers for the test.
 *
 * @param <A> type of the answers
 */
class RecordedCall<A> implements ApiCall<A> {
    final List<A> answers = new Vector<>();
    final CompletableFuture<Status> result = new CompletableFuture<>();
    volatile boolean isReady = true;
    private final CallMemory memory = new CallMemory(new MessageMemory(16 << 20));

    @Override
    public @Nullable String token() {
        return null;
    }

    @Override
    public boolean needsLeader() {
        return false;
    }

    @Override
    public CallMemory memory() {
        return memory;
    }

    @Override
    public synchronized void send(final A answer) {
        answers.add(answer);
        notifyAll();
    }

    @Override
    public void end(final Status status) {
        result.complete(status);
    }

    @Override
    public boolean isCancelled() {
        return false;
    }

    @Override
    public boolean isReady(final long bytes) {
        return isReady;
    }

    synchronized A awaitAnswer(final int index) throws InterruptedException {
        while (answers.size() <= index) {
            wait();
        }
        return answers.get(index);
    }
}
