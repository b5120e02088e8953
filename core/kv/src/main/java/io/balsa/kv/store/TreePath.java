package io.balsa.kv.store;

import io.balsa.kv.store.page.KeyOrder;
import io.balsa.kv.store.page.PageLayout;
import io.balsa.kv.store.page.PageSummaries;
import io.balsa.kv.store.page.PageTable;
import io.balsa.kv.store.page.SlottedPage;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The path from the root to a position in a leaf: the page at each level, and the position of the child or slot in this page.
 *
 * <p>Step 0 is the root, and the last step is the leaf. A path is valid until the tree changes.
 *
 * <p>Threading: one thread. Ownership: keys are borrowed for the call.
 */
final class TreePath {
    /**
     * Maximum height of a tree. An inner page has at least four children before it splits, so a tree of this height would need more page
     * numbers than an int provides.
     */
    static final int MAX_HEIGHT = 32;

    private final PageTable table;
    private final int[] pages = new int[MAX_HEIGHT];
    private final int[] positions = new int[MAX_HEIGHT];
    private int height;
    /** Whether the path is valid, and {@link #follow} has last moved it by one slot. */
    private boolean isAscending;

    private long searchCount;

    TreePath(final PageTable table) {
        this.table = table;
    }

    /**
     * Moves to a key, or to the position where it would be inserted.
     *
     * @return whether the key exists
     */
    boolean seek(final TreeRoot root, final DirectBuffer key, final int offset, final int length) {
        final int treeHeight = root.height();
        height = treeHeight;
        int id = root.pageId();
        for (int step = 0; step < treeHeight - 1; step++) {
            final UnsafeBuffer page = table.page(id);
            final int slot = SlottedPage.search(page, key, offset, length);
            final int position = slot >= 0 ? slot + 1 : ~slot;
            pages[step] = id;
            positions[step] = position;
            id = PageLayout.child(page, position);
        }
        final int slot = SlottedPage.search(table.page(id), key, offset, length);
        pages[treeHeight - 1] = id;
        positions[treeHeight - 1] = slot >= 0 ? slot : ~slot;
        return slot >= 0;
    }

    /**
     * Like {@link #seek}, but needs no search while the keys ascend one by one, as in a snapshot or a bulk load. The tree's owner must call
     * {@link #forget} when entries move between pages.
     */
    boolean follow(final TreeRoot root, final DirectBuffer key, final int offset, final int length) {
        if (isAscending) {
            final UnsafeBuffer leaf = leaf();
            final int count = PageLayout.count(leaf);
            final int next = slot() + 1;
            if (next <= count) {
                // A key after the last slot may belong to any later leaf.
                final int order = next < count ? compare(leaf, next, key, offset, length) : isLastLeaf() ? 1 : -1;
                if (order == 0 || (order > 0 && compare(leaf, next - 1, key, offset, length) < 0)) {
                    positions[height - 1] = next;
                    return order == 0;
                }
            }
        }
        final int last = root.height() - 1;
        final int oldLeafId = pages[last];
        final int oldSlot = positions[last];
        final boolean isFound = seek(root, key, offset, length);
        isAscending = pages[last] == oldLeafId ? positions[last] == oldSlot + 1 : isAscending && positions[last] == 0;
        searchCount++;
        return isFound;
    }

    private static int compare(
            final UnsafeBuffer leaf, final int slot, final DirectBuffer key, final int offset, final int length) {
        final long cell = PageLayout.cell(leaf, slot);
        return KeyOrder.compare(leaf, PageLayout.keyOffset(cell), PageLayout.keyLength(cell), key, offset, length);
    }

    /** Makes the next {@link #follow} search from the root. */
    void forget() {
        isAscending = false;
    }

    /** Returns how often {@link #follow} has searched from the root. */
    long searchCount() {
        return searchCount;
    }

    /** Moves to an empty leaf that was just added behind the current one, under the same parent. */
    void enterNewLeaf(final int id) {
        positions[height - 2]++;
        pages[height - 1] = id;
        positions[height - 1] = 0;
    }

    /** Moves to the first slot after a cut. That position may be after the last slot of its leaf. */
    void seek(final TreeRoot root, final KeyCut cut) {
        height = root.height();
        for (int step = 0; step < height; step++) {
            pages[step] = step == 0 ? root.pageId() : PageLayout.child(page(step - 1), positions[step - 1]);
            positions[step] = cut.positionIn(page(step));
        }
    }

    /** Moves to the entry that has {@code rank} entries before it. That entry must exist. */
    void seekRank(final TreeRoot root, final PageSummaries summaries, final long rank) {
        height = root.height();
        pages[0] = root.pageId();
        long left = rank;
        for (int step = 0; step < height - 1; step++) {
            int position = 0;
            while (left >= summaries.count(PageLayout.child(page(step), position))) {
                left -= summaries.count(PageLayout.child(page(step), position++));
            }
            positions[step] = position;
            pages[step + 1] = PageLayout.child(page(step), position);
        }
        positions[height - 1] = (int) left;
    }

    /** Moves to the first slot of the next leaf that is not empty. Returns false if there is none. */
    boolean nextLeaf() {
        return moveTo(height - 1, PageLayout.count(leaf()), 1);
    }

    /**
     * Sets the position in a page of the path, and moves on to the nearest entry. Returns false if there is none.
     *
     * @param position a slot or a child; it may be outside the page
     * @param direction 1 for higher keys, -1 for lower keys
     */
    boolean moveTo(final int fromStep, final int position, final int direction) {
        int step = fromStep;
        positions[step] = position;
        while (true) {
            if (positions[step] < 0 || positions[step] > lastPosition(step)) {
                if (step == 0) {
                    return false;
                }
                step--;
                positions[step] += direction;
            } else if (step == height - 1) {
                return true;
            } else {
                pages[step + 1] = PageLayout.child(page(step), positions[step]);
                step++;
                positions[step] = direction > 0 ? 0 : lastPosition(step);
            }
        }
    }

    private int lastPosition(final int step) {
        return PageLayout.count(page(step)) - (step == height - 1 ? 1 : 0);
    }

    /** Returns whether the position is after the last key of the tree. */
    boolean isAtEnd() {
        return slot() >= PageLayout.count(leaf()) && isLastLeaf();
    }

    private boolean isLastLeaf() {
        for (int step = 0; step < height - 1; step++) {
            if (positions[step] < PageLayout.count(page(step))) {
                return false;
            }
        }
        return true;
    }

    /** Moves to the next slot of the leaf. The new position may be after the last slot. */
    void nextSlot() {
        positions[height - 1]++;
    }

    /** Returns the number of pages on the path. */
    int height() {
        return height;
    }

    int pageId(final int step) {
        return pages[step];
    }

    UnsafeBuffer page(final int step) {
        return table.page(pages[step]);
    }

    /** Returns the position at a step of the path. In an inner page, this is the child's position. In the leaf, it is the slot. */
    int position(final int step) {
        return positions[step];
    }

    int leafId() {
        return pages[height - 1];
    }

    UnsafeBuffer leaf() {
        return page(height - 1);
    }

    int slot() {
        return positions[height - 1];
    }
}
