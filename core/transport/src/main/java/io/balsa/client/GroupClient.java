package io.balsa.client;

import io.balsa.client.request.RequestPool;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * One client for all groups of a cluster of {@code RaftHost}s. It has one thread, and one connection to each host that it uses.
 *
 * <pre>{@code
 * try (GroupClient client = GroupClient.open("host1:9101,host2:9101")) {
 *     byte[] response = client.group(42).command(command);
 * }
 * }</pre>
 *
 * <p>Each group has its own session, queue and limits, so a group without a leader delays no other group. The client remembers each leader.
 * It follows a group that moves, also to hosts that are not in its settings.
 *
 * <p>Threading: any thread. The callbacks of all groups run on the client's thread, and must not block.
 */
public final class GroupClient implements AutoCloseable {
    private static final int LEAST_REQUEST_BYTES = 64;
    private static final int POOLED_REQUESTS = 1 << 15;

    private final ClientConfig config;
    private final IntFunction<@Nullable EventHandler> events;
    private final GroupPumps pumps;
    private final NanoClock clock;
    private final RequestPool pool;
    private final BalsaClient.Siblings siblings = new BalsaClient.Siblings(this::find, this::current);
    private final Thread thread;

    /** Guarded by itself. */
    private final Int2ObjectHashMap<BalsaClient> clients = new Int2ObjectHashMap<>();
    /** The conditions of the clients that only {@link #groupWhile} has returned. Guarded by {@link #clients}. */
    private final Int2ObjectHashMap<IntPredicate> conditions = new Int2ObjectHashMap<>();

    /** Creates a client without a thread. The caller must call {@link GroupPumps#step} itself. */
    GroupClient(
            final ClientConfig config,
            final IntFunction<@Nullable EventHandler> events,
            final GroupPumps pumps,
            final NanoClock clock) {
        this.config = config;
        this.events = events;
        this.pumps = pumps;
        this.clock = clock;
        pool = new RequestPool(
                LEAST_REQUEST_BYTES,
                config.retainedBytes() / config.maxQueued(),
                Math.max(POOLED_REQUESTS, config.maxQueued() + config.maxOutstanding()));
        thread = new Thread(pumps, "balsa-client");
        thread.setDaemon(true);
    }

    /**
     * Creates a client with default settings. It connects at the first request.
     *
     * @param hosts client addresses of some hosts, {@code host:port,host:port}
     */
    public static GroupClient open(final String hosts) {
        return open(ClientConfig.of(hosts));
    }

    /** Creates a client, which connects at the first request. The limits and the event handler in the settings apply to each group. */
    public static GroupClient open(final ClientConfig config) {
        return open(config, groupId -> config.eventHandler());
    }

    /**
     * Like {@link #open(ClientConfig)}, with a separate receiver for the events of each group.
     *
     * @param events returns the receiver for a group, or null for no events; called when {@link #group} creates the client of that group
     */
    public static GroupClient open(final ClientConfig config, final IntFunction<@Nullable EventHandler> events) {
        final NanoClock clock = SystemNanoClock.INSTANCE;
        final GroupPumps pumps = new GroupPumps(config, clock, config.sockets());
        try {
            final GroupClient client = new GroupClient(config, events, pumps, clock);
            client.thread.start();
            return client;
        } catch (final OutOfMemoryError e) {
            pumps.close();
            pumps.run();
            throw e;
        }
    }

    /**
     * Returns the client of a group, at once. Later calls return the same object and allocate nothing, until its session ends.
     *
     * <p>Each thread may close the result, for example with a {@code try} block. That ends the session with this group only, and releases its
     * memory. But the session stays until its requests are answered, and while another thread has got the client and has not closed it. A close
     * without any call before it, as in {@code group(id).close()}, does the same as {@link #release}. No call fails because of a close: a later
     * call opens a new session.
     *
     * <p>If no host has the group, its requests fail with an {@link UnknownGroupException}. The client waits for silent hosts for a
     * quarter of the request timeout. If it has last seen the group on one of them, requests time out with a {@link NoLeaderException}.
     *
     * @param groupId at least 0
     */
    public BalsaClient group(final int groupId) {
        BalsaClient client;
        do {
            client = current(groupId);
        } while (!client.tryHold());
        return client;
    }

    /**
     * Ends the session with a group once its requests are answered, and releases its memory. This does not wait for threads
     * that have called {@link #group} without closing the result. No call fails: a later call opens a new session.
     */
    public void release(final int groupId) {
        final BalsaClient client = find(groupId);
        if (client != null) {
            client.end(true);
        }
    }

    /** Returns whether the calling thread may wait for an answer. The client's thread and the threads of a host in this process must not. */
    public boolean mayBlock() {
        return Thread.currentThread() != thread && !config.isOnNodeThread();
    }

    /**
     * Returns the id of the cluster that serves this client. Before the first answer, it may be 0.
     *
     * @hidden only the range store uses it
     */
    public long clusterId() {
        return pumps.clusterId();
    }

    @Nullable
    BalsaClient find(final int groupId) {
        synchronized (clients) {
            return clients.get(groupId);
        }
    }

    /** Like {@link #group}, but the caller does not become one of the {@link SessionHolders}. */
    BalsaClient current(final int groupId) {
        synchronized (clients) {
            conditions.remove(groupId);
            final BalsaClient known = clients.get(groupId);
            return known == null || known.isClosed() ? add(ClientConfig.checkedGroupId(groupId)) : known;
        }
    }

    /**
     * Like {@link #group}, for a caller that does not keep the result. Once the group is not needed, an unused client is closed.
     *
     * @hidden only the host uses it
     */
    public BalsaClient groupWhile(final int groupId, final IntPredicate isNeeded) {
        synchronized (clients) {
            final boolean isKept = clients.containsKey(groupId) && !conditions.containsKey(groupId);
            final BalsaClient client = current(groupId);
            if (!isKept && isNeeded.test(groupId)) {
                conditions.put(groupId, isNeeded);
            }
            return client;
        }
    }

    private void closeIfUnneeded(final int groupId, final RequestPump pump) {
        synchronized (clients) {
            final IntPredicate isNeeded = conditions.get(groupId);
            if (isNeeded != null && !isNeeded.test(groupId)) {
                conditions.remove(groupId);
                pump.close();
            }
        }
    }

    private BalsaClient add(final int groupId) {
        final ClientConfig settings = new ClientConfig(config, groupId, events.apply(groupId));
        final RequestPump pump = pumps.add(settings, idle -> closeIfUnneeded(groupId, idle));
        final BalsaClient client = new BalsaClient(settings, pump, clock, pool, thread, siblings);
        clients.put(groupId, client);
        final CompletableFuture<Void> unused = pump.ended().thenRun(() -> {
            synchronized (clients) {
                clients.remove(groupId, client);
            }
        });
        return client;
    }

    /** Closes the clients of all groups, as {@link BalsaClient#close} does, and then the connections. */
    @Override
    public void close() {
        pumps.close();
        BalsaClient.join(thread);
    }
}
