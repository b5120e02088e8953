package io.balsa.kv.store;

import io.balsa.kv.store.page.PageArena;
import io.balsa.kv.store.page.PageLayout;
import io.balsa.kv.store.page.PageSummaries;
import org.agrona.DirectBuffer;

/**
 * Moves through the range of a {@link Selection} in one tree, in either direction. Skips pages whose summaries rule out a selected record.
 *
 * <p>One move skips children of one page only, and then stops at a key even if that key is not selected. So a move takes little time, and a
 * read can pause after any move.
 *
 * <p>Threading: the store's thread. The position is valid until the tree changes.
 */
final class TreeWalk {
    final BPlusTree tree;
    /** Whether the tree lists deleted keys. Both revisions of such an entry are those of the delete. */
    final boolean isOfDeleted;

    private final PageSummaries summaries;
    private final TreePath path;
    private final Visits visits;
    private Selection selection = new Selection();
    /** The read sees all changes up to this revision. */
    private long revision;

    private int direction;
    /** The last leaf that could not be skipped. */
    private int checkedLeaf;

    TreeWalk(final BPlusTree tree, final boolean isOfDeleted, final Visits visits) {
        this.tree = tree;
        this.isOfDeleted = isOfDeleted;
        this.visits = visits;
        summaries = tree.summaries().pages();
        path = new TreePath(tree.pages().table());
    }

    /** Sets what to look for. Returns false if the tree has no such record. */
    boolean select(final Selection wanted, final long atRevision) {
        selection = wanted;
        revision = atRevision;
        return mayContain(tree.balance().root().pageId());
    }

    /** Moves to a key, regardless of the selection. Returns whether the tree contains the key. */
    boolean find(final DirectBuffer key, final int offset, final int length) {
        return path.seek(tree.balance().root(), key, offset, length);
    }

    /** Moves to the first or the last key of the range. Returns false if there is none. */
    boolean start(final boolean isDescending) {
        direction = isDescending ? -1 : 1;
        checkedLeaf = PageArena.NO_PAGE;
        path.seek(tree.balance().root(), isDescending ? selection.to : selection.from);
        return moveTo(path.height() - 1, isDescending ? path.slot() - 1 : path.slot());
    }

    /** Moves to a further key. Returns false at the end of the range. */
    boolean next() {
        if (path.leafId() != checkedLeaf) {
            for (int step = 1; step < path.height(); step++) {
                if (!mayContain(path.pageId(step))) {
                    return skipChildren(step - 1);
                }
            }
            checkedLeaf = path.leafId();
        }
        return moveTo(path.height() - 1, path.slot() + direction);
    }

    DirectBuffer leaf() {
        return path.leaf();
    }

    int slot() {
        return path.slot();
    }

    int keyOffset() {
        return PageLayout.keyOffset(leaf(), slot());
    }

    int keyLength() {
        return PageLayout.keyLength(leaf(), slot());
    }

    /** Returns false if no key below a page has a selected record. An earlier record of a key has no higher revisions than its entry. */
    boolean mayContain(final int id) {
        return (!isOfDeleted || summaries.maxMod(id) > revision)
                && summaries.maxMod(id) >= selection.minMod
                && summaries.maxCreate(id) >= selection.minCreate
                && leastRevision(id) <= Math.min(selection.maxCreate, selection.maxMod);
    }

    /** Returns a lower bound for both revisions of the records below a page. A key that was created later may have existed once before. */
    long leastRevision(final int id) {
        return summaries.maxCreate(id) <= revision ? summaries.minCreate(id) : 0;
    }

    private boolean skipChildren(final int step) {
        final DirectBuffer page = path.page(step);
        int position = path.position(step);
        do {
            position += direction;
            visits.add(1);
        } while (position >= 0 && position <= PageLayout.count(page) && !mayContain(PageLayout.child(page, position)));
        return moveTo(step, position);
    }

    private boolean moveTo(final int step, final int position) {
        return path.moveTo(step, position, direction)
                && (direction > 0
                        ? !selection.to.isBefore(leaf(), keyOffset(), keyLength())
                        : selection.from.isBefore(leaf(), keyOffset(), keyLength()));
    }
}
