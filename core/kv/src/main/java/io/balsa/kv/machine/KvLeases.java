package io.balsa.kv.machine;

import static io.balsa.kv.protocol.KvLeaseLayout.ORDER;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvRequest;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResultLayout;
import io.balsa.kv.store.LeaseTable;
import io.balsa.kv.store.RevisionStore;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.Timers;
import java.util.Objects;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Creates, renews and ends leases. Each lease has a timer with the same id. This timer is set to the end time of the lease.
 *
 * <p>Leases are paused while the cluster has no leader, because no client can renew them then. While there are leases, a timer (the
 * <em>pulse</em>) expires each second to detect these periods. If the pulse is late, or if the leader has changed, all leases are extended
 * by the time since the previous pulse. This extension is called <em>lost time</em>. The extension also prevents leases from ending early
 * if a new leader's clock is ahead of the old leader's clock.
 *
 * <p>Leases are also paused while the leader lets commands wait, because its clock then stands still; see
 * {@link io.balsa.statemachine.TimedStateMachine#needsSteadyClock}.
 *
 * <p>There may be very many leases, so the pulse only updates the total lost time. When the timer of a lease expires, the lease is extended
 * by the time that was lost since its last renewal.
 *
 * <p>Threading: the state machine's thread.
 */
public final class KvLeases {
    /** The timestamp of a command can be up to this many milliseconds behind the real time. So each lease gets this much extra time. */
    public static final int TIME_STEP_MS = 100;

    /** Id of the pulse: the timer that expires each second. No lease has this id. */
    private static final long PULSE = 0;

    private static final long PULSE_MS = 1000;
    /** If the pulse is at least this late, the leases are extended by the time since the previous pulse. */
    private static final long LATE_MS = 500;
    /**
     * Maximum number of keys that are deleted at once when a lease ends. The other keys are deleted shortly afterwards. Between two
     * batches, the node answers the other members. Without these breaks, the leader could lose leadership.
     */
    private static final int KEYS_AT_ONCE = 10_000;
    /** Maximum number of leases or keys in a response. Each needs a search, so filling a large response would take too long. */
    private static final int MOST_LISTED = 3_000;
    /**
     * Key in the store's system map. The entry holds the total time for which leases were paused (the lost time), in milliseconds. This
     * number is stored in the version field.
     */
    private static final UnsafeBuffer LOST = new UnsafeBuffer("lost".getBytes(US_ASCII));
    /**
     * Key in the store's system map. The entry holds the Raft term of the last pulse in its version field. The entry is written only if the
     * command version is at least {@link KvRequestLayout#LEASE_TERMS_SINCE}.
     */
    private static final UnsafeBuffer TERM = new UnsafeBuffer("leader".getBytes(US_ASCII));
    /**
     * Key in the store's system map, from {@link KvRequestLayout#LEASE_WORK_SINCE}. Its version field is 1 plus the number of leases and keys
     * that timers have deleted since the last pulse. From {@link KvRequestLayout#MEASURED_WAITS_SINCE}, the key is absent.
     */
    private static final UnsafeBuffer WORK = new UnsafeBuffer("expired".getBytes(US_ASCII));
    /** The speed of deleting that a slow machine reaches. The real speed differs between replicas, so it must not change the state. */
    private static final long DELETES_PER_MS = 200;

    private final RevisionStore store;
    private final LeaseTable leases;
    private final KvReads reads;
    private final @Nullable Timers timers;
    private final UnsafeBuffer key = new UnsafeBuffer(new byte[KvRequestLayout.MAX_KEY_LENGTH]);

    KvLeases(final RevisionStore store, final KvReads reads, final @Nullable Timers timers) {
        this.store = store;
        leases = store.leases();
        this.reads = reads;
        this.timers = timers;
    }

    /** @param owner identifies the user who creates the lease, 0 for none */
    void grant(
            final KvRequest request, final CommittedCommand command, final long owner, final ResponseWriter response) {
        final long ttlMs = number(request, 0);
        if (ttlMs < 1 || ttlMs > KvLeaseLayout.MAX_TTL_MS) {
            reads.answer(response, KvStatus.MALFORMED);
            return;
        }
        long id = request.argument();
        if (id == 0) {
            id = unusedId(command);
        } else if (leases.exists(id)) {
            reads.answer(response, KvStatus.LEASE_EXISTS);
            return;
        }
        leases.put(id, ttlMs, lostMs(), owner);
        timers().schedule(id, endMs(ttlMs));
        keepPulse(command);
        begin(response, false, 0);
        put(response, 0, id);
        put(response, 1, ttlMs);
        end(response, 2);
    }

    /**
     * Returns the version of the command, unless a client has chosen that id. Clients may have chosen millions of the following ids, too. So
     * the search then jumps to ids that no version reaches.
     */
    private long unusedId(final CommittedCommand command) {
        final boolean jumps = command.version() >= KvRequestLayout.SCATTERED_IDS_SINCE;
        long id = store.versionOf(command.index());
        for (long attempt = 0; leases.exists(id); attempt++) {
            id = jumps ? Long.MAX_VALUE - (StateHash.mix(StateHash.mix(attempt, id), command.timeMs()) >>> 2) : id + 1;
        }
        return id;
    }

    void revoke(final KvRequest request, final ResponseWriter response) {
        final long id = request.argument();
        if (leases.ttlMs(id) == 0) {
            reads.answer(response, KvStatus.LEASE_NOT_FOUND);
            return;
        }
        timers().cancel(id);
        end(id);
        reads.answer(response, KvStatus.OK);
    }

    void renew(final KvRequest request, final CommittedCommand command, final ResponseWriter response) {
        final int count = request.valueLength() / Long.BYTES;
        if (KvLeaseLayout.BODY + request.valueLength() > response.capacity()) {
            reads.answer(response, KvStatus.TOO_MANY_OPERATIONS);
            return;
        }
        begin(response, false, count);
        final long lostMs = lostMs();
        for (int i = 0; i < count; i++) {
            final long id = number(request, i);
            final long ttlMs = leases.ttlMs(id);
            if (ttlMs > 0) {
                timers().schedule(id, endMs(ttlMs));
                keepPulse(command);
                if (leases.lostMs(id) != lostMs) {
                    leases.put(id, ttlMs, lostMs, leases.owner(id));
                }
            }
            put(response, i, ttlMs);
        }
        end(response, count);
    }

    /**
     * Starts the pulse (the timer that expires each second) if it has stopped. If the pulse had stopped or no term is stored yet, stores
     * the current term, so that {@code expire} can detect a change of leader.
     */
    private void keepPulse(final CommittedCommand command) {
        final boolean hasStopped = timers().expiryMs(PULSE) == Timers.NOT_SCHEDULED;
        if (hasStopped) {
            timers().schedule(PULSE, timers().timeMs() + PULSE_MS);
        }
        if (command.version() >= KvRequestLayout.LEASE_TERMS_SINCE && (hasStopped || stored(TERM) == 0)) {
            store(TERM, command.term());
        }
        final boolean estimatesWork = command.version() >= KvRequestLayout.LEASE_WORK_SINCE
                && command.version() < KvRequestLayout.MEASURED_WAITS_SINCE;
        final boolean hasEstimate = store.system().seek(WORK, 0, WORK.capacity());
        if (estimatesWork && !hasEstimate) {
            store(WORK, 1);
        } else if (!estimatesWork && hasEstimate) {
            store.system().remove();
        }
    }

    /** Handles an expired timer: the pulse, or the timer of a lease. */
    public void expire(final long id, final long expiryMs) {
        final long nowMs = timers().timeMs();
        final long pulseMs = id == PULSE ? expiryMs : timers().expiryMs(PULSE);
        final long term = stored(TERM);
        final boolean isNewLeader = term != 0 && term != timers().expiryTerm();
        final boolean hasLostTime = pulseMs != Timers.NOT_SCHEDULED && (isNewLeader || nowMs - pulseMs >= LATE_MS);
        if (isNewLeader) {
            store(TERM, timers().expiryTerm());
        }
        if (hasLostTime) {
            // All time since the previous pulse counts as lost, because the old leader may have stopped at any time
            // after that pulse.
            store(LOST, lostMs() + nowMs - pulseMs + PULSE_MS);
        }
        if (id == PULSE) {
            makeUpForWork();
        } else {
            endOrContinue(id, expiryMs);
        }
        if (leases.size() > 0 && (hasLostTime || id == PULSE)) {
            timers().schedule(PULSE, nowMs + PULSE_MS);
        }
    }

    /** Renewals wait while timers delete very many leases or keys. Old command versions estimate that time. */
    private void makeUpForWork() {
        final long deletes = stored(WORK) - 1;
        if (deletes >= LATE_MS * DELETES_PER_MS) {
            store(LOST, lostMs() + deletes / DELETES_PER_MS);
        }
        if (deletes > 0) {
            store(WORK, 1);
        }
    }

    private void endOrContinue(final long id, final long expiryMs) {
        final long ttlMs = leases.ttlMs(id);
        final long missingMs = ttlMs > 0 ? missingMs(id) : 0;
        if (missingMs > 0) {
            leases.put(id, ttlMs, lostMs(), leases.owner(id));
            timers().schedule(id, expiryMs + missingMs);
        } else {
            final long keys = store.current().size();
            end(id);
            final long work = stored(WORK);
            if (work > 0) {
                store(WORK, work + 1 + keys - store.current().size());
            }
        }
    }

    /** Returns the total time for which leases were paused. */
    private long lostMs() {
        return stored(LOST);
    }

    /** Returns the number that the store's system map contains under this name, or 0 if there is none. */
    private long stored(final UnsafeBuffer name) {
        store.system().seek(name, 0, name.capacity());
        return store.system().version();
    }

    private void store(final UnsafeBuffer name, final long number) {
        store.system().put(name, 0, name.capacity(), name, 0, 0, number);
    }

    /** Returns how long leases were paused since this lease's timer was set. The lease must still be extended by this time. */
    private long missingMs(final long id) {
        return lostMs() - leases.lostMs(id);
    }

    /** Answers a query for one lease and its keys. */
    void describe(final KvRequest request, final ResponseWriter response) {
        final long id = request.argument();
        final long ttlMs = leases.ttlMs(id);
        if (ttlMs == 0) {
            reads.answer(response, KvStatus.LEASE_NOT_FOUND);
            return;
        }
        final MutableDirectBuffer buffer = response.buffer();
        int at = KvLeaseLayout.BODY + 2 * Long.BYTES;
        int count = 0;
        key.putBytes(0, request.buffer(), request.valueOffset(), request.valueLength());
        int length = leases.nextKey(id, key, request.valueLength());
        while (length > 0 && count < MOST_LISTED && Integer.BYTES + length <= response.capacity() - at) {
            buffer.putInt(at, length, ORDER);
            buffer.putBytes(at + Integer.BYTES, key, 0, length);
            at += Integer.BYTES + length;
            count++;
            length = leases.nextKey(id, key, length);
        }
        begin(response, length > 0, count);
        put(response, 0, ttlMs);
        put(response, 1, remainingMs(id));
        response.length(at);
    }

    /** Answers a query for all leases. */
    void list(final KvRequest request, final ResponseWriter response) {
        final int fitting = (response.capacity() - KvLeaseLayout.BODY) / (3 * Long.BYTES);
        int count = 0;
        long id = leases.nextId(number(request, 0));
        while (id != 0 && count < Math.min(fitting, MOST_LISTED)) {
            put(response, 3 * count, id);
            put(response, 3 * count + 1, leases.ttlMs(id));
            put(response, 3 * count + 2, remainingMs(id));
            count++;
            id = leases.nextId(id);
        }
        begin(response, id != 0, count);
        end(response, 3 * count);
    }

    private void end(final long id) {
        int length = leases.nextKey(id, key, 0);
        for (int count = 0; length > 0 && count < KEYS_AT_ONCE; count++) {
            store.remove(key, 0, length);
            length = leases.nextKey(id, key, 0);
        }
        if (length > 0) {
            leases.end(id);
            timers().schedule(id, timers().timeMs() + 1);
        } else {
            leases.remove(id);
        }
    }

    /** Returns the timers of the node. They are never null here, because every command version with leases also has timers. */
    private Timers timers() {
        return Objects.requireNonNull(timers);
    }

    /** Returns the end time of a lease that is created or renewed now. */
    private long endMs(final long ttlMs) {
        return timers().timeMs() + ttlMs + TIME_STEP_MS;
    }

    private long remainingMs(final long id) {
        final long endMs = timers().expiryMs(id) + missingMs(id);
        return Math.max(0, Math.min(leases.ttlMs(id), endMs - timers().timeMs()));
    }

    private static long number(final KvRequest request, final int index) {
        return request.buffer().getLong(request.valueOffset() + index * Long.BYTES, ORDER);
    }

    private void begin(final ResponseWriter response, final boolean hasMore, final int count) {
        KvResultLayout.putHeader(response.buffer(), KvStatus.OK, hasMore, count, store.revision());
    }

    private static void put(final ResponseWriter response, final int index, final long number) {
        response.buffer().putLong(KvLeaseLayout.BODY + index * Long.BYTES, number, ORDER);
    }

    private static void end(final ResponseWriter response, final int numbers) {
        response.length(KvLeaseLayout.BODY + numbers * Long.BYTES);
    }
}
