package io.balsa.bench.load;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.workload.Operation;
import io.balsa.bench.workload.Workload;
import io.balsa.client.ClientConfig;
import io.balsa.client.EventHandler;
import io.balsa.client.ResponseStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the operations of a {@link Workload} with the public client. Several sessions take turns. With one group, each session is a
 * {@link NodesClient}. On hosts, a {@link HostsClient} has one session with each group, and only further sessions need further clients.
 * Subscribers are further sessions on the same thread.
 *
 * <p>Threading: see {@link CommandPort}. Allocates nothing in steady state, as long as the clients accept each request at once.
 * On hosts, a request of more than 16 KiB is copied into a new array.
 */
public final class WorkloadPort implements CommandPort, AutoCloseable {
    /** Name of the kind under which the latencies of events are reported. */
    public static final String EVENTS = "events";

    private static final long POLL_NS = 10_000_000;
    /** A thread can block on one client only. While several clients expect answers, it polls them with this pause. */
    private static final long PAUSE_NS = 20_000;

    /** After a load, the subscribers wait until no event has come for this time, but at most for the second one. */
    private static final long QUIET_NS = 100_000_000;

    private static final long LAST_EVENTS_NS = 2_000_000_000;
    /** With subscribers, the numbers of each further load generator start at another multiple of this. */
    private static final long GENERATOR_NUMBERS = 1L << 40;

    private static final int OUTSTANDING = 1 << 16;
    private static final int RETAINED_BYTES = 64 << 20;
    /** The clients share the two limits above, but each gets at least one of this many parts. */
    private static final int MOST_SHARES = 256;

    /** The default of {@code session.window}. A group queues as many requests again. */
    private static final int GROUP_OUTSTANDING = 4096;

    private static final int PREPARING_OUTSTANDING = 128;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    private final Workload workload;
    private final List<String> kinds;
    private final RandomGenerator random;
    private final ClientConfig.Builder config;
    /** The number of groups of the hosts; 0 for nodes. */
    private final int groups;

    private final EventHandler subscription = new Subscription();
    private final Client[] clients;
    /** Only the port that has prepared the state has subscribers. */
    private Client[] subscribers = {};

    private final ArrayDeque<Call> unused = new ArrayDeque<>();
    private AnswerHandler handler = (tag, failure) -> {};
    private long nextNumber;
    /** The number of the operation with the tag 0. */
    private long firstNumber;
    /** Counts the calls of {@link #begin}. A late answer to an earlier load is not reported. */
    private int load;

    private int turn;
    private int groupTurn;
    private int answeredKind;
    private long requests;
    private long requestBytes;
    private long rejected;
    private long receivedEvents;
    private long missedEvents;
    private long allPolledNs = System.nanoTime();
    private volatile Client awaited;
    private volatile boolean isWoken;

    /** Opens the clients for the workload that the settings name; {@link #awaitConnected} waits for their sessions. */
    public static WorkloadPort open(final ClientConfig.Builder config, final BenchSettings settings) {
        final Workload workload = Workloads.of(settings);
        final int set = settings.integer(BenchSetting.WORKLOAD_CLIENTS);
        final int groups = settings.integer(BenchSetting.CLUSTER_GROUPS);
        return new WorkloadPort(
                config,
                workload,
                Math.max(groups, set > 0 ? set : workload.clients()),
                groups,
                settings.integer(BenchSetting.WORKLOAD_SEED));
    }

    /** Opens one client for a given workload. */
    public WorkloadPort(final ClientConfig.Builder config, final Workload workload) {
        this(config, workload, 1, 0, 1);
    }

    private WorkloadPort(
            final ClientConfig.Builder config,
            final Workload workload,
            final int count,
            final int groups,
            final long seed) {
        this.workload = workload;
        this.config = config;
        this.groups = groups;
        // A subscriber also gets the events of other generators, and must not take them for its own.
        nextNumber = workload.subscribers() == 0 ? 0 : (1 + (seed & 0xffff)) * GENERATOR_NUMBERS;
        kinds = List.copyOf(workload.kinds());
        random = new SplittableRandom(seed);
        final int shares = Math.min(MOST_SHARES, Integer.highestOneBit(count));
        clients = groups == 0
                ? open(count, OUTSTANDING / shares, RETAINED_BYTES / shares, false)
                : open(count, GROUP_OUTSTANDING, RETAINED_BYTES, false);
        awaited = clients[0];
    }

