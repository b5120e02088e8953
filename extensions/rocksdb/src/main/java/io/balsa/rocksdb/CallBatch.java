package io.balsa.rocksdb;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.Timers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Snapshot;

/**
 * Makes each call of the service atomic. The database can undo writes. Timers and events cannot be undone, so they wait for the end of the call.
 *
 * <p>Threading: each call of the node holds the monitor of this object, and the state refuses a thread that does not hold it. Two threads in one
 * native batch would crash the JVM.
 */
final class CallBatch implements Batch {
    private static final int MOST_KEPT_EFFECTS = 16;

    private final ArrayList<Runnable> effects = new ArrayList<>();
    /** The view of the late answer that this thread writes. Such a thread must not touch the batch, which commands change meanwhile. */
    @SuppressWarnings("ThreadLocalUsage") // An answer may read several state machines.
    private final ThreadLocal<@Nullable View> lateView = new ThreadLocal<>();

    private @Nullable Database database;
    private @Nullable Timers timers;
    private @Nullable Events events;
    /** The running command. */
    private @Nullable CommittedCommand command;

    private volatile boolean isChanging;
    private int openCursors;

    synchronized void use(final Database opened) {
        database = opened;
    }

    /** Any thread may call this; see {@link Database#writeIfIdle}. It does not wait for a command, which may hang. */
    void writeIfIdle() {
        if (!isChanging) {
            synchronized (this) {
                if (database != null) {
                    database.writeIfIdle();
                }
            }
        }
    }

    synchronized void abandon() {
        database().abandon();
    }

    void use(final Timers newTimers) {
        timers = newTimers;
    }

    void use(final Events newEvents) {
        events = newEvents;
    }

    boolean isOpen() {
        return database != null;
    }

    Database database() {
        if (database == null) {
            throw new IllegalStateException("the database is not open; pass the state machine to RaftNode.launch");
        }
        return database;
    }

    void closeDatabase(final boolean flushes) {
        final Database closing = database;
        if (closing != null) {
            // Wait without the monitor, which a late answer may need.
            closing.parallelReads().close();
            synchronized (this) {
                database = null;
                closing.close(flushes);
            }
        }
    }

    void later(final ResponseWriter response, final BiConsumer<StateReader, ResponseWriter> answer) {
        final Database open = borrowed();
        if (!open.tryWriteHeld()) {
            // A snapshot of RocksDB would lack these changes. They exist in the middle of a batch, or while RocksDB
            // takes no writes.
            answer.accept(this, response);
            return;
        }
        final long timeMs = timeMs();
        open.parallelReads().answer(response, (snapshot, late) -> {
            final View view = new View(open, snapshot, timeMs);
            lateView.set(view);
            try {
                answer.accept(view, late);
            } finally {
                lateView.remove();
                open.checkIntact();
            }
        });
    }

    void begin(final @Nullable CommittedCommand running) {
        command = running;
        isChanging = true;
    }

    /** Keeps the changes of a call that has returned normally. */
    void commit() {
        database().checkIntact();
        for (int i = 0; i < effects.size(); i++) {
            effects.get(i).run();
        }
        database().keepChanges();
    }

    /** Ends each call, and discards the changes that were not committed. Throws if the service has hidden a disk error. */
    void end() {
        isChanging = false;
        final boolean hasGrown = effects.size() > MOST_KEPT_EFFECTS;
        effects.clear();
        if (hasGrown) {
            effects.trimToSize();
        }
        database().undoChanges();
    }

    @Override
    public byte @Nullable [] get(final byte[] key) {
        final View view = lateView.get();
        return view != null ? view.get(key) : borrowed().get(key);
    }

    @Override
    public List<byte @Nullable []> getAll(final List<byte[]> keys, final long maxBytes) {
        final View view = lateView.get();
        return view != null ? view.getAll(keys, maxBytes) : borrowed().getAll(keys, maxBytes);
    }

