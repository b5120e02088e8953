package io.balsa.kv.store;

import static io.balsa.kv.store.page.PageLayout.CAPACITY;
import static io.balsa.kv.store.page.PageLayout.CHILD_LENGTH;
import static io.balsa.kv.store.page.PageLayout.SLOT_LENGTH;
import static io.balsa.kv.store.page.PageLayout.child;
import static io.balsa.kv.store.page.PageLayout.count;
import static io.balsa.kv.store.page.PageLayout.keyLength;
import static io.balsa.kv.store.page.PageLayout.keyOffset;

import io.balsa.kv.store.page.KeyOrder;
import io.balsa.kv.store.page.PageArena;
import io.balsa.kv.store.page.PageLayout;
import io.balsa.kv.store.page.SlottedPage;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Splits full pages, and merges pages that are less than half full. Owns the root of the tree.
 *
 * <p>A page is merged with a neighbour under the same parent if both together fill at most three quarters of a page. Without this free
 * quarter, alternating puts and deletes would split and merge the same pages again and again. For the same reason, an empty last leaf
 * stays while its neighbour is fuller than that.
 *
 * <p>Threading: one thread.
 */
final class TreeBalance {
    private static final int MERGE_BELOW = CAPACITY / 2;
    private static final int MERGED_LIMIT = CAPACITY / 4 * 3;

    private final PageArena arena;
    private final SlottedPage cells;
    private final TreeSummaries summaries;
    private final TreeRoot root;

    TreeBalance(final PageArena arena, final SlottedPage cells, final TreeSummaries summaries) {
        this.arena = arena;
        this.cells = cells;
        this.summaries = summaries;
        root = new TreeRoot(newPage(0), 1);
        summaries.onEmptyLeaf(root.pageId());
    }

    TreeRoot root() {
        return root;
    }

    /**
     * Makes room for a cell in the leaf of a path. The path leads to the key before and after the call.
     *
     * <p>A key after the last one of the tree gets an empty leaf, and the full leaf stays as it is. Otherwise, each step moves entries to
     * the left neighbour, or splits the lowest page on the path whose parent has room for another child. If no parent has room, the step
     * adds a new root.
     *
     * <p>This is one method on purpose. The JIT compiler does not inline a method of this length. So it compiles the usual put soon,
     * without all this rare work.
     *
     * @param exists whether the key has a cell, which needs a longer payload
     */
    void makeRoom(
            final TreePath path,
            final boolean exists,
            final DirectBuffer key,
            final int offset,
            final int length,
            final int payloadLength) {
        do {
            int step = path.height() - 1;
            if (step > 0 && path.isAtEnd()) {
                final UnsafeBuffer full = path.leaf();
                final int last = path.slot() - 1;
                final int compared = Math.min(keyLength(full, last), length);
                final int separatorLength = KeyOrder.mismatch(full, keyOffset(full, last), key, offset, compared) + 1;
                if (SlottedPage.fits(path.page(step - 1), separatorLength + CHILD_LENGTH)) {
                    final UnsafeBuffer parent = arena.writable(path.pageId(step - 1));
                    final int id = newPage(0);
                    final int payload =
                            cells.insert(parent, path.position(step - 1), key, offset, separatorLength, CHILD_LENGTH);
                    PageLayout.putChild(parent, payload, id);
                    summaries.onEmptyLeaf(id);
                    path.enterNewLeaf(id);
                    return;
                }
            }
            path.forget();
            // Without a shift, keys that ascend under a prefix would leave all their pages half empty.
            final int position = step == 0 ? 0 : path.position(step - 1);
            final int leftLength = position == 0
                    ? CAPACITY
                    : SlottedPage.usedLength(arena.page(child(path.page(step - 1), position - 1)));
            if (leftLength > MERGED_LIMIT || !tryShiftLeft(path, CAPACITY - leftLength)) {
                while (step > 0 && !splitBelow(path, step)) {
                    step--;
                }
                if (step == 0) {
                    final int grown = newPage(root.height());
                    PageLayout.leftmost(arena.page(grown), root.pageId());
                    root.grow(grown);
                    summaries.compute(grown);
                }
            }
            path.follow(root, key, offset, length);
        } while (exists
                ? !SlottedPage.fitsResized(path.leaf(), path.slot(), payloadLength)
                : !SlottedPage.fits(path.leaf(), length + payloadLength));
    }

    /** Fills the free bytes of a leaf's left neighbour. Only entries before the path move, so repeated calls end. */
    private boolean tryShiftLeft(final TreePath path, final int freeLength) {
        final int step = path.height() - 2;
        final int separator = path.position(step) - 1;
        final int leftId = child(path.page(step), separator);
        final UnsafeBuffer full = path.leaf();
        final int moved = Math.min(path.slot() - 1, cellsWithin(full, freeLength));
        if (moved <= 0 || !SlottedPage.fits(path.page(step), separatorLength(full, moved) + CHILD_LENGTH)) {
            return false;
        }
        final UnsafeBuffer parent = arena.writable(path.pageId(step));
        final UnsafeBuffer left = arena.writable(leftId);
        final UnsafeBuffer right = arena.writable(path.leafId());
        SlottedPage.remove(parent, separator);
        final int payload = cells.insert(
                parent, separator, right, keyOffset(right, moved), separatorLength(right, moved), CHILD_LENGTH);
        PageLayout.putChild(parent, payload, path.leafId());
        cells.moveFirst(left, right, moved);
        summaries.compute(leftId);
        summaries.compute(path.leafId());
        return true;
    }

    /** Returns how many of the first cells of a page fit into a number of bytes. */
    private static int cellsWithin(final UnsafeBuffer page, final int bytes) {
        int length = 0;
        for (int slot = 0; slot < count(page); slot++) {
            length += SLOT_LENGTH + PageLayout.cellLength(page, slot);
            if (length > bytes) {
                return slot;
            }
        }
        return count(page);
    }

