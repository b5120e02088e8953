package io.balsa.kv.store;

import io.balsa.kv.store.page.PageLayout;
import io.balsa.kv.store.page.PageSummaries;
import java.util.Arrays;
import java.util.PriorityQueue;
import org.agrona.DirectBuffer;

/**
 * Finds the records with the lowest or highest revisions without visiting the whole range. The search always opens the page whose summary
 * promises the best revision, and ends when no page can improve the result.
 *
 * <p>Threading: the store's thread. Ownership: an object serves one search, during which the store must not change.
 */
public final class RevisionSearch {
    /** Collects the best records. The <em>rank</em> of a record is its revision, negated in a descending search. Keys break ties. */
    public interface Ranking {
        /** Returns whether a record with this rank and key could change the result. */
        boolean wants(long rank, byte[] key);

        /** Receives a selected record. The records arrive in no particular order. */
        void offer(RecordView entry);
    }

    /** A page that is not opened yet. No record below it has a lower rank or a lower key. */
    private record Subtree(long rank, byte[] key, TreeWalk walk, int id) {}

    private final PriorityQueue<Subtree> queue = new PriorityQueue<>(
            (a, b) -> a.rank != b.rank ? Long.compare(a.rank, b.rank) : Arrays.compareUnsigned(a.key, b.key));
    private final RecordCursor cursor;
    private final Selection selection;
    private final boolean isByCreation;
    private final boolean isDescending;

    /** @param isByCreation true to rank by create revision, false to rank by mod revision */
    public RevisionSearch(
            final RecordCursor cursor,
            final Selection selection,
            final boolean isByCreation,
            final boolean isDescending) {
        this.cursor = cursor;
        this.selection = selection;
        this.isByCreation = isByCreation;
        this.isDescending = isDescending;
    }

    /** Searches the records that the cursor shows. Returns false if the allowed {@link Visits} were not enough. */
    public boolean run(final Ranking ranking) {
        addRoot(cursor.current);
        addRoot(cursor.deleted);
        for (Subtree best = queue.poll(); best != null && ranking.wants(best.rank, best.key); best = queue.poll()) {
            if (cursor.visits.isSpent()) {
                return false;
            }
            open(best, ranking);
        }
        return true;
    }

    private void addRoot(final TreeWalk walk) {
        final TreeRoot root = walk.tree.balance().root();
        if (walk.select(selection, cursor.revision())) {
            queue.add(new Subtree(rank(walk, root.pageId()), new byte[0], walk, root.pageId()));
        }
    }

    private void open(final Subtree subtree, final Ranking ranking) {
        final TreeWalk walk = subtree.walk;
        final DirectBuffer page = walk.tree.pages().page(subtree.id);
        if (walk.tree.summaries().pages().isLoose(subtree.id)) {
            // Otherwise the outdated bounds would mislead every later search, too.
            walk.tree.summaries().compute(subtree.id);
        }
        final int first = selection.from.positionIn(page);
        final int last = selection.to.positionIn(page);
        if (PageLayout.level(page) == 0) {
            for (int slot = first; slot < last; slot++) {
                if (cursor.load(page, slot, walk.isOfDeleted) && selection.allows(cursor.record())) {
                    ranking.offer(cursor.record());
                }
            }
            return;
        }
        for (int position = first; position <= last; position++) {
            final int child = PageLayout.child(page, position);
            cursor.visits.add(1);
            if (walk.mayContain(child)) {
                final byte[] key = position == 0 ? subtree.key : key(page, position - 1);
                queue.add(new Subtree(rank(walk, child), key, walk, child));
            }
        }
    }

    private long rank(final TreeWalk walk, final int id) {
        if (!isDescending) {
            return walk.leastRevision(id);
        }
        final PageSummaries summaries = walk.tree.summaries().pages();
        return -(isByCreation ? summaries.maxCreate(id) : summaries.maxMod(id));
    }

    private static byte[] key(final DirectBuffer page, final int slot) {
        final byte[] key = new byte[PageLayout.keyLength(page, slot)];
        page.getBytes(PageLayout.keyOffset(page, slot), key);
        return key;
    }
}