    @Override
    public List<Map.Entry<byte[], byte[]>> scan(
            final byte[] from, final byte @Nullable [] untilExclusive, final int limit) {
        final View view = lateView.get();
        return view != null
                ? view.scan(from, untilExclusive, limit)
                : borrowed().scan(null, from, untilExclusive, limit);
    }

    @Override
    public <T extends @Nullable Object> T withCursor(
            final byte[] from, final byte @Nullable [] untilExclusive, final Function<Cursor, T> reader) {
        final View view = lateView.get();
        if (view != null) {
            return view.withCursor(from, untilExclusive, reader);
        }
        final Database open = borrowed();
        openCursors++;
        try {
            return open.withCursor(null, from, untilExclusive, reader);
        } finally {
            openCursors--;
        }
    }

    @Override
    public long timeMs() {
        final View view = lateView.get();
        if (view != null) {
            return view.timeMs();
        }
        checkInCall();
        return timers == null ? 0 : timers.timeMs();
    }

    @Override
    public NavigableMap<Long, Long> timers() {
        if (lateView.get() != null) {
            return Batch.super.timers();
        }
        checkInCall();
        final NavigableMap<Long, Long> expiries = new TreeMap<>();
        if (timers != null) {
            for (final long timerId : timers.ids()) {
                expiries.put(timerId, timers.expiryMs(timerId));
            }
        }
        for (final Runnable effect : effects) {
            if (effect instanceof TimerChange change) {
                change.showIn(expiries);
            }
        }
        return expiries;
    }

    @Override
    public void put(final byte[] key, final byte[] value) {
        checkChanging();
        database().put(key, value);
    }

    @Override
    public void delete(final byte[] key) {
        checkChanging();
        database().delete(key);
    }

    @Override
    public void schedule(final long timerId, final long timeMs) {
        final Timers target = declared(timers, "TimedStateMachine");
        // An effect must not fail, because the effects before it cannot be undone.
        if (timeMs == Timers.NOT_SCHEDULED) {
            throw new IllegalArgumentException("the expiry time of a timer is invalid: timerId=" + timerId + ", timeMs="
                    + timeMs + "; cancel a timer that must never expire");
        }
        effects.add(new TimerChange(target, timerId, timeMs));
    }

    @Override
    public void cancel(final long timerId) {
        effects.add(new TimerChange(declared(timers, "TimedStateMachine"), timerId, Timers.NOT_SCHEDULED));
    }