    /** Opens as few clients as have this many sessions. The limits apply to each session. */
    private Client[] open(
            final int sessions, final int outstanding, final int retainedBytes, final boolean areSubscribers) {
        config.maxOutstanding(outstanding).retainedBytes(retainedBytes);
        final int most = Math.max(1, groups);
        final Client[] opened = new Client[Math.ceilDiv(sessions, most)];
        Arrays.setAll(opened, i -> {
            final int own = Math.min(most, sessions - i * most);
            return new Client(
                    groups == 0
                            ? new NodesClient(
                                    (areSubscribers ? config.events(subscription) : config).build(), outstanding)
                            : new HostsClient(config.build(), own, areSubscribers, subscription),
                    own);
        });
        return opened;
    }

    /** Waits for the sessions, and starts another load on them. Its tags start at 0 again. */
    @Override
    public void begin() {
        // First, so that a late event does not reach the earlier load.
        firstNumber = nextNumber;
        awaitConnected(CONNECT_TIMEOUT);
        load++;
        requests = 0;
        requestBytes = 0;
        rejected = 0;
        receivedEvents = 0;
        missedEvents = 0;
    }

    /**
     * Waits until the cluster accepts requests from every client.
     *
     * @throws IllegalStateException if this takes longer than the timeout
     */
    public void awaitConnected(final Duration timeout) {
        final long startNs = System.nanoTime();
        // Poll first, because the node may have closed a connection since the last poll.
        for (int missing = pollAll(); missing > 0; missing = pollAll()) {
            if (System.nanoTime() - startNs > timeout.toNanos()) {
                throw new IllegalStateException(
                        "timed out waiting for a session with the cluster: seconds=" + timeout.toSeconds()
                                + ", clients=" + (clients.length + subscribers.length) + ", withoutSession=" + missing
                                + (groups > 0 ? "; each group must exist and have a leader: groups=" + groups : "")
                                + (groups == 0 && missing < clients.length + subscribers.length
                                        ? "; use fewer clients, or raise the nodes' limits of connections and sessions"
                                        : ""));
            }
            LockSupport.parkNanos(POLL_NS / 10);
        }
    }

    /**
     * Builds the initial state of the workload, and starts its subscribers. Call this once for each cluster.
     *
     * @param tick called often, to show progress
     * @throws IllegalStateException if a request fails
     */
    public void prepare(final Runnable tick) {
        final long count = workload.preparations();
        final Client client = clients[0];
        final AnswerHandler check = (tag, failure) -> {
            if (failure != null) {
                throw new IllegalStateException(
                        "the workload's preparation failed: number=" + tag + ", cause=" + failure);
            }
        };
        for (long sent = 0; sent < count || client.calls > 0; ) {
            if (!client.link.isConnected()) {
                awaitConnected(CONNECT_TIMEOUT);
            }
            for (; sent < count && client.calls < PREPARING_OUTSTANDING && client.isReady(); sent++) {
                final Call call = start(client, 0, sent, sent);
                workload.prepare(call);
                call.checkSent();
            }
            poll(check, POLL_NS);
            tick.run();
        }
        subscribe(check, tick);
    }

    private void subscribe(final AnswerHandler check, final Runnable tick) {
        nextNumber = 0;
        subscribers = open(workload.subscribers(), PREPARING_OUTSTANDING, RETAINED_BYTES / MOST_SHARES, true);
        long number = 0;
        for (final Client subscriber : subscribers) {
            for (int groupId = 0; groupId < subscriber.groups; groupId++, number++) {
                awaitConnected(CONNECT_TIMEOUT);
                final Call call = start(subscriber, groupId, number, number);
                workload.subscribe(call);
                call.checkSent();
                while (subscriber.calls > 0) {
                    poll(check, POLL_NS);
                    tick.run();
                }
            }
        }
    }

    @Override
    public boolean offer(final long tag) {
        final Client client = clients[turn];
        if (!client.isReady()) {
            return false;
        }
        final Call call = start(client, groupTurn, tag, nextNumber++);
        if (++groupTurn == client.groups) {
            groupTurn = 0;
            turn = turn + 1 < clients.length ? turn + 1 : 0;
        }
        call.kind = workload.next(call);
        call.checkSent();
        if (call.kind < 0 || call.kind >= kinds.size()) {
            throw new IllegalStateException(
                    "the workload returned an unknown kind: index=" + call.kind + ", kinds=" + kinds);
        }
        return true;
    }

