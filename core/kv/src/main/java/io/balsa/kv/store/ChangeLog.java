package io.balsa.kv.store;

import io.balsa.kv.store.page.FrozenPages;
import io.balsa.kv.store.page.PageArena;
import io.balsa.kv.store.page.PageLayout;
import io.balsa.kv.store.page.ValueChain;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The history of a store: a queue of all changes, oldest first, in pages.
 *
 * <pre>
 *   | released | forgotten ...     | kept ...                                |
 *              ^ oldest page       ^ first kept page                         ^ end
 * </pre>
 *
 * <p>The <em>place</em> of a change consists of a page number and an offset in that page. Later changes have higher places, and no place is
 * used twice. Each change refers to the previous change of its key, see {@link ChangeLayout}.
 *
 * <p>Old changes are discarded (<em>forgotten</em>) in whole pages. Forgetting only moves the start of the history. The memory of forgotten
 * changes is released later in small steps. The pages have the same contents on all replicas, so the replicas forget the same changes.
 *
 * <p>Threading: one thread. Ownership: buffers are borrowed for the call.
 */
final class ChangeLog {
    /** The place that means "there is no such change". It is lower than all real places. */
    static final long NONE = 0;
    /** Higher than all places. */
    static final long END = Long.MAX_VALUE;

    /**
     * Placeholder for the {@code ValueChain} of an old value, used while a snapshot is loaded. The old value shares the chain of the key's
     * next value, see {@link ChangeLayout#SHARES_VALUE}.
     */
    static final int UNKNOWN_CHAIN = -1;

    /**
     * A page counts as full when its changes, including their large values, reach this length in bytes. History is discarded in whole
     * pages, so this limits how much is discarded at once.
     */
    private static final int MOST_BYTES = 256 << 10;

    private static final int OFFSET_BITS = Integer.numberOfTrailingZeros(PageLayout.PAGE_LENGTH);
    private static final int OFFSET_MASK = PageLayout.PAGE_LENGTH - 1;

    private final PageArena arena;
    /** Ring buffer with the summary of each page, indexed by page number. */
    private ChangePage[] pages = new ChangePage[16];
    /** Summaries of released pages, for reuse. */
    private final ArrayDeque<ChangePage> spares = new ArrayDeque<>();
    /** Page numbers. They start at 1, so that no change has the place {@link #NONE}. */
    private long oldest = 1;

    private long firstKept = 1;
    private long end = 1;
    private long bytesSoFar;
    private long memorySoFar;
    /** Whether a new change is forgotten at once. */
    private boolean isForgetting;
    /** The last snapshot. Until it is released, it reads the summaries of its pages, so they must not be reused. */
    private @Nullable FrozenPages frozen;

    ChangeLog(final PageArena arena) {
        this.arena = arena;
    }

    /**
     * Adds a change.
     *
     * @param flags flags of {@link ChangeLayout}
     * @param previous place of the key's previous change, or {@link #NONE}
     * @param entryLength length of the {@link LeafEntry} that directly follows the key in the buffer; 0 if the key did not exist
     * @param ownedBytes length of the large value that the change now owns (its {@code ValueChain}); 0 if there is none
     * @return the place of the change
     */
    long append(
            final long revision,
            final long timeMs,
            final int flags,
            final long previous,
            final DirectBuffer key,
            final int keyOffset,
            final int keyLength,
            final int entryLength,
            final int ownedBytes) {
        final int length = ChangeLayout.length(keyLength, entryLength);
        if (end == (isForgetting ? oldest : firstKept)
                || length > PageLayout.PAGE_LENGTH - last().end
                || bytesFrom(end - 1) > MOST_BYTES) {
            openPage();
        }
        final ChangePage last = last();
        final int offset = last.end;
        final long place = ((end - 1) << OFFSET_BITS) | offset;
        final UnsafeBuffer page = arena.writable(last.id);
        ChangeLayout.put(page, offset, revision, previous, keyLength, flags);
        page.putBytes(offset + ChangeLayout.HEADER_LENGTH, key, keyOffset, keyLength + entryLength);
        last.count++;
        last.end = offset + length;
        last.lastRevision = revision;
        last.lastTimeMs = timeMs;
        bytesSoFar += length + ownedBytes;
        memorySoFar += (ownedBytes + ValueChain.DATA_LENGTH - 1L) / ValueChain.DATA_LENGTH * ValueChain.PAGE_LENGTH;
        if (isForgetting) {
            firstKept = end;
        }
        last.needsVisit |= ownedBytes > 0 || (flags & ChangeLayout.DELETES) != 0;
        last.needsJumps |= previous != NONE;
        return place;
    }

