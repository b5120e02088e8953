package io.balsa.ranges.client;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.GroupClient;
import io.balsa.monitoring.Metric;
import io.balsa.ranges.protocol.Route;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The groups of a real cluster. It owns a {@link GroupClient}, and a thread for pauses. */
public final class ConnectedGroups implements Groups, AutoCloseable {
    private final GroupClient client;
    private final long timeoutNs;
    private final Overload overload;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(this::newTimerThread);
    private final Set<CompletableFuture<Void>> pauses = ConcurrentHashMap.newKeySet();

    /** The seed of a {@link java.util.concurrent.ThreadLocalRandom} comes from the clock, so two processes could choose the same ids. */
    private final long salt = new SecureRandom().nextLong();

    private volatile @Nullable Thread timerThread;

    public ConnectedGroups(final ClientConfig config) {
        client = GroupClient.open(config);
        timeoutNs = config.requestTimeoutNs();
        overload = new Overload(System::nanoTime, timeoutNs);
    }

    private Thread newTimerThread(final Runnable work) {
        final Thread thread = new Thread(work, "balsa-ranges-timer");
        thread.setDaemon(true);
        timerThread = thread;
        return thread;
    }

    /** Returns whether the calling thread may wait for an answer. The threads that complete futures must not. */
    public boolean mayBlock() {
        return client.mayBlock() && !Thread.currentThread().equals(timerThread);
    }

    /** See {@link GroupClient#clusterId}. */
    public long clusterId() {
        return client.clusterId();
    }

    /** All groups share these counters, and the register is always there. */
    public List<Metric> metrics() {
        return client.group(Route.REGISTER_GROUP).metrics();
    }

    @Override
    public CompletableFuture<byte[]> command(final int groupId, final byte[] command) {
        return send(groupId, () -> client.group(groupId).commandAsync(command));
    }

    @Override
    public CompletableFuture<byte[]> query(final int groupId, final byte[] query) {
        return send(groupId, () -> client.group(groupId).queryAsync(query));
    }

    /** A caller's thread also sends the requests of other calls, and those that clean up. Its interrupt must not fail them. */
    private CompletableFuture<byte[]> send(final int groupId, final Supplier<CompletableFuture<byte[]>> request) {
        final boolean isInterrupted = Thread.interrupted();
        final CompletableFuture<byte[]> response = Futures.call(request);
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return overload.watch(groupId, response);
    }

    @Override
    public void forget(final int groupId) {
        overload.forget(groupId);
        client.release(groupId);
    }

    @Override
    public CompletableFuture<Void> pause(final long durationNs) {
        final CompletableFuture<Void> pause = new CompletableFuture<>();
        pauses.add(pause);
        try {
            Futures.ignore(timer.schedule(
                    () -> pauses.remove(pause) && pause.complete(null), durationNs, TimeUnit.NANOSECONDS));
        } catch (final RejectedExecutionException e) {
            cancel(pause);
        }
        return pause;
    }

    private void cancel(final CompletableFuture<Void> pause) {
        pauses.remove(pause);
        pause.completeExceptionally(new ClientException("the store is closed"));
    }

    @Override
    public long timeoutNs() {
        return timeoutNs;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long random() {
        return (ThreadLocalRandom.current().nextLong() ^ salt) & Long.MAX_VALUE;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        pauses.forEach(this::cancel);
        client.close();
    }
}
