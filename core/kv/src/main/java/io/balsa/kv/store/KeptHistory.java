package io.balsa.kv.store;

import static io.balsa.kv.store.page.PageArena.NO_PAGE;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.store.page.StorePages;
import io.balsa.statemachine.StateMemory;
import java.util.function.LongSupplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decides which changes of a store are kept.
 *
 * <p>Discarding (<em>forgetting</em>) changes only moves the start of the history. The memory of these changes is released later: each
 * transaction releases a few pages. Until their memory is released, a watch that has already started can still read these changes. Each
 * replica releases its memory at its own pace.
 *
 * <p>A read in pages or slices needs the changes that are made while it runs. So each part renews a <em>hold</em>, which delays the release. During
 * a hold, even a store without history records its changes. It forgets them at once, so the replicated state is not affected.
 *
 * <p>Threading: the store's thread.
 */
final class KeptHistory {
    /** A transaction that adds n pages to the history releases up to {@code n + PAGES_PER_STEP} pages that are no longer needed. */
    private static final int PAGES_PER_STEP = 4;
    /** A hold ends if it is not renewed within this many bytes of changes. */
    private static final long HOLD_BYTES = 16 << 20;
    /** Held changes take at most one in this many bytes of the store's memory limit. */
    private static final int HOLD_SHARE = 8;
    /** A compaction keeps the changes of its own revision up to this length. It is part of the command version. */
    private static final long MOST_COMPACTED_BYTES = 1 << 20;

    private final StorePages memory;
    private final ChangeLog changes;
    private final BPlusTree deleted;
    private HistoryLimits limits = HistoryLimits.NOTHING;
    private long compactedRevision = RevisionStore.NEVER_COMPACTED;
    private long firstRecorded = RevisionStore.FIRST_REVISION;
    private long firstUnreleased = RevisionStore.FIRST_REVISION;
    private LongSupplier delayBytes = () -> 0;
    private final long memoryLimitBytes = StateMemory.limitBytes();
    /** The value of {@link ChangeLog#bytesSoFar} at which the hold ends, 0 if there is no hold. */
    private long holdEnd;

    /** @param deleted maps each deleted key to the position of its last change in the history */
    KeptHistory(final StorePages memory, final ChangeLog changes, final BPlusTree deleted) {
        this.memory = memory;
        this.changes = changes;
        this.deleted = deleted;
    }

    HistoryLimits limits() {
        return limits;
    }

    /** Returns the oldest revision that can still be read, or {@link RevisionStore#NEVER_COMPACTED}. */
    long compactedRevision() {
        return compactedRevision;
    }

    /** Returns the oldest complete revision in the history. The history also contains all changes of later revisions. */
    long firstRecorded() {
        return firstRecorded;
    }

    /**
     * Returns the oldest revision whose changes are all still in memory. This includes changes that were removed from the history, but
     * whose memory is not released yet.
     */
    long firstUnreleased() {
        return firstUnreleased;
    }

    /**
     * Delays the release of memory. After a change is removed from the history, it stays in memory until the total length of all later
     * changes reaches {@code bytes}.
     */
    void delayRelease(final LongSupplier bytes) {
        delayBytes = bytes;
    }

    void hold() {
        holdEnd = changes.bytesSoFar() + HOLD_BYTES;
    }

    /** Returns whether new changes must be recorded. */
    boolean needsChanges() {
        return limits.keepSomething() || holdEnd > 0;
    }

    void restore(final long newCompactedRevision, final long newFirstRecorded, final HistoryLimits newLimits) {
        compactedRevision = newCompactedRevision;
        firstRecorded = newFirstRecorded;
        firstUnreleased = newFirstRecorded;
        limits = newLimits;
    }

    /** Forgets all changes before a revision. The revision must be higher than {@link #compactedRevision}. */
    void compact(final long toRevision) {
        compactedRevision = toRevision;
        firstRecorded = Math.max(firstRecorded, toRevision);
        changes.forget(countTooOld(null, toRevision, 0));
    }

    /** Forgets all changes. No reader can continue across the skipped revisions, because another cluster may have used them. */
    void skipTo(final long revision) {
        compact(revision);
        firstUnreleased = limits.keepSomething() ? revision : revision + 1;
    }

    void forgetCompactedIfLarge() {
        final int count = countTooOld(null, compactedRevision + 1, 0);
        final long endBytes = count == changes.keptPages() ? changes.bytesSoFar() : changes.kept(count).bytesBefore;
        if (count > 0 && endBytes - changes.kept(0).bytesBefore > MOST_COMPACTED_BYTES) {
            firstRecorded = Math.max(firstRecorded, compactedRevision + 1);
            changes.forget(count);
        }
    }

    /** Forgets the oldest pages before a revision: two for each added page, because the tree of deleted keys grows as well, and one more. */
    void trim(final long addedPages, final long revision) {
        forget((int) Math.min(2 * addedPages + 1, countTooOld(null, revision, 0)));
    }