    /** Starts a new page, even if the last one has room. */
    void openPage() {
        if (end > oldest && last().needsJumps) {
            addJumps(last());
        }
        if (end - oldest == pages.length) {
            grow();
        }
        pages[(int) end & (pages.length - 1)] = spares.isEmpty() ? new ChangePage() : spares.pop();
        page(end).open(arena.allocate(), bytesSoFar, memorySoFar);
        memorySoFar += PageLayout.PAGE_LENGTH;
        end++;
    }

    /**
     * Computes the jumps (skip pointers) for all changes of a full page. Before this call, each jump points to the key's previous change.
     * To compute a jump, the store must read two earlier changes, which are often not in the CPU cache. For a whole page, the processor can
     * load these changes in parallel. If each put computed its own jump, the processor would have to wait for each load.
     */
    private void addJumps(final ChangePage full) {
        final UnsafeBuffer page = arena.writable(full.id);
        for (int offset = 0; offset < full.end; offset += ChangeLayout.length(page, offset)) {
            final long previous = ChangeLayout.previous(page, offset);
            if (isHeld(previous)) {
                final long further = jump(previous);
                final int span = span(previous);
                if (isHeld(further) && span(further) == span) {
                    ChangeLayout.jump(page, offset, jump(further), 2 * span + 1);
                }
            }
        }
    }

    /** Returns a number that grows by one with each added page. */
    long pagesSoFar() {
        return end;
    }

    /** Returns the number of pages that are kept. */
    int keptPages() {
        return (int) (end - firstKept);
    }

    /** Returns the length of the changes that are kept, with their large values, in bytes. */
    long keptBytes() {
        return bytesFrom(firstKept);
    }

    /** Returns the length of all changes that were ever added, with their large values, in bytes. */
    long bytesSoFar() {
        return bytesSoFar;
    }

    /** Returns the memory of the pages that are forgotten but not released, with their large values, in bytes. */
    long forgottenMemory() {
        return hasForgotten()
                ? (firstKept == end ? memorySoFar : page(firstKept).memoryBefore) - forgotten().memoryBefore
                : 0;
    }

    /** Returns the memory of the oldest pages that are kept, with their large values, in bytes. */
    long keptMemory(final int pageCount) {
        return pageCount == 0
                ? 0
                : (pageCount == keptPages() ? memorySoFar : kept(pageCount).memoryBefore) - kept(0).memoryBefore;
    }

    /** Returns an upper bound for the number of changes from a place on. */
    long mostChangesFrom(final long place) {
        return place == END
                ? 0
                : (end - (place >>> OFFSET_BITS)) * (PageLayout.PAGE_LENGTH / ChangeLayout.length(1, 0));
    }

    /** Returns a page that is kept. The oldest one has the index 0. */
    ChangePage kept(final int index) {
        return page(firstKept + index);
    }

    /** Discards the oldest pages of the history. Their memory is freed later. */
    void forget(final int pageCount) {
        firstKept += pageCount;
    }

    /** Sets whether new changes are forgotten at once. Such changes exist only on this replica. No page may be kept meanwhile. */
    void forgetNew(final boolean isOn) {
        isForgetting = isOn;
    }

    /** Returns the oldest page that was discarded from the history, but still uses memory. There must be one, see {@link #hasForgotten}. */
    ChangePage forgotten() {
        return page(oldest);
    }

    /** Returns the total length in bytes of all changes that follow the oldest forgotten page, including their large values. */
    long bytesAfterForgotten() {
        return bytesFrom(oldest + 1);
    }

    boolean hasForgotten() {
        return oldest < firstKept;
    }

    /** Returns the place of the first change in the oldest page that is not released. */
    long oldestPlace() {
        return oldest << OFFSET_BITS;
    }

    /** Frees the memory of the oldest page. The page must already be discarded from the history. */
    void release() {
        arena.free(page(oldest).id);
        if (frozen == null || frozen.isReleased()) {
            frozen = null;
            spares.push(page(oldest));
        }
        oldest++;
    }