    private Call start(final Client client, final int groupId, final long tag, final long number) {
        final Call call = unused.isEmpty() ? new Call() : unused.pop();
        call.client = client;
        call.groupId = groupId;
        call.ofLoad = load;
        call.tag = tag;
        call.number = number;
        call.kind = Operation.PREPARATION;
        call.note = 0;
        client.calls++;
        return call;
    }

    @Override
    public void poll(final AnswerHandler answers, final long maxWaitNs) {
        if (Thread.currentThread().isInterrupted()) {
            throw new IllegalStateException("the load was stopped");
        }
        handler = answers;
        if (clients.length == 1 && subscribers.length == 0) {
            clients[0].poll(maxWaitNs);
            return;
        }
        // An idle client needs a poll now and then, to keep its connection.
        final boolean includesIdle = System.nanoTime() - allPolledNs > 10 * POLL_NS;
        allPolledNs = includesIdle ? System.nanoTime() : allPolledNs;
        int busy = subscribers.length == 0 ? 0 : 1 + subscribers.length;
        int answered = pollSubscribers();
        for (final Client client : clients) {
            if (includesIdle || client.calls > 0 || !client.isReady()) {
                busy++;
                awaited = client;
                answered += client.poll(0);
            }
        }
        if (answered == 0 && maxWaitNs > 0 && !isWoken) {
            if (busy > 1) {
                LockSupport.parkNanos(Math.min(PAUSE_NS, maxWaitNs));
            } else {
                awaited.poll(maxWaitNs);
            }
        }
        isWoken = false;
    }

    /** Returns the number of answers and events. */
    private int pollSubscribers() {
        final long before = receivedEvents;
        int answered = 0;
        for (final Client subscriber : subscribers) {
            answered += subscriber.poll(0);
        }
        return answered + (int) (receivedEvents - before);
    }

    @Override
    public void awaitEvents(final AnswerHandler answers) {
        final long startNs = System.nanoTime();
        long lastNs = startNs;
        for (long nowNs = startNs;
                subscribers.length > 0 && nowNs - lastNs < QUIET_NS && nowNs - startNs < LAST_EVENTS_NS;
                nowNs = System.nanoTime()) {
            final long before = receivedEvents;
            poll(answers, POLL_NS);
            lastNs = receivedEvents == before ? lastNs : System.nanoTime();
        }
    }

    /** Polls each client, and returns how many have no session. */
    private int pollAll() {
        return pollAll(clients) + pollAll(subscribers);
    }

    private static int pollAll(final Client[] some) {
        int missing = 0;
        for (final Client client : some) {
            client.poll(0);
            missing += client.link.isConnected() ? 0 : 1;
        }
        return missing;
    }

    @Override
    public void wakeup() {
        isWoken = true;
        awaited.link.wakeup();
    }

    @Override
    public List<String> kinds() {
        return workload.subscribers() == 0
                ? kinds
                : Stream.concat(kinds.stream(), Stream.of(EVENTS)).toList();
    }

    @Override
    public long receivedEvents() {
        return receivedEvents;
    }

    @Override
    public long missedEvents() {
        return missedEvents;
    }

    @Override
    public int answeredKind() {
        return answeredKind;
    }

    @Override
    public long rejected() {
        return rejected;
    }

    @Override
    public int meanRequestBytes() {
        return (int) (requestBytes / Math.max(1, requests));
    }

    @Override
    public void close() {
        Stream.concat(Stream.of(clients), Stream.of(subscribers)).forEach(client -> client.link.close());
    }

    /** Counts the events of a subscriber, and reports those that an operation of this load has caused. */
    private final class Subscription implements EventHandler {
        @Override
        public void onEvent(final long eventNumber, final DirectBuffer buffer, final int offset, final int length) {
            receivedEvents++;
            final long number = workload.onEvent(buffer, offset, length);
            if (number >= firstNumber && number < nextNumber) {
                handler.onEvent(number - firstNumber);
            }
        }