    /** Returns the memory of the changes up to and including {@link #compactedRevision}, in bytes. */
    long compactedMemory() {
        return changes.forgottenMemory() + changes.keptMemory(countTooOld(null, compactedRevision + 1, 0));
    }

    void limit(final HistoryLimits newLimits, final long revision, final long nowMs) {
        limits = newLimits;
        forgetOld(revision, nowMs);
    }

    /**
     * Forgets the oldest changes while the history exceeds its limit for bytes, revisions or age.
     *
     * @param revision the newest revision
     * @param nowMs time of the transaction with that revision
     */
    void forgetOld(final long revision, final long nowMs) {
        if (!limits.keepSomething()) {
            compactedRevision = Math.max(compactedRevision, revision);
            firstRecorded = revision + 1;
            firstUnreleased = holdEnd > 0 ? firstUnreleased : firstRecorded;
            changes.forget(changes.keptPages());
        }
        forget(countTooOld(limits, revision, nowMs));
    }

    private void forget(final int count) {
        if (count > 0) {
            compactedRevision = Math.max(compactedRevision, changes.kept(count - 1).lastRevision + 1);
            firstRecorded = Math.max(firstRecorded, compactedRevision);
            changes.forget(count);
        }
    }

    /**
     * Returns the number of pages to forget. The binary search starts at the oldest page, because the result is usually 0.
     *
     * @param kept limits for the pages that end before the revision; null to keep none of these pages
     */
    private int countTooOld(final @Nullable HistoryLimits kept, final long revision, final long nowMs) {
        int low = 0;
        int high = changes.keptPages();
        while (low < high) {
            final int probe = Math.min(2 * low, (low + high) >>> 1);
            final ChangePage page = changes.kept(probe);
            if (page.lastRevision < revision
                    && (kept == null
                            || changes.bytesSoFar() - page.bytesBefore > kept.bytes()
                            || revision - page.lastRevision > kept.revisions()
                            || nowMs - page.lastTimeMs > kept.ageMs())) {
                low = probe + 1;
            } else {
                high = probe;
            }
        }
        return low;
    }

    /** Releases the memory of a few pages that are no longer part of the history. Ignores the delay from {@code delayRelease}, and a hold. */
    void releaseRecent() {
        release(0, 0);
    }

    /**
     * Releases the memory of pages whose changes are no longer part of the history. Releases at most {@code addedPages + PAGES_PER_STEP}
     * pages.
     */
    void release(final long addedPages) {
        if (holdEnd > 0 && (changes.bytesSoFar() >= holdEnd || memory.usedBytes() >= memoryLimitBytes)) {
            holdEnd = 0;
        }
        if (changes.hasForgotten()) {
            release(addedPages, delayedBytes());
        }
    }

    /** Returns how many bytes of changes must follow a forgotten page before it is released. */
    long delayedBytes() {
        final long heldBytes = holdEnd > 0 ? changes.keptBytes() + memoryLimitBytes / HOLD_SHARE : 0;
        return Math.max(heldBytes, limits.keepSomething() ? delayBytes.getAsLong() : 0);
    }

    private void release(final long addedPages, final long leastBytesAfter) {
        final long mostPages = addedPages + PAGES_PER_STEP;
        for (long count = 0;
                count < mostPages && changes.hasForgotten() && changes.bytesAfterForgotten() >= leastBytesAfter;
                count++) {
            firstUnreleased = Math.max(firstUnreleased, changes.forgotten().lastRevision + 1);
            if (changes.forgotten().needsVisit) {
                visitForgotten();
            }
            changes.release();
        }
    }

    /**
     * Visits the oldest page that is no longer part of the history, and frees the large values of its changes. If this page contains the
     * last change of a deleted key, also removes that key from the tree of deleted keys.
     */
    private void visitForgotten() {
        final ChangePage page = changes.forgotten();
        final UnsafeBuffer bytes = memory.pages().page(page.id);
        final long firstPlace = changes.oldestPlace();
        int offset = 0;
        while (offset < page.end) {
            final int flags = ChangeLayout.flags(bytes, offset);
            if ((flags & ChangeLayout.HAS_BEFORE) != 0 && (flags & ChangeLayout.SHARES_VALUE) == 0) {
                final int chain = LeafEntry.chain(bytes, ChangeLayout.before(bytes, offset));
                if (chain != NO_PAGE) {
                    memory.values().free(chain);
                }
            }
            if ((flags & ChangeLayout.DELETES) != 0) {
                final int keyOffset = offset + ChangeLayout.HEADER_LENGTH;
                if (deleted.seek(bytes, keyOffset, ChangeLayout.keyLength(bytes, offset))
                        && LeafEntry.change(deleted.page(), deleted.payload()) == firstPlace + offset) {
                    deleted.remove();
                }
            }
            offset += ChangeLayout.length(bytes, offset);
        }
    }
}
