package io.balsa.kv.store;

import io.balsa.kv.store.page.PageSummaries;
import io.balsa.statemachine.StateHash;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Hashes the keys and values in a short stretch of a tree. A small tree is covered whole. In a large tree, the stretch moves with the seed,
 * so repeated comparisons reach all entries. Unlike a running hash, this adds no work to a write.
 *
 * <p>Threading: the tree's thread. Allocates nothing.
 */
final class SampleHash {
    private static final int MOST_ENTRIES = 256;
    private static final int MOST_BYTES = 32 << 10;
    private static final int PART_BYTES = 512;

    private final BPlusTree tree;
    private final TreeCursor cursor;
    private final UnsafeBuffer part = new UnsafeBuffer(new byte[PART_BYTES]);

    SampleHash(final BPlusTree tree) {
        this.tree = tree;
        cursor = tree.newCursor();
    }

    /** The result does not depend on how the entries are distributed over pages. */
    long of(final long seed) {
        final PageSummaries summaries = tree.summaries().pages();
        long hash = seed;
        int leftBytes = MOST_BYTES;
        for (int count = 0; count < Math.min(tree.size(), MOST_ENTRIES) && leftBytes > 0; count++) {
            if (count == 0) {
                cursor.seekRank(summaries, Math.floorMod(seed, tree.size()));
            } else if (!cursor.next()) {
                cursor.seekRank(summaries, 0);
            }
            hash = StoreHash.mix(
                    StateHash.mix(hash, cursor.valueLength()),
                    cursor.keyBuffer(),
                    cursor.keyOffset(),
                    cursor.keyLength());
            final int length = Math.min(cursor.valueLength(), leftBytes);
            for (int from = 0; from < length; from += PART_BYTES) {
                final int partLength = Math.min(PART_BYTES, length - from);
                cursor.copyValue(from, part, 0, partLength);
                hash = StoreHash.mix(hash, part, 0, partLength);
            }
            leftBytes -= cursor.keyLength() + length;
        }
        return hash;
    }
}
