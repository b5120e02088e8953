package io.balsa.kv;

import io.balsa.kv.protocol.KvChanges;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.monitoring.Logs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/**
 * Delivers the changes of the store to many watchers.
 *
 * <pre>
 *   new changes, read once ---> KvWatchIndex ---> all watchers that are up to date
 *   older changes, read for each position ---> watchers that are behind, until they are up to date
 * </pre>
 *
 * <p>For each watcher, the hub stores only a position in the history. Changes are never queued for a watcher, so a slow watcher uses no
 * memory and does not delay the others.
 *
 * <p>If a query fails, for example because the cluster has no leader, the hub tries again. A watcher never misses a change silently. If the
 * store has discarded the change, the watcher gets {@link KvWatcher#onCompacted}.
 *
 * <p>Threading: any thread may call the methods. A thread of the hub reads the changes and calls the watchers.
 */
public final class KvWatchHub implements AutoCloseable {
    private static final System.Logger LOG = Logs.named("io.balsa.kv");
    private static final long RETRY_NS = 50_000_000;
    private static final long FIRST_PAUSE_NS = 1_000_000;

    private final KvChangeReader reader;
    private final long maxPauseNs;
    private final Thread thread;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final KvWatchIndex current = new KvWatchIndex();
    private final Set<KvWatch> behind = new LinkedHashSet<>();
    /** Whether watchers that are up to date get their changes from one shared query. */
    private boolean isShared = true;
    /** The next revision to deliver to the watchers that are up to date. */
    private volatile long nextRevision;

    /**
     * Whether there are watches. If false, {@code wake} does nothing. The hub sets this field before it reads changes, so it cannot miss
     * the wake-up for a change that comes after the read.
     */
    private volatile boolean hasWatches;

    private volatile boolean isClosed;

    /**
     * Starts the thread of the hub.
     *
     * @param queries executes a query and waits for the response; a local query is enough
     * @param maxPauseMs maximum time between two checks for new changes. This time can be long if the caller reports new changes with
     *     {@link #wake}
     */
    public KvWatchHub(final UnaryOperator<byte[]> queries, final long maxPauseMs) {
        reader = new KvChangeReader(queries);
        maxPauseNs = maxPauseMs * 1_000_000;
        thread = new Thread(this::run, "balsa-watches");
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Starts a watch.
     *
     * @param fromRevision first revision whose changes the watcher wants; it may be in the future
     * @param withPrevious whether each change must also contain the previous record of its key
     * @throws IllegalArgumentException if the range is a single key of length 0, or if a bound exceeds the maximum key length
     */
    public KvWatch watch(
            final KvRange range, final long fromRevision, final boolean withPrevious, final KvWatcher watcher) {
        return add(new KvWatch(this, range, fromRevision, withPrevious, watcher));
    }

    /**
     * Starts a watch like {@link #watch}. The caller must be sure that {@code fromRevision} is not compacted yet. A compaction directly
     * after this call does not end the watch, see {@link KvStateMachine#allowWatchLag}.
     */
    public KvWatch watchUncompacted(
            final KvRange range, final long fromRevision, final boolean withPrevious, final KvWatcher watcher) {
        final KvWatch watch = new KvWatch(this, range, fromRevision, withPrevious, watcher);
        watch.hasStarted = true;
        return add(watch);
    }

    private KvWatch add(final KvWatch watch) {
        check(watch.range());
        submit(() -> behind.add(watch));
        return watch;
    }

    /** Rejects an invalid range at once. Otherwise, the store would reject each query of the watch, and the watcher would wait forever. */
    private static void check(final KvRange range) {
        final int length = Math.max(range.from().length, range.to().length);
        if (length > KvRequestLayout.MAX_KEY_LENGTH || (range.isOneKey() && length == 0)) {
            throw new IllegalArgumentException("key length out of range: length=" + length + "; use 1 to "
                    + KvRequestLayout.MAX_KEY_LENGTH + " bytes");
        }
    }

    /** Makes the hub look for new changes now. Never blocks. */
    public void wake() {
        if (hasWatches) {
            LockSupport.unpark(thread);
        }
    }

    /** Ends all watches. */
    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }

    /** Returns the last revision that was delivered to the watchers that are up to date. */
    long revision() {
        return nextRevision - 1;
    }

    void resume(final KvWatch watch) {
        submit(() -> watch.isPaused = false);
    }

    void remove(final KvWatch watch) {
        submit(() -> {
            behind.remove(watch);
            leave(watch);
        });
    }

    private void submit(final Runnable task) {
        tasks.add(task);
        LockSupport.unpark(thread);
    }

