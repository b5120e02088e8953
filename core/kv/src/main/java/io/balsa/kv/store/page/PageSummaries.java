package io.balsa.kv.store.page;

import java.util.Arrays;

/**
 * Stores a {@link Summary} for each page of a store's trees, by page number. See {@code TreeSummaries}.
 *
 * <p>The summaries are not in the pages, because a read looks at hundreds of them in a row, and each page would cost a cache miss. They
 * need 32 bytes of heap per page, in blocks that are never copied.
 *
 * <p>Threading: the store's thread.
 */
public final class PageSummaries {
    private static final int BLOCK_BITS = 10;
    /** Field with the number of entries. Its sign bit marks a loose summary. */
    private static final int COUNT = 0;

    private static final int MIN_CREATE = 1;
    private static final int MAX_CREATE = 2;
    private static final int MAX_MOD = 3;
    private static final int FIELDS = 4;

    private long[][] blocks = new long[1][];

    public void set(final int id, final Summary summary) {
        final int index = id >> BLOCK_BITS;
        if (index >= blocks.length) {
            blocks = Arrays.copyOf(blocks, 2 * index);
        }
        if (blocks[index] == null) {
            blocks[index] = new long[FIELDS << BLOCK_BITS];
        }
        final long[] block = blocks[index];
        block[at(id) + COUNT] = summary.count();
        block[at(id) + MIN_CREATE] = summary.minCreate();
        block[at(id) + MAX_CREATE] = summary.maxCreate();
        block[at(id) + MAX_MOD] = summary.maxMod();
    }

    public void add(final int id, final long create, final long mod) {
        final long[] block = block(id);
        final int at = at(id);
        block[at + COUNT]++;
        block[at + MIN_CREATE] = Math.min(block[at + MIN_CREATE], create);
        block[at + MAX_CREATE] = Math.max(block[at + MAX_CREATE], create);
        block[at + MAX_MOD] = Math.max(block[at + MAX_MOD], mod);
    }

    public void maxMod(final int id, final long mod) {
        block(id)[at(id) + MAX_MOD] = mod;
    }

    public void remove(final int id) {
        block(id)[at(id) + COUNT]--;
    }

    public void loosen(final int id) {
        block(id)[at(id) + COUNT] |= Long.MIN_VALUE;
    }

    public boolean isLoose(final int id) {
        return block(id)[at(id) + COUNT] < 0;
    }

    public long count(final int id) {
        return block(id)[at(id) + COUNT] & Long.MAX_VALUE;
    }

    public long minCreate(final int id) {
        return block(id)[at(id) + MIN_CREATE];
    }

    public long maxCreate(final int id) {
        return block(id)[at(id) + MAX_CREATE];
    }

    public long maxMod(final int id) {
        return block(id)[at(id) + MAX_MOD];
    }

    private long[] block(final int id) {
        return blocks[id >> BLOCK_BITS];
    }

    private static int at(final int id) {
        return (id & ((1 << BLOCK_BITS) - 1)) * FIELDS;
    }
}
