package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.ReadMode;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvChanges;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvLockKeys;
import io.balsa.kv.protocol.KvProbe;
import io.balsa.kv.protocol.KvRequestEncoder;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponseLayout;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.kv.protocol.KvUserSession;
import io.balsa.monitoring.Metric;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A client of the replicated key-value store, with typed calls.
 *
 * <p>A write is applied exactly once, or its outcome is reported as unknown. A read returns the effect of every write that was
 * acknowledged before the read started.
 *
 * <p>Threading: any thread; calls block. Ownership: arrays are copied. Errors: the same as for {@link BalsaClient#command} and
 * {@link BalsaClient#query}, and {@link KvException} when the store rejects the request.
 */
public final class KvClient implements AutoCloseable {
    private static final byte[] NONE = new byte[0];
    /** Maximum number of attempts to read a value in several parts. An attempt fails if the value changes between two parts. */
    private static final int MOST_ATTEMPTS = 100;

    /** Sends commands, also for the clients that are derived from this one. */
    private final UnaryOperator<byte[]> writer;
    /** Returns the function that sends queries in a given mode. */
    private final Function<ReadMode, UnaryOperator<byte[]>> readers;

    private final ReadMode mode;
    private final UnaryOperator<byte[]> commands;
    private final UnaryOperator<byte[]> queries;
    private final KvConnection connection;
    /** The client that has opened the connection. All logins start from it. */
    private final KvClient withoutLogin;

    /** The client whose {@link #reading} has returned this one. After a login, it is {@link #withoutLogin}. */
    private final @Nullable KvClient parent;
    /** Length of the chain of parents. */
    private final int depth;

    private volatile boolean isReleased;

    KvClient(
            final UnaryOperator<byte[]> commands, final UnaryOperator<byte[]> queries, final AutoCloseable connection) {
        this(commands, any -> queries, ReadMode.LINEARIZABLE, new KvConnection(connection));
    }

    KvClient(
            final UnaryOperator<byte[]> commands,
            final Function<ReadMode, UnaryOperator<byte[]>> readers,
            final ReadMode mode,
            final KvConnection connection) {
        this(commands, readers, mode, connection, null);
    }

    private KvClient(
            final UnaryOperator<byte[]> commands,
            final Function<ReadMode, UnaryOperator<byte[]>> readers,
            final ReadMode mode,
            final KvConnection connection,
            final @Nullable KvClient parent) {
        this.parent = parent;
        depth = parent == null ? 0 : parent.depth + 1;
        withoutLogin = parent == null ? this : parent.withoutLogin;
        writer = commands;
        this.commands = request -> use(() -> commands.apply(request));
        this.readers = readers;
        this.mode = mode;
        queries = reader(mode);
        this.connection = connection;
    }

    /** Finds the leader and opens a session, as {@link BalsaClient#connect} does. */
    public static KvClient connect(final ClientConfig config) {
        return over(BalsaClient.connect(config), config);
    }

    /**
     * Creates a client with the default settings, and does not wait for a leader.
     *
     * @param members client addresses of the nodes, as {@code host:port,host:port}
     */
    public static KvClient open(final String members) {
        return open(ClientConfig.of(members));
    }

    /** Creates a client without waiting for a leader; see {@link BalsaClient#open}. */
    public static KvClient open(final ClientConfig config) {
        return over(BalsaClient.open(config), config);
    }

    private static KvClient over(final BalsaClient first, final ClientConfig config) {
        final AtomicReference<BalsaClient> current = new AtomicReference<>(first);
        final Supplier<BalsaClient> client = () -> Objects.requireNonNull(current.get());
        return new KvClient(
                command -> client.get().command(command),
                mode -> query -> client.get().query(query, mode),
                ReadMode.LINEARIZABLE,
                new KvConnection(
                        () -> client.get().close(),
                        () -> current.set(BalsaClient.open(config)),
                        () -> client.get().metrics()));
    }

    /** Returns the times during which requests have waited in this client; see {@link BalsaClient#metrics}. */
    public List<Metric> metrics() {
        return connection.metrics();
    }

    /**
     * Returns a client with a different read mode: for example, {@code client.reading(ReadMode.LOCAL).get(key)}. The new client shares the
     * connection of this client; see {@link #close}.
     */
    public KvClient reading(final ReadMode newMode) {
        return new KvClient(writer, readers, newMode, connection, this);
    }

    /**
     * Checks that the cluster runs the key-value store. Another service could take the store's commands for its own, and apply them. The
     * check only reads, and needs no login.
     *
     * @throws KvException with {@link KvStatus#UNSUPPORTED} if the cluster runs another service
     */
    public void checkService() {
        KvProbe.check(queries);
    }

    /** Sets the value of a key, whether the key exists or not. */
    public KvWrite put(final byte[] key, final byte[] value) {
        return write(request(KvRequestLayout.PUT, 0, key, value));
    }

    /** Like {@link #put(byte[], byte[])}, with text as UTF-8. */
    public KvWrite put(final String key, final String value) {
        return put(key.getBytes(UTF_8), value.getBytes(UTF_8));
    }

    /**
     * Removes a key, regardless of its value. Do not use this method to release a lock, because another client may hold the lock by now.
     * Use {@link #compareAndDelete(byte[], byte[])} instead.
     */
    public KvWrite delete(final byte[] key) {
        return write(request(KvRequestLayout.DELETE, 0, key, NONE));
    }

    /** Like {@link #delete(byte[])}, with text as UTF-8. */
    public KvWrite delete(final String key) {
        return delete(key.getBytes(UTF_8));
    }

    /**
     * Removes a key if its current value equals the expected one.
     *
     * @throws KvException with {@link KvStatus#UNSUPPORTED} while some nodes run a release without this operation; nothing is changed
     */
    public KvWrite compareAndDelete(final byte[] key, final byte[] expected) {
        return write(request(KvRequestLayout.DELETE_IF_VALUE, 0, key, expected));
    }

    /**
     * Removes a key if its current version equals the expected one.
     *
     * @param expectedVersion version from an earlier response
     * @throws KvException with {@link KvStatus#UNSUPPORTED} while some nodes run a release without this operation; nothing is changed
     */
    public KvWrite compareAndDelete(final byte[] key, final long expectedVersion) {
        return write(request(KvRequestLayout.DELETE_IF_VERSION, expectedVersion, key, NONE));
    }

    /** Appends bytes to the value of a key. If the key does not exist, the bytes become its value. */
    public KvWrite append(final byte[] key, final byte[] suffix) {
        return write(request(KvRequestLayout.APPEND, 0, key, suffix));
    }

    /** Sets the value of a key if its current value equals the expected one. */
    public KvWrite compareAndSet(final byte[] key, final byte[] expected, final byte[] value) {
        final byte[] request = new byte[KvRequestLayout.HEADER_LENGTH + key.length + value.length + expected.length];
        KvRequestEncoder.encodeCompareValue(
                new UnsafeBuffer(request),
                0,
                new UnsafeBuffer(checkKey(key)),
                0,
                key.length,
                new UnsafeBuffer(expected),
                0,
                expected.length,
                new UnsafeBuffer(value),
                0,
                value.length);
        return write(request);
    }

    /**
     * Sets the value of a key if its current version equals the expected one.
     *
     * @param expectedVersion version from an earlier response; 0 if the key must not exist
     */
    public KvWrite compareAndSet(final byte[] key, final long expectedVersion, final byte[] value) {
        return write(request(KvRequestLayout.COMPARE_VERSION, expectedVersion, key, value));
    }

    /** Like {@link #get(byte[])}, with text as UTF-8; see {@link KvEntry#valueText}. */
    public @Nullable KvEntry get(final String key) {
        return get(key.getBytes(UTF_8));
    }

    /**
     * Returns the entry of a key, or null if the key does not exist.
     *
     * @throws KvException if the value is so large that it must be read in parts, and it changes during every attempt
     */
    public @Nullable KvEntry get(final byte[] key) {
        for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
            final DirectBuffer first = getPart(key, 0);
            if (status(first) == KvStatus.NOT_FOUND) {
                return null;
            }
            final byte[] value = new byte[KvResponseLayout.valueLength(first, 0)];
            if (completes(value, key, first)) {
                return new KvEntry(key.clone(), value, KvResponseLayout.version(first, 0));
            }
        }
        throw keptChanging();
    }

    private static KvException keptChanging() {
        return new KvException(
                KvStatus.MISMATCH,
                "the value kept changing while it was read in parts: attempts=" + MOST_ATTEMPTS
                        + "; write it less often, or raise max.response.bytes so that it fits into one response");
    }

    /**
     * Reads the rest of a value that is larger than a response.
     *
     * @return false if the key changed between two parts, so that the parts belong to different values
     */
    private boolean completes(final byte[] value, final byte[] key, final DirectBuffer first) {
        final long version = KvResponseLayout.version(first, 0);
        DirectBuffer part = first;
        int done = 0;
        while (true) {
            final int length = part.capacity() - KvResponseLayout.HEADER_LENGTH;
            part.getBytes(KvResponseLayout.HEADER_LENGTH, value, done, length);
            done += length;
            if (done == value.length) {
                return true;
            }
            part = getPart(key, done);
            if (KvResponseLayout.version(part, 0) != version) {
                return false;
            }
        }
    }

    private DirectBuffer getPart(final byte[] key, final int from) {
        return query(request(KvRequestLayout.GET, from, key, NONE));
    }

    /**
     * Reads one page of the entries whose keys begin with a prefix. The page shows one moment, but the next page may show a later one. To
     * read several pages, use {@link #scanAll}.
     *
     * @param after the page starts after this key; null to start with the first key
     * @param limit maximum number of entries, 0 for as many as fit into a response
     * @param keysOnly true to omit the values
     */
    public KvPage scan(final byte[] prefix, final byte @Nullable [] after, final int limit, final boolean keysOnly) {
        checkLimit(limit);
        for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
            final KvPage page = tryScan(prefix, after, limit, keysOnly);
            if (page != null) {
                return page;
            }
        }
        throw keptChanging();
    }

    /** Returns null if an entry that was too large for the response has changed before it was read separately. */
    private @Nullable KvPage tryScan(
            final byte[] prefix, final byte @Nullable [] after, final int limit, final boolean keysOnly) {
        final long argument = limit | (keysOnly ? KvRequestLayout.SCAN_KEYS_ONLY : 0);
        final DirectBuffer response =
                query(request(KvRequestLayout.SCAN, argument, prefix, after == null ? NONE : after));
        final List<KvEntry> entries = new ArrayList<>(KvResponseLayout.count(response, 0));
        int at = KvResponseLayout.HEADER_LENGTH;
        byte @Nullable [] next = null;
        for (int i = KvResponseLayout.count(response, 0); i > 0; i--) {
            final long version = KvResponseLayout.entryVersion(response, at);
            final byte[] key = new byte[KvResponseLayout.entryKeyLength(response, at)];
            final int valueLength = KvResponseLayout.entryValueLength(response, at);
            final boolean held = KvResponseLayout.entryHoldsValue(response, at);
            at += KvResponseLayout.ENTRY_HEADER_LENGTH;
            response.getBytes(at, key);
            at += key.length;
            next = key;
            if (held) {
                final byte[] value = new byte[valueLength];
                response.getBytes(at, value);
                at += valueLength;
                entries.add(new KvEntry(key, value, version));
            } else if (keysOnly) {
                entries.add(new KvEntry(key, NONE, version));
            } else {
                final KvEntry entry = get(key);
                if (entry == null || entry.version() != version) {
                    return null;
                }
                entries.add(entry);
            }
        }
        return new KvPage(entries, KvResponseLayout.hasMore(response, 0) ? next : null);
    }

    /**
     * Reads all entries whose keys begin with a prefix, as they were at one moment; see {@link #read(KvRead, Consumer)}.
     *
     * @param limit maximum number of entries, 0 for all
     * @param keysOnly true to omit the values
     */
    public void scanAll(
            final byte[] prefix, final int limit, final boolean keysOnly, final Consumer<KvEntry> consumer) {
        checkLimit(limit);
        new KvScanner(queries)
                .forEachEntry(prefix, limit, keysOnly, (after, most) -> scan(prefix, after, most, keysOnly), consumer);
    }

    /**
     * Reads the records of a range, at the newest revision or an earlier one. Needs several requests if the records do not fit into one
     * response.
     */
    public KvRecords read(final KvRead read) {
        return new KvScanner(queries).read(read);
    }

    /**
     * Like {@link #read(KvRead)}, but passes the records on as they arrive. In the order of keys, only one page is in memory at a time. All
     * records show one moment, and the consumer may write to the store.
     *
     * @throws KvException with {@link KvStatus#COMPACTED} if the remaining keys have changed, and the store has lost their earlier state.
     *     The consumer has then got only the first records
     */
    public void read(final KvRead read, final Consumer<KvRecord> consumer) {
        new KvScanner(queries).forEach(read, consumer);
    }

    /**
     * Executes a transaction. If the returned records might be larger than one response, pass the result to {@link #complete}.
     *
     * @throws KvException if the store rejects the transaction, see {@link KvStatus}; nothing is changed
     */
    public KvTxnResult transact(final KvTxn transaction) {
        final KvTxnResult result = KvTxnResult.decode(commands.apply(KvPagedTxn.deferring(transaction.toCommand())));
        return result.isWhole()
                ? result
                : KvPagedTxn.withDeferred(transaction, result, readers.apply(ReadMode.LINEARIZABLE));
    }

    /**
     * Completes the result of a transaction: reads the records and values that did not fit into the response. Each added record
     * shows the state of its key at the time of the operation.
     *
     * @throws KvException with {@link KvStatus#COMPACTED} if the history does not contain these records; the transaction remains in effect
     */
    public KvTxnResult complete(final KvTxn transaction, final KvTxnResult result) {
        final KvPagedTxn paged = new KvPagedTxn(transaction, result);
        paged.reads().forEach(read -> read.run(readers.apply(ReadMode.LINEARIZABLE)));
        return paged.result();
    }

    /** Returns the size and the revisions of the store. */
    public KvState state() {
        return KvState.decode(queries.apply(KvState.toQuery()));
    }

    /**
     * Discards all changes before a revision. This revision itself can still be read. A watch can start at it, unless its changes exceed about 1 MiB and the history takes much of the memory.
     *
     * @throws KvException if the revision is already compacted or does not exist yet
     */
    public void compact(final long toRevision) {
        KvResponses.administered(commands.apply(KvHistory.compact(toRevision)));
    }

    /** Sets how much history the store keeps. */
    public void limitHistory(final HistoryLimits limits) {
        KvResponses.administered(commands.apply(KvHistory.limit(limits)));
    }

    /**
     * Watches a range of keys. If the store keeps no history yet, this call turns the history on, with the limits
     * {@link HistoryLimits#RECENT}.
     *
     * @param fromRevision first revision whose changes the watcher wants. After a read, use {@link KvRecords#revision} plus 1
     */
    public KvWatch watch(final KvRange range, final long fromRevision, final KvWatcher watcher) {
        startHistory();
        return startWatch(range, fromRevision, watcher);
    }

    /** Watches a range of keys from now on. */
    public KvWatch watch(final KvRange range, final KvWatcher watcher) {
        return startWatch(range, startHistory() + 1, watcher);
    }

    private KvWatch startWatch(final KvRange range, final long fromRevision, final KvWatcher watcher) {
        return use(() -> connection.watch(this, readers, hub -> hub.watch(range, fromRevision, true, watcher)));
    }

    /** Turns on the store's history if it is off. Returns the newest revision. All changes after that revision are kept. */
    private long startHistory() {
        // The read must be linearizable. A node that is behind may not know yet that history is on. This client would
        // then overwrite the existing limits.
        final KvState state = use(reading(ReadMode.LINEARIZABLE)::state);
        if (state.limits().keepSomething()) {
            return state.revision();
        }
        return KvResponses.revision(commands.apply(KvHistory.limit(HistoryLimits.RECENT)));
    }

    /** Reads the history of a range of keys: all recorded changes, oldest first. */
    public void changes(final KvRange range, final Consumer<KvChange> consumer) {
        final KvChangeReader reader = new KvChangeReader(queries);
        KvChanges part;
        long next = state().firstRecorded();
        do {
            part = reader.read(range, next, false);
            part.changes().forEach(consumer);
            next = part.nextRevision();
        } while (!part.isComplete());
    }

    /**
     * Creates a lease. When the lease ends, the keys that are attached to it are deleted.
     *
     * @param ttl time after which the lease ends if it is not renewed; must be at least one millisecond. {@link KvRenewal} renews a
     *     lease in the background
     */
    public KvLease grantLease(final Duration ttl) {
        return KvLeaseLayout.granted(commands.apply(KvLeaseLayout.grant(0, ttl.toMillis())));
    }

    /** Renews a lease. Returns false if the lease has already ended. */
    public boolean renewLease(final long id) {
        return KvLeaseLayout.renewed(commands.apply(KvLeaseLayout.renew(id)))[0] > 0;
    }

    /**
     * Ends a lease and deletes its keys.
     *
     * @throws KvException if the lease has already ended
     */
    public void revokeLease(final long id) {
        KvResponses.revision(commands.apply(KvLeaseLayout.revoke(id)));
    }

    /**
     * Returns all leases of one moment, without their keys.
     *
     * @throws KvException if they need several responses, and keep changing while they are read
     */
    public List<KvLease> leases() {
        return new KvScanner(queries).leases();
    }

    /**
     * Takes a lock. The lock can also serve as an election, in which the holder is the leader.
     *
     * @param name name of the lock. The keys of the lock begin with this name, followed by a slash
     * @param value what other clients see in {@link #holder}; may be empty
     * @param ttl time after which the lock is released if this process disappears
     * @param maxWait maximum time to wait until other clients release the lock
     * @return the lock, or null if another client still holds it after {@code maxWait}
     * @throws KvException with {@link KvStatus#LEASE_NOT_FOUND} if this client was disconnected for too long while it waited
     */
    public @Nullable KvLock lock(final String name, final byte[] value, final Duration ttl, final Duration maxWait)
            throws InterruptedException {
        return KvLock.take(this, name, value, ttl, maxWait);
    }

    /**
     * Returns the key and the value of the client that holds a lock, or null if the lock is free. The key's create revision is the fencing
     * token.
     */
    public @Nullable KvRecord holder(final String name) {
        final List<KvRecord> oldest = read(new KvLockKeys(name).holder()).records();
        return oldest.isEmpty() ? null : oldest.get(0);
    }

    /**
     * Logs a user in. The returned client sends all requests with the rights of this user. It shares the connection of this client; see
     * {@link #close}.
     *
     * @throws KvException with {@link KvStatus#WRONG_PASSWORD} if there is no such user, or the password is wrong
     */
    public KvClient login(final String name, final String password) {
        checkOpen();
        final KvUserSession session = connection.use(
                false,
                () -> new KvUserSession(
                        withoutLogin.writer, withoutLogin.readers.apply(ReadMode.LINEARIZABLE), name, password));
        return new KvClient(
                session.commands(),
                any -> session.reader(withoutLogin.readers.apply(any)),
                mode,
                connection,
                withoutLogin);
    }

    /**
     * Logs a user in, and returns a token for {@link ClientConfig.Builder#credentials}. A client needs the token of a user with the role
     * {@code root} to administer the cluster.
     *
     * @throws KvException with {@link KvStatus#WRONG_PASSWORD} if there is no such user, or the password is wrong
     */
    public byte[] credentials(final String name, final String password) {
        return use(() ->
                KvLogin.token(withoutLogin.writer, withoutLogin.readers.apply(ReadMode.LINEARIZABLE), name, password));
    }

    /** Returns an object to read and change users and roles. */
    public KvUsers users() {
        return new KvUsers(commands, reader(ReadMode.LINEARIZABLE));
    }

    /**
     * Rejects later calls of this client. Ends its watches, and those of the clients from its {@link #reading}. For a client from
     * {@link #reading} or {@link #login}, the calls of all other clients continue. Closing the client from {@link #open} or {@link #connect}
     * closes the session, and all clients that share it.
     */
    @Override
    public void close() {
        if (withoutLogin == this) {
            connection.close();
        } else {
            isReleased = true;
            connection.release(this::isSourceOf, depth);
        }
    }

    private UnaryOperator<byte[]> reader(final ReadMode wanted) {
        final UnaryOperator<byte[]> reader = readers.apply(wanted);
        return request -> use(() -> reader.apply(request));
    }

    private boolean isSourceOf(final KvClient other) {
        KvClient source = other;
        while (source != null && source != this) {
            source = source.parent;
        }
        return source != null;
    }

    private void checkOpen() {
        if (isReleased) {
            throw new ClientException("client is closed: the request was not sent");
        }
    }

    private <T> T use(final Supplier<T> call) {
        checkOpen();
        return connection.use(withoutLogin == this, call);
    }

    private static void checkLimit(final int limit) {
        if (limit < 0) {
            throw new IllegalArgumentException("limit is negative: limit=" + limit);
        }
    }

    private KvWrite write(final byte[] request) {
        final DirectBuffer response = checked(commands.apply(request), KvResponseLayout.COMMAND_LENGTH);
        final boolean isApplied = status(response) == KvStatus.OK;
        return new KvWrite(
                isApplied,
                KvResponseLayout.version(response, 0),
                KvResponseLayout.previousVersion(response, 0),
                KvResponseLayout.valueLength(response, 0));
    }

    private DirectBuffer query(final byte[] request) {
        return checked(queries.apply(request), KvResponseLayout.HEADER_LENGTH);
    }

    /** Throws an exception unless the status is OK, NOT_FOUND or MISMATCH. */
    private static DirectBuffer checked(final byte[] response, final int leastLength) {
        final DirectBuffer buffer = new UnsafeBuffer(response);
        final KvStatus status = KvResponses.status(buffer, leastLength);
        return switch (status) {
            case OK, NOT_FOUND, MISMATCH -> buffer;
            default -> throw KvResponses.failure(status, 0);
        };
    }

    private static KvStatus status(final DirectBuffer response) {
        return KvStatus.of(KvResponseLayout.status(response, 0));
    }

    private static byte[] request(final int operation, final long argument, final byte[] key, final byte[] value) {
        if (operation != KvRequestLayout.SCAN) {
            checkKey(key);
        }
        return KvRequestEncoder.encode(operation, argument, key, value);
    }

    private static byte[] checkKey(final byte[] key) {
        if (key.length == 0 || key.length > KvRequestLayout.MAX_KEY_LENGTH) {
            throw new IllegalArgumentException("key length out of range: length=" + key.length + "; use 1 to "
                    + KvRequestLayout.MAX_KEY_LENGTH + " bytes");
        }
        return key;
    }
}