    /** Returns the place of the oldest kept change, or {@link #END} if there is none. */
    long first() {
        return firstKept < end ? firstKept << OFFSET_BITS : END;
    }

    /**
     * Returns the place of the first change that is still in memory and has at least this revision. Returns {@link #END} if there is none.
     */
    long find(final long revision) {
        long low = oldest;
        long high = end;
        while (low < high) {
            final long middle = (low + high) >>> 1;
            if (page(middle).lastRevision < revision) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        if (low == end) {
            return END;
        }
        long place = low << OFFSET_BITS;
        while (revision(place) < revision) {
            place = next(place);
        }
        return place;
    }

    /** Returns the place of the next change, or {@link #END} if there is none. */
    long next(final long place) {
        final long after = place + ChangeLayout.length(pageOf(place), offsetOf(place));
        final long number = place >>> OFFSET_BITS;
        if (after < (number << OFFSET_BITS) + page(number).end) {
            return after;
        }
        return number + 1 < end ? (number + 1) << OFFSET_BITS : END;
    }

    /**
     * Returns the place (position in the history) of a key's first change at or after {@code bound}.
     *
     * @param last place of the key's last change, at or after the bound
     * @param bound a place in a page whose memory is not released yet
     */
    long firstSince(final long bound, final long last, final Visits visits) {
        long place = last;
        while (true) {
            final long jump = jump(place);
            final long previous = previous(place);
            if (jump >= bound) {
                place = jump;
            } else if (previous >= bound) {
                place = previous;
            } else {
                return place;
            }
            visits.add(1);
        }
    }

    UnsafeBuffer pageOf(final long place) {
        return arena.page(page(place >>> OFFSET_BITS).id);
    }

    static int offsetOf(final long place) {
        return (int) place & OFFSET_MASK;
    }

    long revision(final long place) {
        return ChangeLayout.revision(pageOf(place), offsetOf(place));
    }

    long previous(final long place) {
        return ChangeLayout.previous(pageOf(place), offsetOf(place));
    }

    /**
     * Sets the {@code ValueChain} of the old value in a change that has the flag {@code SHARES_VALUE}. Then repeats this for the key's
     * previous changes, as long as they have this flag.
     */
    void shareChain(final long last, final int chain) {
        long place = last;
        while (isHeld(place) && ChangeLayout.has(pageOf(place), offsetOf(place), ChangeLayout.SHARES_VALUE)) {
            final UnsafeBuffer page = arena.writable(page(place >>> OFFSET_BITS).id);
            LeafEntry.chain(page, ChangeLayout.before(page, offsetOf(place)), chain);
            place = previous(place);
        }
    }

    /** Returns the pages that are kept, for a snapshot. Copies one reference per page. Only the last page can still change. */
    List<ChangePage> freeze(final FrozenPages snapshot) {
        frozen = snapshot;
        final int first = (int) firstKept & (pages.length - 1);
        final ChangePage[] kept = Arrays.copyOfRange(pages, first, first + keptPages());
        final int wrapped = Math.max(0, first + kept.length - pages.length);
        System.arraycopy(pages, 0, kept, kept.length - wrapped, wrapped);
        if (kept.length > 0) {
            kept[kept.length - 1] = last().copy();
        }
        return Arrays.asList(kept);
    }

    private long jump(final long place) {
        return ChangeLayout.jump(pageOf(place), offsetOf(place));
    }

    private int span(final long place) {
        return ChangeLayout.span(pageOf(place), offsetOf(place));
    }

    /** Returns whether there is a change at this place, and its memory is not released. */
    private boolean isHeld(final long place) {
        return place >= oldest << OFFSET_BITS;
    }

    /** Returns the length of the changes in a page and in all later pages. */
    private long bytesFrom(final long number) {
        return number == end ? 0 : bytesSoFar - page(number).bytesBefore;
    }

    private ChangePage last() {
        return page(end - 1);
    }

    private ChangePage page(final long number) {
        return pages[(int) number & (pages.length - 1)];
    }

    private void grow() {
        final ChangePage[] grown = Arrays.copyOf(pages, 2 * pages.length);
        // The new index of a page is in one of the two halves.
        System.arraycopy(pages, 0, grown, pages.length, pages.length);
        pages = grown;
    }
}
