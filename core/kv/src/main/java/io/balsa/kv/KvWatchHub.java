package io.balsa.kv;

import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.monitoring.Logs;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Delivers the changes of the store to many watchers.
 *
 * <pre>
 *   new changes, read once -----------> the watchers that are up to date
 *   recent changes, in one pass ------> watchers that have just started, or were busy for a moment
 *   older changes, in one pass -------> watchers that are far behind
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

    /** A watcher that lags by fewer revisions does not wait for the pass over older changes. */
    static final long RECENT_REVISIONS = 256;
    /** New watches that are far behind start together, when none has arrived for this time. Each later group needs another pass. */
    private static final long QUIET_NS = 50_000_000;
    /** The longest wait for further watches. */
    private static final long GATHER_NS = 10 * QUIET_NS;
    /** After delivering older changes for this time, the hub looks for new ones. */
    private static final long SLICE_NS = 2_000_000;

    private final KvWatchFeed feed;
    private final long maxPauseNs;
    private final Thread thread;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final KvWatchIndex current = new KvWatchIndex();
    private final KvCatchUp recent;
    private final KvCatchUp older;
    /** New watches that are far behind, and wait for further ones. */
    private final Set<KvWatch> gathered = new LinkedHashSet<>();
    /** Watches whose user lacks the right now. They keep their positions, because the user may get it. */
    private final Set<KvWatch> forbidden = new LinkedHashSet<>();

    private long firstGatheredNs;
    private long lastGatheredNs;
    private boolean wasDenied;
    private long rightsReadNs = System.nanoTime() - RETRY_NS;
    /** The newest revision of the store at the last read. */
    private long storeRevision;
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
        feed = new KvWatchFeed(queries);
        recent = new KvCatchUp(feed, this::onMoved);
        older = new KvCatchUp(feed, this::onMoved);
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
        submit(() -> placeBehind(watch));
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
        submit(() -> {
            if (watch.isPaused) {
                watch.isPaused = false;
                placeBehind(watch);
            }
        });
    }

    void remove(final KvWatch watch) {
        submit(() -> placeBehind(watch));
    }

    private void submit(final Runnable task) {
        tasks.add(task);
        LockSupport.unpark(thread);
    }

    private void run() {
        long pauseNs = FIRST_PAUSE_NS;
        while (!isClosed) {
            try {
                final boolean hasWorked = doWork();
                pauseNs = hasWorked ? FIRST_PAUSE_NS : Math.min(2 * pauseNs, maxPauseNs);
                if (!hasWorked && tasks.isEmpty()) {
                    LockSupport.parkNanos(gathered.isEmpty() ? pauseNs : Math.min(pauseNs, QUIET_NS));
                }
            } catch (final Exception | OutOfMemoryError e) {
                // A revision with many changes may not fit into the free heap now. The thread must not end, because all
                // watches would then stop silently.
                LOG.log(System.Logger.Level.DEBUG, "changes cannot be read now; trying again", e);
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }

    private boolean doWork() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
        // A watcher may have set the interrupt flag, which would fail all further queries.
        Thread.interrupted();
        checkRights();
        startGathered();
        hasWatches = !current.isEmpty()
                || !recent.watches().isEmpty()
                || !older.watches().isEmpty();
        try {
            final long startNs = System.nanoTime();
            final boolean hasFollowed = follow();
            // With a distant node, short slices would leave nearly all the time to the queries for new changes.
            final long sliceNs = Math.max(SLICE_NS, System.nanoTime() - startNs);
            return hasFollowed | recent.doWork(sliceNs) | older.doWork(sliceNs);
        } catch (final KvException e) {
            wasDenied |= e.status() == KvStatus.PERMISSION_DENIED;
            throw e;
        }
    }

    /** Reads the user's rights if they hold up a watch, and sorts all watches by them. */
    private void checkRights() {
        if (!wasDenied && (forbidden.isEmpty() || System.nanoTime() - rightsReadNs < RETRY_NS)) {
            return;
        }
        feed.readRights();
        wasDenied = false;
        rightsReadNs = System.nanoTime();
        Stream.of(currentWatches(), recent.watches(), older.watches(), forbidden)
                .flatMap(Collection::stream)
                .filter(watch -> feed.mayRead(watch.range()) == forbidden.contains(watch))
                .toList()
                .forEach(this::placeBehind);
    }

    private void startGathered() {
        final long nowNs = System.nanoTime();
        if (!gathered.isEmpty() && (nowNs - lastGatheredNs >= QUIET_NS || nowNs - firstGatheredNs >= GATHER_NS)) {
            for (final KvWatch watch : List.copyOf(gathered)) {
                gathered.remove(watch);
                if (feed.mayRead(watch.range())) {
                    older.add(watch);
                } else {
                    forbidden.add(watch);
                }
            }
        }
    }

    /** Reads new changes for all watchers that are up to date. Returns whether the hub has made progress. */
    private boolean follow() {
        if (current.isEmpty()) {
            return false;
        }
        final KvWatchFeed.Batch batch;
        try {
            batch = feed.read(current, nextRevision, true);
        } catch (final KvException e) {
            if (e.status() != KvStatus.COMPACTED) {
                throw e;
            }
            // A watch may have started at a later revision.
            currentWatches().forEach(this::placeBehind);
            return true;
        }
        storeRevision = batch.revision();
        batch.changes().forEach((group, changes) -> {
            for (final KvWatch watch : List.copyOf(group.watches)) {
                watch.offer(changes, batch);
                if (watch.isPaused) {
                    placeBehind(watch);
                }
            }
        });
        final boolean hasMoved = batch.nextRevision() > nextRevision;
        nextRevision = batch.nextRevision();
        return hasMoved;
    }

    private List<KvWatch> currentWatches() {
        return current.groups().stream()
                .flatMap(group -> group.watches.stream())
                .toList();
    }

    private void onMoved(final KvWatch watch) {
        storeRevision = Math.max(storeRevision, Math.max(recent.storeRevision(), older.storeRevision()));
        if (current.isEmpty()) {
            nextRevision = storeRevision + 1;
        }
        if (watch.isPaused || watch.isClosed() || watch.nextRevision() < nextRevision) {
            placeBehind(watch);
        } else {
            recent.remove(watch);
            older.remove(watch);
            watch.group = current.add(watch);
        }
    }

    /** Moves a watch to the place where it waits for changes. A paused or closed watch has none. */
    private void placeBehind(final KvWatch watch) {
        leaveCurrent(watch);
        gathered.remove(watch);
        forbidden.remove(watch);
        final KvCatchUp pass;
        if (watch.isPaused || watch.isClosed()) {
            pass = null;
        } else if (!feed.mayRead(watch.range())) {
            pass = null;
            forbidden.add(watch);
        } else if (watch.nextRevision() > storeRevision - RECENT_REVISIONS) {
            pass = recent;
        } else if (watch.hasStarted) {
            pass = older;
        } else {
            pass = null;
            lastGatheredNs = System.nanoTime();
            firstGatheredNs = gathered.isEmpty() ? lastGatheredNs : firstGatheredNs;
            gathered.add(watch);
        }
        recent.setMember(watch, recent.equals(pass));
        older.setMember(watch, older.equals(pass));
    }

    private void leaveCurrent(final KvWatch watch) {
        final KvWatchGroup group = watch.group;
        if (group != null) {
            watch.nextRevision(Math.max(watch.nextRevision(), nextRevision));
            watch.group = null;
            current.remove(watch, group);
        }
    }
}
