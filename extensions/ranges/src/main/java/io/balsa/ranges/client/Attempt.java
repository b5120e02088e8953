package io.balsa.ranges.client;

import io.balsa.ranges.KeyReader;
import io.balsa.ranges.LimitExceededException;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Transaction;
import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.protocol.Spans;
import java.lang.System.Logger.Level;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One run of a caller's function. It reads at one version, and collects what it has read and changed. Threading: any thread. */
final class Attempt extends SpanReader implements Transaction {
    /** More than the lengths and flags of an entry in a prepare. */
    private static final int ENTRY_BYTES = 8;

    /** A page of a read that takes this long has waited for the store, for example for an election. */
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int MOST_SEARCHED = 4;

    private static final Footprint UNCHANGED = Footprint.empty();

    private final Id id;
    private final @Nullable Id pin;
    private final long startNs;
    private final OpenWork work;
    private final Footprint footprint = Footprint.empty();

    /** The attempt has cleared or deleted all stored keys of these spans, so it need not read them. */
    private final Spans hidden = new Spans();

    private final Spans searched = new Spans();

    /** Completes when the function and all its work have ended, or the attempt is given up. */
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private long changedBytes;
    private int openReads;
    private boolean hasStalled;
    private boolean hasEnded;
    private boolean hasFailed;
    private boolean hasLoggedLateWrite;
    private volatile long commitVersion = Commit.NONE;

    /** The error of a call after the end. The rest of the function is then missing, so the attempt should not commit. */
    private @Nullable IllegalStateException lateUse;

    /** Why the attempt must not commit, even if the function has caught the exception. */
    private @Nullable Throwable failure;

    /** @param pin a pin at the version, or null */
    Attempt(final StoreClient client, final long version, final @Nullable Id pin) {
        super(client);
        this.pin = pin;
        id = new Id(version, client.groups.random());
        startNs = client.groups.nanoTime();
        work = new OpenWork(client);
    }

    Id id() {
        return id;
    }

    long ageNs() {
        return client.groups.nanoTime() - startNs;
    }

    /** Runs the function, and waits for all work that it has started. The function cannot use this object afterwards. */
    <T extends @Nullable Object> CompletableFuture<T> run(final Function<Transaction, CompletableFuture<T>> function) {
        final CompletableFuture<T> returned = Futures.call(() -> function.apply(this));
        // A callback on the future itself would count as work of the function.
        Futures.ignore(CompletableFuture.allOf(returned)
                .thenCompose(none -> work.await(returned.join()))
                .handle((none, error) -> error == null ? ended.complete(null) : ended.completeExceptionally(error)));
        final Alarms.Alarm alarm =
                ended.isDone() ? null : client.alarms.every(STALL_NS / 2, this::checkOpenWork, this::giveUp);
        return Futures.then(
                ended, none -> end(alarm, returned), error -> end(alarm, CompletableFuture.failedFuture(error)));
    }

    private synchronized <T extends @Nullable Object> CompletableFuture<T> end(
            final Alarms.@Nullable Alarm alarm, final CompletableFuture<T> outcome) {
        hasEnded = true;
        hasFailed = failure != null || outcome.isCompletedExceptionally();
        if (alarm != null) {
            alarm.cancel();
        }
        return failure != null
                ? CompletableFuture.failedFuture(failure)
                : outcome.isCompletedExceptionally() ? outcome : CompletableFuture.completedFuture(outcome.join());
    }

    /** A read ends by its own timeout. Other work may never end. */
    private void checkOpenWork() {
        final Hindrance late;
        synchronized (this) {
            late = openReads > 0
                    ? null
                    : lateness("A future that the function has returned or started is not complete");
        }
        if (late != null) {
            giveUp(late);
        }
    }

    /** Ends the attempt at once. It has no effect if the function and its work have already ended. */
    void giveUp(final Throwable cause) {
        synchronized (this) {
            if (hasEnded) {
                return;
            }
            fail(cause);
        }
        work.fail(cause);
        ended.completeExceptionally(cause);
    }

    synchronized @Nullable RuntimeException lateUse() {
        return lateUse;
    }

    /** Returns the whole spans of its first scans, and of its reads without conflicts. Another run may choose other keys in them. */
    synchronized List<Span> searched() {
        return searched.list();
    }

    /** Returns whether an error of {@link #run} comes from the attempt, and not from the function. */
    synchronized boolean hasFailedWith(final Throwable error) {
        return error.equals(failure);
    }

    @Override
    public long version() {
        return id.version();
    }