        @Override
        public void onEventsMissed(final long firstMissed, final long lastMissed) {
            missedEvents += lastMissed - firstMissed + 1;
        }

        @Override
        public void onSessionLost() {
            throw new IllegalStateException(
                    "a subscriber has lost its session; use fewer clients, or raise session.max");
        }
    }

    /** A request that its client could not accept yet. */
    private record Held(Call call, boolean isQuery, DirectBuffer bytes) {}

    /** A client, and the requests that wait for it. */
    private static final class Client {
        private final LoadClient link;
        private final int groups;
        private final ArrayDeque<Held> held = new ArrayDeque<>();
        private int calls;

        Client(final LoadClient link, final int groups) {
            this.link = link;
            this.groups = groups;
        }

        boolean isReady() {
            return held.isEmpty() && link.isConnected();
        }

        boolean trySend(
                final Call call, final boolean isQuery, final DirectBuffer buffer, final int offset, final int length) {
            return link.trySend(call.groupId, isQuery, buffer, offset, length, call);
        }

        int poll(final long maxWaitNs) {
            final int answered = link.poll(maxWaitNs);
            for (Held next = held.peek();
                    next != null
                            && trySend(
                                    next.call(),
                                    next.isQuery(),
                                    next.bytes(),
                                    0,
                                    next.bytes().capacity());
                    next = held.peek()) {
                held.remove();
            }
            return answered;
        }
    }

    /** An operation in progress. */
    private final class Call implements Operation, LoadClient.Receiver {
        private Client client = clients[0];
        private int groupId;
        private int ofLoad;
        private long tag;
        private long number;
        private int kind;
        private long note;
        private boolean isSent;

        @Override
        public long number() {
            return number;
        }

        @Override
        public int kind() {
            return kind;
        }

        @Override
        public RandomGenerator random() {
            return random;
        }

        @Override
        public void note(final long value) {
            note = value;
        }

        @Override
        public long note() {
            return note;
        }

        @Override
        public void command(final DirectBuffer buffer, final int offset, final int length) {
            send(false, buffer, offset, length);
        }

        @Override
        public void query(final DirectBuffer buffer, final int offset, final int length) {
            send(true, buffer, offset, length);
        }

        private void send(final boolean isQuery, final DirectBuffer buffer, final int offset, final int length) {
            if (isSent) {
                throw new IllegalStateException(
                        "the workload sent two requests at once for one operation; send the second in onAnswer");
            }
            if (!client.held.isEmpty() || !client.trySend(this, isQuery, buffer, offset, length)) {
                final byte[] bytes = new byte[length];
                buffer.getBytes(offset, bytes);
                client.held.add(new Held(this, isQuery, new UnsafeBuffer(bytes)));
            }
            isSent = true;
            requests++;
            requestBytes += length;
        }

        void checkSent() {
            if (!isSent) {
                throw new IllegalStateException(
                        "the workload sent no request for an operation; call its command or query");
            }
        }

        @Override
        public void onReply(
                final ResponseStatus status, final DirectBuffer buffer, final int offset, final int length) {
            isSent = false;
            final String failure = failure(status, buffer, offset, length);
            if (!isSent) {
                client.calls--;
                unused.push(this);
            }
            if (ofLoad == load && (!isSent || failure != null)) {
                // Report an operation once, even if the workload has sent another request before it threw.
                ofLoad = -1;
                answeredKind = kind;
                if (failure == null && status != ResponseStatus.OK) {
                    rejected++;
                }
                handler.onAnswer(
                        tag,
                        failure != null && kind >= 0 && kinds.size() > 1 ? kinds.get(kind) + ": " + failure : failure);
            }
        }

        private @Nullable String failure(
                final ResponseStatus status, final DirectBuffer buffer, final int offset, final int length) {
            try {
                if (status == ResponseStatus.OK) {
                    workload.onAnswer(this, buffer, offset, length);
                    return null;
                }
                if (status != ResponseStatus.QUERY_FAILED) {
                    return status.name();
                }
                final String reason = buffer.getStringWithoutLengthUtf8(offset, length);
                return workload.allowsRejection(this, reason) ? null : "the service rejected the request: " + reason;
            } catch (final RuntimeException | AssertionError e) {
                return Objects.requireNonNullElseGet(e.getMessage(), e::toString);
            }
        }
    }
}