    @Override
    public void send(final long sessionId, final byte[] event) {
        final Events target = declared(events, "SessionStateMachine");
        if (event.length > Events.MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "the event is too long: length=" + event.length + ", max=" + Events.MAX_LENGTH);
        }
        final byte[] copy = event.clone();
        effects.add(() -> target.send(sessionId, copy));
    }

    @Override
    public void split(
            final int groupId,
            final byte[] from,
            final byte @Nullable [] untilExclusive,
            final List<Map.Entry<byte[], byte[]>> extraKeys,
            final long... timerIds) {
        checkChanging();
        final CommittedCommand running = command;
        final Split earlier = !effects.isEmpty() && effects.get(0) instanceof Split first ? first : null;
        if (running == null || (earlier != null && earlier.range.groupId() != groupId)) {
            throw new IllegalStateException("only a command may split its group, and only once: groupId=" + groupId);
        }
        if (untilExclusive != null && Arrays.compareUnsigned(from, untilExclusive) >= 0) {
            throw new IllegalArgumentException("the range of a split must end after its start: groupId=" + groupId);
        }
        final Split split = earlier != null ? earlier : new Split(running, groupId);
        split.add(
                new GroupCopies.Span(from.clone(), untilExclusive == null ? null : untilExclusive.clone()),
                extraKeys,
                timerIds);
        if (earlier == null) {
            // The node may refuse the split, so it must be the first effect.
            effects.add(0, split);
        }
    }

    private <T> T declared(final @Nullable T service, final String type) {
        checkChanging();
        if (service == null) {
            throw new IllegalStateException(
                    "the state machine is not a " + type + "; add `implements " + type + "` to its class");
        }
        return service;
    }

    private Database borrowed() {
        checkInCall();
        return database();
    }

    private void checkInCall() {
        if (!Thread.holdsLock(this)) {
            throw new IllegalStateException("the state is used outside its callback: thread="
                    + Thread.currentThread().getName()
                    + "; do not keep it, or pass it to another thread. To read it from elsewhere, call RaftNode.query");
        }
    }

    private void checkChanging() {
        checkInCall();
        if (!isChanging) {
            throw new IllegalStateException(
                    "only a command, a timer or a session callback may change the state; do not keep the batch");
        }
        if (openCursors > 0) {
            throw new IllegalStateException(
                    "the state is changed while a cursor is open; collect the changes, and make them after withCursor");
        }
    }

    /** @param timeMs {@link Timers#NOT_SCHEDULED} cancels the timer */
    private record TimerChange(Timers target, long timerId, long timeMs) implements Runnable {
        @Override
        public void run() {
            if (timeMs == Timers.NOT_SCHEDULED) {
                target.cancel(timerId);
            } else {
                target.schedule(timerId, timeMs);
            }
        }

        void showIn(final Map<Long, Long> expiries) {
            if (timeMs == Timers.NOT_SCHEDULED) {
                expiries.remove(timerId);
            } else {
                expiries.put(timerId, Math.max(timeMs, target.timeMs() + 1));
            }
        }
    }

    private final class Split implements Runnable {
        private final CommittedCommand running;
        private final GroupCopies.Range range;
        private long[] timerIds = {};

        Split(final CommittedCommand running, final int groupId) {
            this.running = running;
            range = new GroupCopies.Range(groupId, new ArrayList<>(), new ArrayList<>());
        }

        void add(final GroupCopies.Span span, final List<Map.Entry<byte[], byte[]>> extraKeys, final long[] movedIds) {
            if (!range.spans().isEmpty()) {
                final byte[] lastEnd =
                        range.spans().get(range.spans().size() - 1).untilExclusive();
                if (lastEnd == null || Arrays.compareUnsigned(span.from(), lastEnd) < 0) {
                    throw new IllegalStateException(
                            "each further range of a split must follow the one before it: groupId=" + range.groupId());
                }
            }
            range.spans().add(span);
            extraKeys.forEach(extra -> range.extraKeys()
                    .add(Map.entry(extra.getKey().clone(), extra.getValue().clone())));
            timerIds = LongStream.concat(LongStream.of(timerIds), LongStream.of(movedIds))
                    .toArray();
        }

        @Override
        public void run() {
            database().split(running, range, timerIds);
        }
    }

    private final class View implements StateReader {
        private final Database source;
        private final Snapshot snapshot;
        private final long timeMs;

        View(final Database source, final Snapshot snapshot, final long timeMs) {
            this.source = source;
            this.snapshot = snapshot;
            this.timeMs = timeMs;
        }

        /** A read from a released snapshot can crash the JVM. */
        private Snapshot heldSnapshot() {
            if (!equals(lateView.get())) {
                throw new IllegalStateException(
                        "the state of a query is used outside its answer; do not keep it, or pass it to another thread");
            }
            return snapshot;
        }

        @Override
        public long timeMs() {
            return timeMs;
        }

        @Override
        public byte @Nullable [] get(final byte[] key) {
            return source.get(heldSnapshot(), key);
        }

        @Override
        public List<Map.Entry<byte[], byte[]>> scan(
                final byte[] from, final byte @Nullable [] untilExclusive, final int limit) {
            return source.scan(heldSnapshot(), from, untilExclusive, limit);
        }

        @Override
        public <T extends @Nullable Object> T withCursor(
                final byte[] from, final byte @Nullable [] untilExclusive, final Function<Cursor, T> reader) {
            return source.withCursor(heldSnapshot(), from, untilExclusive, reader);
        }
    }
}