    @Override
    public long commitVersion() {
        if (commitVersion == Commit.NONE) {
            throw new IllegalStateException("this run of the function has committed no write;"
                    + " return the transaction from the function, and ask after the call has ended");
        }
        return commitVersion;
    }

    void onCommitted(final long version) {
        commitVersion = version;
    }

    @Override
    public void put(final byte[] key, final byte[] value) {
        write(Arguments.key(key), Arguments.value(value));
    }

    @Override
    public void delete(final byte[] key) {
        write(Arguments.key(key), null);
    }

    @Override
    public void add(final byte[] key, final long delta) {
        add(Arguments.key(key), delta);
    }

    private synchronized void add(final Key key, final long delta) {
        checkWritable();
        changedBytes -= lengthOf(key);
        footprint.add(key, delta);
        changedBytes += lengthOf(key);
        checkSize(changedBytes);
    }

    /** Searches the writes only once, because a bulk load has thousands of them. */
    private synchronized void write(final Key key, final byte @Nullable [] value) {
        checkWritable();
        final int count = footprint.writes().size();
        changedBytes -= footprint.adds().containsKey(key) ? lengthOf(key) : 0;
        final byte[] before = footprint.put(key, value);
        changedBytes += lengthOf(key, value) - (footprint.writes().size() == count ? lengthOf(key, before) : 0);
        checkSize(changedBytes);
    }

    private static int lengthOf(final Key key, final byte @Nullable [] value) {
        return ENTRY_BYTES + key.bytes().length + (value == null ? 0 : value.length);
    }

    private int lengthOf(final Key key) {
        final byte[] value = footprint.writes().get(key);
        if (value != null || footprint.writes().containsKey(key)) {
            return lengthOf(key, value);
        }
        return footprint.adds().containsKey(key) ? ENTRY_BYTES + key.bytes().length + Long.BYTES : 0;
    }

    @Override
    public synchronized void clear(final byte[] from, final byte @Nullable [] untilExclusive) {
        final Span span = Arguments.span(from, untilExclusive);
        checkWritable();
        for (final NavigableMap<Key, ?> changed : List.of(footprint.writes(), footprint.adds())) {
            span.of(changed).keySet().forEach(key -> changedBytes -= lengthOf(key));
        }
        footprint.clear(span);
        hidden.add(span);
        if (footprint.clears().size() > RangeStore.MAX_CLEARS) {
            throw fail(new LimitExceededException("the transaction clears too many separate ranges of keys: max="
                    + RangeStore.MAX_CLEARS + "; nothing was written. Divide it into several"));
        }
    }

    @Override
    public KeyReader withoutConflicts() {
        return new SpanReader(client) {
            @Override
            public long version() {
                return id.version();
            }

            @Override
            CompletableFuture<NavigableMap<Key, byte @Nullable []>> read(
                    final Span span, final boolean isBackward, final int limit) {
                return Attempt.this.read(span, isBackward, limit, false);
            }

            @Override
            <T extends @Nullable Object> CompletableFuture<T> deliver(final CompletableFuture<T> read) {
                return work.deliver(read);
            }
        };
    }

    @Override
    <T extends @Nullable Object> CompletableFuture<T> deliver(final CompletableFuture<T> read) {
        return work.deliver(read);
    }

    @Override
    CompletableFuture<NavigableMap<Key, byte @Nullable []>> read(
            final Span span, final boolean isBackward, final int limit) {
        return read(span, isBackward, limit, true);
    }

    private CompletableFuture<NavigableMap<Key, byte @Nullable []>> read(
            final Span span, final boolean isBackward, final int limit, final boolean isChecked) {
        final Footprint own;
        final List<Span> parts;
        synchronized (this) {
            checkRunning();
            if (ended.isDone() && failure != null) {
                // The call was stopped while its function runs.
                return CompletableFuture.failedFuture(failure);
            }
            checkAge();
            own = footprint.firstChangeFrom(span.from()).isBelow(span.until()) ? footprint.within(span) : UNCHANGED;
            parts = span.isPoint() && !own.writes().isEmpty() ? List.of() : hidden.outside(span);
            openReads++;
            if ((!span.isPoint() || !isChecked) && searched.size() < MOST_SEARCHED) {
                searched.add(span);
            }
        }
        // Each of the attempt's own deletes may hide a stored key.
        final long storedLimit = limit
                + (own.writes().isEmpty()
                        ? 0
                        : parts.stream()
                                .mapToLong(part -> Collections.frequency(
                                        part.of(own.writes()).values(), null))
                                .sum());
        final long[] sentNs = {client.groups.nanoTime()};
        return client.reader
                .read(
                        parts,
                        isBackward,
                        (int) Math.min(Integer.MAX_VALUE, storedLimit),
                        new VersionReader.Moment(id.version(), pin),
                        count -> sentNs[0] = beforeNextPage(sentNs[0], count))
                .whenComplete((stored, error) -> onAnswer(sentNs[0], error))
                .thenApply(found -> {
                    own.applyTo(found, span);
                    found.values().removeIf(Objects::isNull);
                    while (found.size() > limit) {
                        found.remove(isBackward ? found.firstKey() : found.lastKey());
                    }
                    found.replaceAll(
                            (key, value) -> value != null && own.writes().containsKey(key) ? value.clone() : value);
                    onRead(span, isBackward, isBackward ? found.descendingMap() : found, own, limit, isChecked);
                    return found;
                });
    }

