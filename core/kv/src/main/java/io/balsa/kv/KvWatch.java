package io.balsa.kv;

import io.balsa.monitoring.Callbacks;
import io.balsa.monitoring.Logs;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A watch of a range. {@link KvWatcher} receives its changes.
 *
 * <p>Threading: any thread.
 */
public final class KvWatch implements AutoCloseable {
    private static final System.Logger LOG = Logs.named("io.balsa.kv");

    private final KvWatchHub hub;
    private final KvRange range;
    private final boolean withPrevious;
    private final KvWatcher watcher;
    private volatile boolean isClosed;
    /** First revision that the watcher has not received yet. */
    private volatile long nextRevision;
    /**
     * The group of watches with the same range. The field is non-null only while this watch is up to date and gets new changes from the
     * hub's shared query. Owned by the hub.
     */
    volatile @Nullable KvWatchGroup group;

    /** Whether the watcher has refused changes and has not called {@code resume} yet. Owned by the hub. */
    boolean isPaused;

    /**
     * Whether the first revision of the watch was still available when the watch started. If true, the watch may also receive changes that
     * the store compacts after that start. Owned by the hub.
     */
    boolean hasStarted;

    /** Whether the watcher has run out of memory since the watch last advanced. */
    private boolean lackedMemory;

    KvWatch(
            final KvWatchHub hub,
            final KvRange range,
            final long nextRevision,
            final boolean withPrevious,
            final KvWatcher watcher) {
        this.hub = hub;
        this.range = range;
        this.nextRevision = nextRevision;
        this.withPrevious = withPrevious;
        this.watcher = watcher;
    }

    /**
     * Returns a revision up to which the watcher has received all changes. This revision advances even while nothing changes in the watched
     * range.
     */
    public long revision() {
        // Read hub.revision() first, and this.group second. A watch that falls behind leaves its group before the hub's
        // revision advances. So the result never includes changes that the watch has missed.
        final long common = hub.revision();
        return group == null ? nextRevision - 1 : Math.max(nextRevision - 1, common);
    }

    /** Resumes a watch that is paused because the watcher has refused changes. */
    public void resume() {
        hub.resume(this);
    }

    /** Ends the watch. If the watcher is being called at this moment, that call runs to its end. */
    @Override
    public void close() {
        isClosed = true;
        hub.remove(this);
    }

    KvRange range() {
        return range;
    }

    boolean withPrevious() {
        return withPrevious;
    }

    /** Returns whether the watcher would accept changes now. If not, the watch is paused. */
    boolean askIfReady() {
        isPaused = isClosed || !ask(KvWatcher::isReady);
        return !isPaused;
    }

    /**
     * Delivers the changes that the watcher has not received yet, and advances the watch. Pauses the watch if the watcher refuses them.
     *
     * @param changes all changes of the range in a batch that starts at the position of this watch, or earlier
     */
    void offer(final List<KvChange> changes, final KvWatchFeed.Batch batch) {
        int first = 0;
        while (first < changes.size() && changes.get(first).revision() < nextRevision) {
            first++;
        }
        if (first < changes.size() && !isClosed) {
            final List<KvChange> missing = Collections.unmodifiableList(changes.subList(first, changes.size()));
            if (!batch.lost().isEmpty()) {
                missing.stream()
                        .map(batch.lost()::get)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .ifPresent(this::endAsCompacted);
            }
            if (isClosed || !ask(receiver -> receiver.onChanges(missing, batch.nextRevision() - 1))) {
                isPaused = true;
                nextRevision(missing.getFirst().revision());
                return;
            }
        }
        nextRevision(Math.max(nextRevision, batch.nextRevision()));
    }

    void endAsCompacted(final long oldestRevision) {
        if (!isClosed) {
            close();
            ask(receiver -> {
                receiver.onCompacted(oldestRevision);
                return true;
            });
        }
    }

    /** Calls the watcher and returns its answer. If the watcher throws, only this watch ends, and the answer is false. */
    private boolean ask(final Predicate<KvWatcher> call) {
        try {
            return call.test(watcher);
        } catch (final Throwable e) {
            if (e instanceof OutOfMemoryError && !lackedMemory && !isClosed) {
                // Other threads may have filled the heap, so the hub tries once more.
                lackedMemory = true;
                throw e;
            }
            fail(e);
            return false;
        }
    }

    private void fail(final Throwable thrown) {
        close();
        Callbacks.report(LOG, "a watcher", "revision=" + revision() + "; its watch has ended", thrown);
        try {
            watcher.onFailed(thrown);
        } catch (final Throwable e) {
            Callbacks.report(LOG, "a watcher", "method=onFailed", e);
        }
    }

    KvWatchHub hub() {
        return hub;
    }

    boolean isClosed() {
        return isClosed;
    }

    long nextRevision() {
        return nextRevision;
    }

    void nextRevision(final long revision) {
        lackedMemory &= revision == nextRevision;
        nextRevision = revision;
    }
}