    private void run() {
        long pauseNs = FIRST_PAUSE_NS;
        while (!isClosed) {
            for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                task.run();
            }
            // A watcher may have set the interrupt flag, which would fail all further queries.
            Thread.interrupted();
            hasWatches = !current.isEmpty() || !behind.isEmpty();
            try {
                final boolean hasWorked = follow() | catchUp();
                pauseNs = hasWorked ? FIRST_PAUSE_NS : Math.min(2 * pauseNs, maxPauseNs);
                if (!hasWorked && tasks.isEmpty()) {
                    LockSupport.parkNanos(pauseNs);
                }
            } catch (final Exception | OutOfMemoryError e) {
                // A revision with many changes may not fit into the free heap now. The thread must not end, because all
                // watches would then stop silently.
                LOG.log(System.Logger.Level.DEBUG, "changes cannot be read now; trying again", e);
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }

    /** Reads new changes with one shared query, for all watchers that are up to date. Returns whether the hub has made progress. */
    private boolean follow() {
        if (current.isEmpty()) {
            return false;
        }
        final KvChanges part;
        try {
            part = reader.read(current.hull(), nextRevision, current.isPreviousWanted(), true);
        } catch (final KvException e) {
            // The shared query also covers the keys between the watched ranges. If the user lacks the rights for those
            // keys, stop using the shared query.
            isShared &= e.status() != KvStatus.PERMISSION_DENIED;
            if (isShared && e.status() != KvStatus.COMPACTED) {
                throw e;
            }
            // Query each watched range separately, to find out which watchers the error affects.
            new ArrayList<>(current.groups())
                    .forEach(group -> List.copyOf(group.watches).forEach(this::fallBehind));
            return true;
        }
        final Map<KvWatchGroup, List<KvChange>> changed = new LinkedHashMap<>();
        for (final KvChange change : part.changes()) {
            for (final KvWatchGroup group : current.find(change.record().key())) {
                changed.computeIfAbsent(group, added -> new ArrayList<>()).add(change);
            }
        }
        changed.forEach((group, changes) -> {
            for (final KvWatch watch : List.copyOf(group.watches)) {
                if (!offer(watch, changes, part.nextRevision())) {
                    fallBehind(watch);
                    watch.isPaused = true;
                }
            }
        });
        final boolean hasMoved = part.nextRevision() > nextRevision;
        nextRevision = part.nextRevision();
        return hasMoved;
    }

    /**
     * Reads older changes for the watchers that are behind. Watchers at the same position share one query. Returns whether any watcher has
     * made progress.
     */
    private boolean catchUp() {
        final Map<List<Object>, List<KvWatch>> positions = new LinkedHashMap<>();
        for (final KvWatch watch : behind) {
            if (!watch.isPaused && !watch.isClosed()) {
                final List<Object> position = List.of(
                        KvWatchIndex.name(watch.range()), watch.nextRevision(), watch.withPrevious(), watch.hasStarted);
                positions.computeIfAbsent(position, added -> new ArrayList<>()).add(watch);
            }
        }
        boolean hasWorked = false;
        for (final List<KvWatch> watches : positions.values()) {
            watches.forEach(watch -> watch.isPaused = !watch.ask(KvWatcher::isReady));
            watches.removeIf(watch -> watch.isPaused);
            try {
                hasWorked |= !watches.isEmpty() && catchUp(watches);
            } catch (final KvException e) {
                // The store has rejected the query for these watchers. Continue with the other watchers, and repeat
                // this query later, because the user may have the required rights by then.
                LOG.log(System.Logger.Level.DEBUG, "the store rejected the query of a watch; trying again", e);
            }
        }
        return hasWorked;
    }

    private boolean catchUp(final List<KvWatch> watches) {
        final KvWatch first = watches.get(0);
        final KvChanges part;
        try {
            part = reader.read(first.range(), first.nextRevision(), first.withPrevious(), first.hasStarted);
        } catch (final KvException e) {
            if (e.status() != KvStatus.COMPACTED) {
                throw e;
            }
            for (final KvWatch watch : watches) {
                behind.remove(watch);
                watch.end();
                watch.ask(watcher -> {
                    watcher.onCompacted(e.revision());
                    return true;
                });
            }
            return true;
        }
        boolean hasMoved = false;
        for (final KvWatch watch : watches) {
            hasMoved |= advance(watch, part);
        }
        return hasMoved;
    }

    private boolean advance(final KvWatch watch, final KvChanges part) {
        watch.hasStarted = true;
        if (!part.changes().isEmpty() && !offer(watch, part.changes(), part.nextRevision())) {
            watch.isPaused = true;
            return false;
        }
        final boolean hasMoved =
                part.nextRevision() > watch.nextRevision() || !part.changes().isEmpty();
        watch.nextRevision(Math.max(watch.nextRevision(), part.nextRevision()));
        if (current.isEmpty()) {
            nextRevision = part.revision() + 1;
        }
        if (isShared && part.isComplete() && watch.nextRevision() >= nextRevision) {
            behind.remove(watch);
            watch.group = current.add(watch);
            return true;
        }
        return hasMoved;
    }

    /** Delivers changes that the watcher has not received yet. Returns false if the watcher refuses them. */
    private static boolean offer(final KvWatch watch, final List<KvChange> changes, final long next) {
        final long first = watch.nextRevision();
        final List<KvChange> missing =
                changes.stream().filter(change -> change.revision() >= first).toList();
        if (!missing.isEmpty() && !watch.isClosed() && !watch.ask(watcher -> watcher.onChanges(missing, next - 1))) {
            return false;
        }
        watch.nextRevision(Math.max(first, next));
        return true;
    }

    private void fallBehind(final KvWatch watch) {
        leave(watch);
        behind.add(watch);
    }

    private void leave(final KvWatch watch) {
        final KvWatchGroup group = watch.group;
        if (group != null) {
            watch.nextRevision(Math.max(watch.nextRevision(), nextRevision));
            watch.group = null;
            current.remove(watch, group);
        }
    }
}
