package io.balsa.kv.store;

import org.agrona.DirectBuffer;

/**
 * Maintains a {@link Summary} of all entries below each page of a tree. With these summaries, a read counts a range without visiting its
 * keys, and skips the pages that have no revision of interest.
 *
 * <p>Counts are always exact. The removal of an extreme revision leaves the summaries on its path <em>loose</em>: their bounds still hold,
 * but may be too wide. They are computed again later, so that all removals from a page share this cost.
 *
 * <p>Threading: the store's thread.
 */
final class TreeSummaries {
    /** Limits the work of one call of {@link #tighten}. */
    private static final int MOST_LOOSE_LEAVES = 64;

    private final PageTable table;
    private final PageSummaries pages;
    private final Summary sum = new Summary();
    private int looseLeaves;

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
                || LeafEntry.modRevision(leaf, payload) > head.modRevision) {
            onRemoving(path, payload);
            onAdded(path, head);
            return;
        }
        for (int step = 0; step < path.height(); step++) {
            pages.raiseMod(path.pageId(step), head.modRevision);
        }
    }

    /** Called before the entry at the path is removed. */
    void onRemoving(final TreePath path, final int payload) {
        final int leaf = path.leafId();
        final long create = LeafEntry.createRevision(path.leaf(), payload);
        final long mod = LeafEntry.modRevision(path.leaf(), payload);
        // The revisions are 0 in trees that have none, such as the tree of leases.
        final boolean loosens = mod > 0
                && !pages.isLoose(leaf)
                && (create == pages.minCreate(leaf) || create == pages.maxCreate(leaf) || mod == pages.maxMod(leaf));
        looseLeaves += loosens ? 1 : 0;
        for (int step = 0; step < path.height(); step++) {
            pages.remove(path.pageId(step));
            if (loosens) {
                pages.loosen(path.pageId(step));
            }
        }
    }

    void onChangeEnd(final TreeRoot root) {
        if (looseLeaves >= MOST_LOOSE_LEAVES) {
            tighten(root);
        }
    }

    /** Computes the summary of a page from its entries or children. */
    void compute(final int id) {
        final DirectBuffer page = table.page(id);
        boolean isLoose = false;
        sum.clear();
        if (PageLayout.level(page) == 0) {
            addEntries(page, 0, PageLayout.count(page));
        } else {
            for (int position = 0; position <= PageLayout.count(page); position++) {
                final int child = PageLayout.child(page, position);
                addPage(child);
                isLoose |= pages.isLoose(child);
            }
        }
        pages.set(id, sum);
        if (isLoose) {
            pages.loosen(id);
        }
    }

    /** Makes all summaries exact. */
    void tighten(final TreeRoot root) {
        tightenBelow(root.pageId());
        looseLeaves = 0;
    }

    /** Returns the summary of a selection's keys, regardless of its bounds for revisions. The result is valid until the next call. */
    Summary of(final TreeRoot root, final Selection range, final Visits visits) {
        sum.clear();
        visits.add(addRange(root.pageId(), range, true, true));
        return sum;
    }

    private void tightenBelow(final int id) {
        if (pages.isLoose(id)) {
            final DirectBuffer page = table.page(id);
            for (int position = 0; PageLayout.level(page) > 0 && position <= PageLayout.count(page); position++) {
                tightenBelow(PageLayout.child(page, position));
            }
            compute(id);
        }
    }

    /** Descends only into the pages that contain an end of the range. Returns the number of visits. */
    private int addRange(final int id, final Selection range, final boolean hasFrom, final boolean hasTo) {
        if (!hasFrom && !hasTo) {
            addPage(id);
            return 1;
        }
        final DirectBuffer page = table.page(id);
        final int first = hasFrom ? range.from.positionIn(page) : 0;
        final int last = hasTo ? range.to.positionIn(page) : PageLayout.count(page);
        if (PageLayout.level(page) == 0) {
            addEntries(page, first, last);
            return Math.max(0, last - first);
        }
        int visited = 0;
        for (int at = first; at <= last; at++) {
            visited += addRange(PageLayout.child(page, at), range, hasFrom && at == first, hasTo && at == last);
        }
        return visited;
    }

    private void addEntries(final DirectBuffer leaf, final int fromSlot, final int toSlotExclusive) {
        for (int slot = fromSlot; slot < toSlotExclusive; slot++) {
            final int payload = PageLayout.payloadOffset(leaf, slot);
            final long create = LeafEntry.createRevision(leaf, payload);
            sum.add(1, create, create, LeafEntry.modRevision(leaf, payload));
        }
    }

    private void addPage(final int id) {
        sum.add(pages.count(id), pages.minCreate(id), pages.maxCreate(id), pages.maxMod(id));
    }
}
