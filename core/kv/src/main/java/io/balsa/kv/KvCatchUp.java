package io.balsa.kv;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Watches that are behind, and share one pass over the history. Each read serves all watches whose positions it covers.
 *
 * <p>Most reads start at the oldest position, so the watches gather on the way. Two reads in {@value #TURNS} go to the newest position and
 * to the watch that has waited longest. So watches that keep arriving at old positions stop no other watch.
 *
 * <p>Threading: the thread of the {@link KvWatchHub}.
 */
final class KvCatchUp {
    static final int TURNS = 8;

    private static final Comparator<KvWatch> BY_POSITION = Comparator.comparingLong(KvWatch::nextRevision);

    private final KvWatchFeed feed;
    private final Consumer<KvWatch> onMoved;
    private final KvWatchIndex index = new KvWatchIndex();
    /** The watches with their groups. The watch that has waited longest comes first. */
    private final SequencedMap<KvWatch, KvWatchGroup> watches = new LinkedHashMap<>();
    /** The watches that have not been offered {@link #batch} yet. */
    private final SequencedSet<KvWatch> unserved = new LinkedHashSet<>();

    private KvWatchFeed.@Nullable Batch batch;
    private long storeRevision;
    private int turn;

    /** @param onMoved called for each watch that a read has served, paused or ended; it may remove the watch */
    KvCatchUp(final KvWatchFeed feed, final Consumer<KvWatch> onMoved) {
        this.feed = feed;
        this.onMoved = onMoved;
    }

    Set<KvWatch> watches() {
        return watches.keySet();
    }

    /** Returns the newest revision of the store at the last read. */
    long storeRevision() {
        return storeRevision;
    }

    void setMember(final KvWatch watch, final boolean isMember) {
        if (isMember) {
            add(watch);
        } else {
            remove(watch);
        }
    }

    void add(final KvWatch watch) {
        watches.computeIfAbsent(watch, index::add);
    }

    void remove(final KvWatch watch) {
        final KvWatchGroup group = watches.remove(watch);
        if (group != null) {
            unserved.remove(watch);
            index.remove(watch, group);
        }
    }

    /**
     * Reads changes, unless some are left from the last read, and delivers them. Returns whether a watch has made progress.
     *
     * @param sliceNs the delivery stops after this time, and continues with the next call
     */
    boolean doWork(final long sliceNs) {
        boolean hasWorked = batch == null && !watches.isEmpty() && read();
        final KvWatchFeed.Batch current = batch;
        final long endNs = System.nanoTime() + sliceNs;
        while (current != null && !unserved.isEmpty()) {
            hasWorked |= serve(unserved.removeFirst(), current);
            if (!unserved.isEmpty() && System.nanoTime() - endNs >= 0) {
                return true;
            }
        }
        batch = null;
        return hasWorked;
    }

    /** Returns whether a compaction has been found. */
    private boolean read() {
        select(watch -> !watch.askIfReady()).forEach(onMoved);
        if (watches.isEmpty()) {
            return false;
        }
        final long from = nextReader().nextRevision();
        final List<KvWatch> later = select(watch -> watch.nextRevision() >= from);
        final boolean haveStarted = later.stream().allMatch(watch -> watch.hasStarted);
        final KvWatchFeed.Batch read;
        try {
            read = feed.read(index, from, haveStarted);
        } catch (final KvException e) {
            if (e.status() != KvStatus.COMPACTED) {
                throw e;
            }
            onCompacted(later, from, haveStarted, e.revision());
            return true;
        }
        storeRevision = read.revision();
        for (final KvWatch watch : later) {
            watch.hasStarted = true;
            if (watch.nextRevision() <= read.nextRevision() || read.nextRevision() > read.revision()) {
                unserved.add(watch);
            }
        }
        batch = read;
        return false;
    }

    private KvWatch nextReader() {
        turn = (turn + 1) % TURNS;
        return switch (turn) {
            case 0 -> watches.firstEntry().getKey();
            case TURNS / 2 -> Collections.max(watches(), BY_POSITION);
            default -> Collections.min(watches(), BY_POSITION);
        };
    }

    /** A watch that has started may still get compacted changes, so only a failed read at its own position ends it. */
    private void onCompacted(
            final List<KvWatch> later, final long from, final boolean withCompacted, final long oldestRevision) {
        for (final KvWatch watch : later) {
            final long position = watch.nextRevision();
            if (watch.hasStarted ? withCompacted && position == from : position < oldestRevision) {
                watch.endAsCompacted(oldestRevision);
                onMoved.accept(watch);
            }
            watch.hasStarted = true;
        }
    }

    private boolean serve(final KvWatch watch, final KvWatchFeed.Batch read) {
        final KvWatchGroup group = Objects.requireNonNull(watches.get(watch));
        watches.putLast(watch, group);
        final long before = watch.nextRevision();
        watch.offer(read.changes().getOrDefault(group, List.of()), read);
        onMoved.accept(watch);
        return watch.nextRevision() > before || !watches.containsKey(watch);
    }

    private List<KvWatch> select(final Predicate<KvWatch> condition) {
        return watches().stream().filter(condition).toList();
    }
}