    /** Splits the page at this level of the path if its parent has room for another child. */
    private boolean splitBelow(final TreePath path, final int step) {
        final UnsafeBuffer full = path.page(step);
        final boolean isLeaf = PageLayout.level(full) == 0;
        final int boundary = boundary(full, isLeaf ? 1 : 2, path.isAtEnd());
        final int separatorLength = isLeaf ? separatorLength(full, boundary) : keyLength(full, boundary);
        if (!SlottedPage.fits(path.page(step - 1), separatorLength + CHILD_LENGTH)) {
            return false;
        }
        final UnsafeBuffer left = arena.writable(path.pageId(step));
        final UnsafeBuffer parent = arena.writable(path.pageId(step - 1));
        final int rightId = newPage(PageLayout.level(left));
        final UnsafeBuffer right = arena.page(rightId);
        final int payload = cells.insert(
                parent, path.position(step - 1), left, keyOffset(left, boundary), separatorLength, CHILD_LENGTH);
        PageLayout.putChild(parent, payload, rightId);
        if (isLeaf) {
            cells.append(right, left, boundary);
        } else {
            // The key at the boundary moves up to the parent, where it separates the two pages. The child of that key
            // becomes the leftmost child of the right page.
            PageLayout.leftmost(right, child(left, boundary + 1));
            cells.append(right, left, boundary + 1);
        }
        cells.truncate(left, boundary);
        summaries.compute(path.pageId(step));
        summaries.compute(rightId);
        return true;
    }

    /**
     * Returns the first slot that moves to the new page. Normally, each page gets about half of the bytes. If keys are inserted in
     * ascending order, the slot is near the end instead. In that case, later keys go to the new page, so the old page should stay full.
     *
     * @param least minimum number of slots to move, so that both pages have a key
     */
    private static int boundary(final UnsafeBuffer page, final int least, final boolean inOrder) {
        final int highest = count(page) - least;
        if (inOrder) {
            return highest;
        }
        final int half = SlottedPage.usedLength(page) / 2;
        return Math.min(highest, cellsWithin(page, half - 1) + 1);
    }

    /** Returns how many leading bytes of the key in {@code slot} are needed to distinguish it from the previous key. */
    private static int separatorLength(final UnsafeBuffer leaf, final int slot) {
        final int compared = Math.min(keyLength(leaf, slot - 1), keyLength(leaf, slot));
        return KeyOrder.mismatch(leaf, keyOffset(leaf, slot - 1), leaf, keyOffset(leaf, slot), compared) + 1;
    }

    /** Merges pages that are less than half full, from the leaf of a path upwards. Removes a root that has only one child. */
    void merge(final TreePath path) {
        for (int step = path.height() - 1; step > 0; step--) {
            if (SlottedPage.usedLength(path.page(step)) >= MERGE_BELOW) {
                return;
            }
            final UnsafeBuffer parent = path.page(step - 1);
            final int position = path.position(step - 1);
            if (position < count(parent) && canMerge(parent, position)) {
                mergeAround(path.pageId(step - 1), position);
            } else if (position > 0 && canMerge(parent, position - 1) && !isSpareLastLeaf(path, step)) {
                mergeAround(path.pageId(step - 1), position - 1);
            } else {
                return;
            }
            path.forget();
        }
        while (root.height() > 1 && count(arena.page(root.pageId())) == 0) {
            final int only = child(arena.page(root.pageId()), 0);
            arena.free(root.pageId());
            root.shrink(only);
            path.forget();
        }
    }

    /** Returns whether a path ends in an empty last leaf behind a nearly full one. The next put would probably add that leaf again. */
    private boolean isSpareLastLeaf(final TreePath path, final int step) {
        return step == path.height() - 1
                && count(path.leaf()) == 0
                && path.isAtEnd()
                && SlottedPage.usedLength(arena.page(child(path.page(step - 1), path.position(step - 1) - 1)))
                        > MERGED_LIMIT;
    }

    /** Returns whether the two child pages on either side of a separator key can be merged. */
    private boolean canMerge(final UnsafeBuffer parent, final int separator) {
        final UnsafeBuffer left = arena.page(child(parent, separator));
        final UnsafeBuffer right = arena.page(child(parent, separator + 1));
        int length = SlottedPage.usedLength(left) + SlottedPage.usedLength(right);
        if (PageLayout.level(left) > 0) {
            length += SLOT_LENGTH + keyLength(parent, separator) + CHILD_LENGTH;
        }
        final boolean oneIsEmpty = count(left) == 0 || count(right) == 0;
        return length <= (oneIsEmpty ? CAPACITY : MERGED_LIMIT);
    }

    private void mergeAround(final int parentId, final int separator) {
        final UnsafeBuffer parent = arena.writable(parentId);
        final int rightId = child(parent, separator + 1);
        final UnsafeBuffer left = arena.writable(child(parent, separator));
        final UnsafeBuffer right = arena.page(rightId);
        if (PageLayout.level(left) > 0) {
            final int payload = cells.insert(
                    left,
                    count(left),
                    parent,
                    keyOffset(parent, separator),
                    keyLength(parent, separator),
                    CHILD_LENGTH);
            PageLayout.putChild(left, payload, PageLayout.leftmost(right));
        }
        cells.append(left, right, 0);
        summaries.onMerged(child(parent, separator), rightId);
        SlottedPage.remove(parent, separator);
        arena.free(rightId);
    }

    private int newPage(final int level) {
        final int id = arena.allocate();
        PageLayout.init(arena.page(id), level);
        return id;
    }
}
