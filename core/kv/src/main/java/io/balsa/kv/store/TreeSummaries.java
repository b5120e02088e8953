package io.balsa.kv.store;

import io.balsa.kv.store.page.PageArena;
import io.balsa.kv.store.page.PageLayout;
import io.balsa.kv.store.page.PageSummaries;
import io.balsa.kv.store.page.PageTable;
import io.balsa.kv.store.page.Summary;
import org.agrona.DirectBuffer;

/**
 * Maintains a {@link Summary} of all entries below each page of a tree. With these summaries, a read counts a range without visiting its
 * keys, and skips the pages that have no revision of interest.
 *
 * <p>Counts are always exact. The removal of a page's lowest or highest revision leaves its summary <em>loose</em>: the bounds still hold,
 * but may be too wide. A leaf is computed again when another leaf becomes loose, so removals in a row share this cost. An inner page has
 * hundreds of children, which is too much work for a delete. It stays loose until a read needs its bounds.
 *
 * <p>Threading: the store's thread.
 */
final class TreeSummaries {
    private final PageTable table;
    private final PageSummaries pages;
    private final Summary sum = new Summary();
    private final Summary total = new Summary();
    private boolean isExact;
    private int looseLeaf = PageArena.NO_PAGE;

    TreeSummaries(final PageTable table, final PageSummaries pages) {
        this.table = table;
        this.pages = pages;
    }

    PageSummaries pages() {
        return pages;
    }

    void onAdded(final TreePath path, final EntryHead head) {
        for (int step = 0; step < path.height(); step++) {
            pages.add(path.pageId(step), head.createRevision, head.modRevision);
        }
    }

    /** Called before the entry at the path is overwritten. */
    void onReplacing(final TreePath path, final int payload, final EntryHead head) {
        final DirectBuffer leaf = path.leaf();
        if (LeafEntry.createRevision(leaf, payload) != head.createRevision
                || pages.maxMod(path.pageId(0)) > head.modRevision) {
            onRemoving(path, payload);
            onAdded(path, head);
            return;
        }
        // The usual put has the highest revision of the tree. It only writes the summaries, and so waits for no cache
        // miss.
        for (int step = 0; step < path.height(); step++) {
            pages.maxMod(path.pageId(step), head.modRevision);
        }
    }

    /** Called before the entry at the path is removed. */
    void onRemoving(final TreePath path, final int payload) {
        final long create = LeafEntry.createRevision(path.leaf(), payload);
        final long mod = LeafEntry.modRevision(path.leaf(), payload);
        // Only records have a change count. No read needs exact bounds for other entries, such as leases or deleted
        // keys.
        final boolean isRecord = LeafEntry.changeCount(path.leaf(), payload) > 0;
        for (int step = 0; step < path.height(); step++) {
            final int id = path.pageId(step);
            pages.remove(id);
            if (isRecord
                    && (create == pages.minCreate(id) || create == pages.maxCreate(id) || mod == pages.maxMod(id))) {
                pages.loosen(id);
            }
        }
        if (path.leafId() != looseLeaf && pages.isLoose(path.leafId())) {
            if (looseLeaf != PageArena.NO_PAGE) {
                compute(looseLeaf);
            }
            looseLeaf = path.leafId();
        }
    }

    void onEmptyLeaf(final int id) {
        sum.clear();
        pages.set(id, sum);
    }

    void onMerged(final int id, final int freedId) {
        compute(id);
        if (looseLeaf == freedId) {
            looseLeaf = PageArena.NO_PAGE;
        }
    }

    /** Computes the summary of a page from its entries or children. */
    void compute(final int id) {
        final DirectBuffer page = table.page(id);
        boolean isLoose = false;
        sum.clear();
        if (PageLayout.level(page) == 0) {
            addEntries(sum, page, 0, PageLayout.count(page));
        } else {
            for (int position = 0; position <= PageLayout.count(page); position++) {
                final int child = PageLayout.child(page, position);
                addPage(sum, child);
                isLoose |= pages.isLoose(child);
            }
        }
        pages.set(id, sum);
        if (isLoose) {
            pages.loosen(id);
        }
    }

    /**
     * Returns the summary of a selection's keys, regardless of its bounds for revisions. The result is valid until the next call.
     *
     * @param exact false if the caller needs only the count
     */
    Summary of(final TreeRoot root, final Selection range, final boolean exact, final Visits visits) {
        isExact = exact;
        total.clear();
        visits.add(addRange(root.pageId(), range, true, true));
        return total;
    }

    /** Makes the summary of a page exact. Returns the number of visits. */
    private int tighten(final int id) {
        if (!pages.isLoose(id)) {
            return 1;
        }
        final DirectBuffer page = table.page(id);
        int visited = 1;
        for (int position = 0; PageLayout.level(page) > 0 && position <= PageLayout.count(page); position++) {
            visited += tighten(PageLayout.child(page, position));
        }
        compute(id);
        return visited;
    }

    /** Descends only into the pages that contain an end of the range. Returns the number of visits. */
    private int addRange(final int id, final Selection range, final boolean hasFrom, final boolean hasTo) {
        if (!hasFrom && !hasTo) {
            final int visited = isExact ? tighten(id) : 1;
            addPage(total, id);
            return visited;
        }
        final DirectBuffer page = table.page(id);
        final int first = hasFrom ? range.from.positionIn(page) : 0;
        final int last = hasTo ? range.to.positionIn(page) : PageLayout.count(page);
        if (PageLayout.level(page) == 0) {
            addEntries(total, page, first, last);
            return Math.max(0, last - first);
        }
        int visited = 0;
        for (int at = first; at <= last; at++) {
            visited += addRange(PageLayout.child(page, at), range, hasFrom && at == first, hasTo && at == last);
        }
        return visited;
    }

    private static void addEntries(
            final Summary target, final DirectBuffer leaf, final int fromSlot, final int toSlotExclusive) {
        for (int slot = fromSlot; slot < toSlotExclusive; slot++) {
            final int payload = PageLayout.payloadOffset(leaf, slot);
            final long create = LeafEntry.createRevision(leaf, payload);
            target.add(1, create, create, LeafEntry.modRevision(leaf, payload));
        }
    }

    private void addPage(final Summary target, final int id) {
        target.add(pages.count(id), pages.minCreate(id), pages.maxCreate(id), pages.maxMod(id));
    }
}