    /**
     * Returns since when the read waits for its next entry. Empty pages count as a wait for the store: the range passes deleted keys, which a
     * sweep soon removes.
     */
    private synchronized long beforeNextPage(final long sentNs, final int entryCount) {
        hasStalled |= client.groups.nanoTime() - sentNs >= STALL_NS;
        checkRunning();
        checkAge();
        return entryCount == 0 ? sentNs : client.groups.nanoTime();
    }

    private synchronized void onAnswer(final long sentNs, final @Nullable Throwable error) {
        openReads--;
        hasStalled |= client.groups.nanoTime() - sentNs >= STALL_NS;
        if (error != null && !hasEnded) {
            fail(Futures.causeOf(error));
        }
    }

    /** @param found in the direction of the read */
    private synchronized void onRead(
            final Span span,
            final boolean isBackward,
            final NavigableMap<Key, ?> found,
            final Footprint own,
            final int limit,
            final boolean isChecked) {
        // A thread that the attempt does not know has started this read. Its value must not reach the caller.
        checkRunning();
        if (span.isPoint() && !own.writes().isEmpty()) {
            return;
        }
        if (isChecked) {
            own.clears()
                    .outside(found.size() < limit ? span : span.through(found.lastKey(), isBackward))
                    .forEach(footprint.reads()::add);
        }
        if (!own.writes().isEmpty()) {
            hidden.add(found.isEmpty() ? span : span.after(Span.of(found.firstKey()), !isBackward));
        }
    }

    /** Returns what the attempt has read and changed, after its end. */
    Footprint footprint() {
        return footprint;
    }

    /** Returns the length of the footprint, or 0 if the attempt has only read. Checks the limits of a commit. */
    synchronized long bytesToCommit() {
        if (!footprint.hasChanges()) {
            return 0;
        }
        checkAge();
        final Out spans = new Out().list(footprint.reads().list(), Out::span);
        footprint.clears().list().forEach(spans::span);
        checkSize(changedBytes + spans.length());
        return changedBytes + spans.length();
    }

    /** The exception may end in a future that no code looks at. A run that has failed commits nothing, so its late writes do no harm. */
    private void checkWritable() {
        if (hasEnded && !hasFailed && !hasLoggedLateWrite) {
            hasLoggedLateWrite = true;
            Call.LOG.log(
                    Level.WARNING,
                    "a write has come after the end of its function, so the transaction may have committed without it: id="
                            + id + "; return or join each future that writes",
                    new IllegalStateException("the late write"));
        }
        checkRunning();
    }

    private void checkRunning() {
        if (hasEnded) {
            lateUse = new IllegalStateException("the transaction is used after its function has ended; do not keep it,"
                    + " and return the future of each step that runs on another thread");
            throw lateUse;
        }
    }

    private void checkAge() {
        final Hindrance late = lateness("Do less in it, or read from a snapshot");
        if (late != null) {
            throw fail(late);
        }
    }

    private @Nullable Hindrance lateness(final String advice) {
        final long ageMs = TimeUnit.NANOSECONDS.toMillis(ageNs());
        return ageMs <= RangeStore.MAX_TRANSACTION_MS
                ? null
                : new Hindrance(
                        hasStalled ? Hindrance.Kind.STALLED : Hindrance.Kind.SLOW,
                        "the transaction takes too long: elapsedMs=" + ageMs + ", max=" + RangeStore.MAX_TRANSACTION_MS
                                + "; nothing was written. " + advice);
    }

    private void checkSize(final long bytes) {
        if (bytes > RangeStore.MAX_TRANSACTION_BYTES) {
            throw fail(new LimitExceededException("the transaction is too large: bytes=" + bytes + ", max="
                    + RangeStore.MAX_TRANSACTION_BYTES + "; nothing was written. Divide it into several"));
        }
    }

    private <E extends Throwable> E fail(final E cause) {
        failure = failure == null ? cause : failure;
        return cause;
    }
}
