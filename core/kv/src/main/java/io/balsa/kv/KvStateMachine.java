package io.balsa.kv;

import io.balsa.codec.BufferAccess;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.machine.GatewayKeys;
import io.balsa.kv.machine.KvCallers;
import io.balsa.kv.machine.KvGuard;
import io.balsa.kv.machine.KvKeys;
import io.balsa.kv.machine.KvLeases;
import io.balsa.kv.machine.KvParts;
import io.balsa.kv.machine.KvRenumbering;
import io.balsa.kv.machine.StoreRoom;
import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvRequest;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.store.RevisionStore;
import io.balsa.kv.store.StoreHash;
import io.balsa.kv.store.StoreLoader;
import io.balsa.kv.store.StoreSnapshot;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateGuard;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of the replicated key-value store.
 *
 * <p>Every key has a version: the log index of the command that last changed it, plus what restores have skipped. A version is never reused,
 * even if a key is removed and created again.
 *
 * <p>{@link KvRequestLayout} and {@link io.balsa.kv.protocol.KvResponseLayout} define requests and responses. An invalid request changes nothing, and gets
 * the same response on every replica.
 *
 * <p>{@code -XX:MaxDirectMemorySize} limits the memory of the store, see {@link #canTake}. A committed command is always applied, even if
 * the store then exceeds the limit.
 *
 * <p>Threading: one thread at a time. Ownership: buffers are borrowed until the method returns. The response writer needs a capacity of at
 * least {@link io.balsa.kv.protocol.KvResponseLayout#MIN_CAPACITY} bytes. Errors: when the host has no memory left, an {@link OutOfMemoryError} stops the node.
 */
public final class KvStateMachine implements TimedStateMachine {
    private static final String UNGUARDED = "the store cannot have users, because the state machine that wraps it hides"
            + " its guard; add to that class: @Override public StateGuard stateGuard() { return store.stateGuard(); }";

    private final KvRequest request;
    private final StoreRoom room;
    private final GatewayKeys keys = new GatewayKeys();
    private final KvRenumbering renumbering;
    private @Nullable Timers timers;
    private KvParts parts;
    private volatile LongConsumer revisionListener = revision -> {};
    private volatile boolean hasGuard;
    private volatile long watchLagBytes;
    private volatile KvCallers publishedCallers;
    private volatile long publishedUsedBytes;
    private volatile long[] publishedAlarms = {};
    private volatile long publishedRevision = RevisionStore.FIRST_REVISION;
    private volatile long publishedCompactedRevision = RevisionStore.NEVER_COMPACTED;

    /** Creates an empty store. */
    public KvStateMachine() {
        this(new StoreRoom());
    }

    KvStateMachine(final StoreRoom room) {
        BufferAccess.check();
        renumbering = new KvRenumbering(() -> parts().store, this::publish);
        this.room = room;
        request = new KvRequest();
        parts = newParts();
        publishedCallers = parts.access.callers();
    }

    private KvParts newParts() {
        final KvParts created = new KvParts(request, timers, keys);
        created.store.delayRelease(() -> watchLagBytes);
        return created;
    }

    @Override
    public int timedSince() {
        return KvRequestLayout.REVISIONS_SINCE;
    }

    /** {@inheritDoc} The store extends each lease by this time, because a command's timestamp can be this far behind the leader's clock. */
    @Override
    public int timeStepMs() {
        return KvLeases.TIME_STEP_MS;
    }

    /**
     * Returns true, because a jump of the clock extends all leases.
     *
     * @hidden only the node uses it
     */
    @Override
    public boolean needsSteadyClock() {
        return true;
    }

    @Override
    public void useTimers(final Timers replicated) {
        timers = replicated;
        parts.store.close();
        parts = newParts();
    }

    /** {@inheritDoc} The store uses timers for leases and tokens. */
    @Override
    public void onTimer(final long timerId, final long expiryMs) {
        final long nowMs = Objects.requireNonNull(timers).timeMs();
        if (parts.access.tryExpire(timerId, nowMs)) {
            return;
        }
        parts.store.begin(nowMs);
        parts.leases.expire(timerId, expiryMs);
        parts.store.end();
    }

    /**
     * {@inheritDoc} The versions that keep secrets out of the log need the node's help. So a store inside another state machine offers them
     * only if that machine forwards {@code stateGuard()}.
     */
    @Override
    public int commandVersion() {
        return hasGuard ? KvRequestLayout.COMMAND_VERSION : KvRequestLayout.CONCEALED_SINCE - 1;
    }

    @Override
    public int usersSince() {
        return KvRequestLayout.SESSION_USERS_SINCE;
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        KvStatus status = request.wrap(command.buffer(), command.offset(), command.length(), command.version());
        if (status == KvStatus.OK) {
            status = parts.access.admit(command.user(), command.version(), command.timeMs(), false);
        }
        if (status != KvStatus.OK) {
            KvKeys.answer(response, status, 0, 0, 0);
            return;
        }
        if (command.version() >= KvRequestLayout.REVISIONS_SINCE) {
            parts.store.begin(command.timeMs());
            try {
                parts.operations.execute(command, response);
                if (KvRequestLayout.trimsHistory(command.buffer(), command.offset())) {
                    parts.store.trimHistory();
                }
            } finally {
                parts.store.end();
            }
        } else {
            parts.operations.execute(command, response);
        }
        checkGuard();
    }

    /**
     * {@inheritDoc} Rejects a command if {@code -XX:MaxDirectMemorySize} leaves no room for it and for the commands still to be applied. A
     * delete needs memory only to record its changes in the history. If there is none, the oldest history makes room for it.
     * Compactions are always accepted. Logins are always accepted, too, because a
     * user may have to log in before requesting a compaction. To make room, compact the history, remove keys, or restart the node with a
     * higher limit.
     */
    @Override
    public boolean canTake(final DirectBuffer command, final int offset, final int length, final long pendingBytes) {
        room.beginAdmission();
        if (renumbering.isBlocked()) {
            return false;
        }
        KvStatus shape = request.wrap(command, offset, length);
        if (shape == KvStatus.OK && request.operation() == KvRequestLayout.AS_USER) {
            shape = request.wrap(command, request.valueOffset(), request.valueLength());
        }
        if (shape != KvStatus.OK) {
            return true;
        }
        return switch (request.operation()) {
            case KvRequestLayout.DELETE, KvRequestLayout.DELETE_IF_VERSION, KvRequestLayout.DELETE_IF_VALUE ->
                canDelete(pendingBytes + length);
            case KvRequestLayout.COMPACT -> {
                room.admitCompaction(parts.store);
                yield true;
            }
            case KvRequestLayout.LEASE_REVOKE,
                    KvRequestLayout.LEASE_RENEW,
                    KvRequestLayout.LIMIT_HISTORY,
                    KvRequestLayout.DISARM_ALARM,
                    KvRequestLayout.REFUSED,
                    KvRequestLayout.SET_STRICT,
                    KvRequestLayout.REPLACE_KEY,
                    KvRequestLayout.LOGIN -> true;
            case KvRequestLayout.TRANSACTION ->
                (!has(KvItemLayout.PUT, command) || hasRoom(pendingBytes + length))
                        && (!has(KvItemLayout.DELETE, command) || canDelete(pendingBytes + length));
            case KvRequestLayout.LEASE_GRANT -> room.isForLease(parts.store, pendingBytes + length);
            default -> hasRoom(pendingBytes + length);
        };
    }

    private boolean has(final int kind, final DirectBuffer transaction) {
        return parts.transactions.has(kind, transaction, request.valueOffset());
    }

    private boolean hasRoom(final long commandBytes) {
        if (!room.isBelowQuota(parts.store)) {
            return false;
        }
        // Unless it trims, a compaction to the newest revision R cannot free the changes of R. So a full
        // store may then accept a short put. It creates revision R + 1, to which the next compaction can go.
        return room.isFor(parts.store, commandBytes)
                || (parts.store.compactedRevision() == parts.store.revision()
                        && room.isPaidForBy(parts.store.historyBytes(), commandBytes));
    }

    private boolean canDelete(final long commandBytes) {
        return parts.store.limits().bytes() <= HistoryLimits.RECENT.bytes()
                || room.isForHistoryOfDeletes(parts.store, commandBytes);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        query("", query, offset, length, response);
    }

    @Override
    public void query(
            final String user,
            final DirectBuffer query,
            final int offset,
            final int length,
            final ResponseWriter response) {
        KvStatus status = request.wrap(query, offset, length);
        if (status == KvStatus.OK) {
            final long nowMs = timers == null ? 0 : timers.timeMs();
            status = parts.access.admit(user, KvRequestLayout.COMMAND_VERSION, nowMs, true);
        }
        if (status != KvStatus.OK) {
            KvKeys.answer(response, status);
            return;
        }
        // Each change of the users and each login begins with such a query, so none of them reaches the log.
        if (!hasGuard
                && (request.operation() == KvRequestLayout.RIGHTS || request.operation() == KvRequestLayout.SALT)
                && !KvLogins.isOfThisProcess(query, offset)) {
            throw new CommandRejectedException(UNGUARDED);
        }
        parts.operations.answer(response);
    }

    /** {@inheritDoc} The credentials are the token of a login, see {@link KvLogin#token}, or the proof of a password. */
    @Override
    public void checkAdministrator(final byte[] credentials) {
        checkAdministrator("", credentials);
    }

    /** {@inheritDoc} The store uses {@code user} only if the credentials are empty. */
    @Override
    public void checkAdministrator(final String user, final byte[] credentials) {
        parts.access.checkAdministrator(user, credentials, timers == null ? 0 : timers.timeMs());
    }

    /** {@inheritDoc} A state machine that wraps this store must return this guard, or the store cannot have users. */
    @Override
    public StateGuard stateGuard() {
        hasGuard = true;
        return new KvGuard(
                this::parts,
                this::alarms,
                room,
                renumbering,
                request,
                keys,
                () -> publishedCallers = parts.access.callers(),
                this::publishSizes);
    }

    /**
     * Returns the callers of the store. They are at least as new as the state that any answered query has seen.
     *
     * @hidden only the store and its gateways use it
     */
    public KvCallers callers() {
        return publishedCallers;
    }

    /**
     * Returns the store and the classes that work on it. Loading a snapshot replaces all of them.
     *
     * @hidden only the store uses it
     */
    public KvParts parts() {
        return parts;
    }

    /**
     * Returns what raises the numbers of the store after a restore.
     *
     * @hidden only the store uses it
     */
    public KvRenumbering renumbering() {
        return renumbering;
    }

    /**
     * Returns the size and the quota of the store.
     *
     * @hidden only gateways use it
     */
    public StoreRoom room() {
        return room;
    }

    /**
     * Returns the member ids of the alarms that clients have raised. Any thread may call this.
     *
     * @hidden only gateways use it
     */
    public LongStream alarms() {
        return LongStream.of(publishedAlarms);
    }

    /** Returns the number of keys. */
    public long size() {
        return parts.store.current().size();
    }

    /** Returns the revision of the newest change that this node has applied. Any thread may call this. */
    public long revision() {
        return publishedRevision;
    }

    /** Returns the oldest revision that this node can still read, or {@link RevisionStore#NEVER_COMPACTED}. Any thread may call this. */
    public long compactedRevision() {
        return publishedCompactedRevision;
    }

    /**
     * Sets the listener for new revisions. The listener gets the newest revision, and one call can cover several changes. The listener must
     * be fast, because it runs on the apply thread. A local query that starts after the listener was called sees the reported revision.
     */
    public void listen(final LongConsumer listener) {
        revisionListener = listener;
    }

    /**
     * Sets how far a watch on this node may lag, in bytes of changes. A compacted change stays in memory until this many bytes of later
     * changes follow it. So a watch with a smaller lag continues after a compaction. A node whose store is full discards compacted
     * changes without this delay. The default is 0. Any thread may call this.
     */
    public void allowWatchLag(final long bytes) {
        watchLagBytes = bytes;
    }

    @Override
    public void onBatchEnd(final long appliedIndex) {
        if (!hasGuard) {
            // No node tidies this store.
            room.giveBack(parts.store);
        }
        publish();
    }

    /**
     * Stops the node, because it would write tokens to the log, and give backups to every client. The store cannot reject the entry that enables
     * users: other replicas and the backup tools would apply it.
     */
    private void checkGuard() {
        if (!hasGuard && parts.access.callers().isEnabled()) {
            throw new ApplyException("users are enabled, but " + UNGUARDED, new IllegalStateException("no guard"));
        }
    }

    private void publishSizes() {
        publishedUsedBytes = parts.store.usedBytes();
        room.publish(parts.store);
    }

    @SuppressWarnings("ReferenceEquality")
    private void publish() {
        publishedCallers = parts.access.callers();
        publishSizes();
        if (publishedAlarms != parts.alarms.raised()) {
            publishedAlarms = parts.alarms.raised();
        }
        final long revision = parts.store.revision();
        publishedCompactedRevision = parts.store.compactedRevision();
        if (revision != publishedRevision) {
            publishedRevision = revision;
            revisionListener.accept(revision);
        }
    }

    /** Returns {@link KvState#usedBytes} of this node. Any thread may call this. */
    public long usedBytes() {
        return publishedUsedBytes;
    }

    /** Returns the off-heap memory of the store in bytes. */
    public long reservedBytes() {
        return parts.store.reservedBytes();
    }

    /** {@inheritDoc} The hash covers all keys, values and versions, so this method reads the whole store. */
    @Override
    public long stateHash() {
        return new StoreHash().of(parts.store);
    }

    /**
     * {@inheritDoc} This hash covers the revisions, the number of keys, their versions, and a changing sample of keys and values.
     * Any change to how this hash is computed needs a higher {@link KvRequestLayout#COMMAND_VERSION}.
     */
    @Override
    public long quickHash() {
        // Nodes with the same commandVersion() compare their hashes, and version 6 has no sample.
        return hasGuard ? parts.store.quickHash() : parts.store.counterHash();
    }

    /** {@inheritDoc} While the snapshot is open, the store copies each page before changing it, see {@link StoreSnapshot}. */
    @Override
    public StateSnapshot beginSnapshot() {
        return new StoreSnapshot(parts.store);
    }

    /** {@inheritDoc} Frees the old contents first, so that the old and the new contents are never in memory at the same time. */
    @Override
    public void loadSnapshot(final SnapshotSource source) {
        final boolean isConcealing = parts.access.callers().isConcealing();
        parts.store.close();
        parts = newParts();
        StoreLoader.load(source, parts.store, KvRequestLayout.MAX_KEY_LENGTH, KvRequestLayout.MAX_VALUE_LENGTH);
        parts.access.reload(isConcealing);
        checkGuard();
        parts.alarms.reload();
        KvRenumbering.reload(parts.store);
        publish();
    }

    @Override
    public void close() {
        parts.store.close();
    }
}
