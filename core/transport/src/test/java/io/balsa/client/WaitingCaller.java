package io.balsa.client;

import io.balsa.testing.Spin;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A thread whose call waits for room in a {@link io.balsa.client.request.RequestQueue}. */
public record WaitingCaller<T>(Thread thread, FutureTask<T> call) {
    /** Starts the call, and returns when it waits. */
    public static <T> WaitingCaller<T> start(final Callable<T> callable) {
        final FutureTask<T> call = new FutureTask<>(callable);
        final Thread thread = new Thread(call);
        thread.setDaemon(true);
        thread.start();
        Spin.until(() -> {
            if (call.isDone()) {
                throw new AssertionError("the call did not wait");
            }
            return thread.getState() == Thread.State.TIMED_WAITING;
        });
        return new WaitingCaller<>(thread, call);
    }

    public T result() throws InterruptedException, ExecutionException {
        return call.get();
    }
}
