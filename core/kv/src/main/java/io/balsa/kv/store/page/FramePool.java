package io.balsa.kv.store.page;

import io.balsa.statemachine.StateMemory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The off-heap memory of a store. A <em>frame</em> is the memory for one page. A large frame is a whole block, and a small frame is a
 * quarter of a block. When all its quarters are free, a block can be used for frames of either size.
 *
 * <p>The number of a frame is its position in the pool, counted in quarters. Memory is allocated in chunks, and {@link #shrink} frees the
 * last ones.
 *
 * <p>Threading: one thread. Errors: {@link OutOfMemoryError} when there is no memory for a new chunk.
 */
public final class FramePool {
    /** Has pages in the frames. */
    interface Owner {
        /** Moves a page into a new frame. */
        void move(int pageId);
    }

    /** In place of a page id, for a frame that no page uses. */
    static final int UNOWNED = 0;

    /** Length of a chunk: the number of bytes in one allocation from the operating system. */
    public static final int CHUNK_LENGTH = 1 << 20;

    private static final int LARGE = PageLayout.PAGE_LENGTH;
    static final int SMALL = 4 * 1024;
    private static final int QUARTERS = LARGE / SMALL;
    private static final int ALL_QUARTERS = (1 << QUARTERS) - 1;
    /** In the state of a block: the block is in {@link #partlyFree}. */
    private static final int IS_LISTED = 1 << QUARTERS;

    /** In the state of a block: the block contains small frames. */
    private static final int IS_SPLIT = IS_LISTED << 1;

    private static final int BLOCKS_PER_CHUNK = CHUNK_LENGTH / LARGE;
    /** One step of {@link #shrink} copies at most this many chunks. */
    private static final int CHUNKS_PER_STEP = 4;

    private static final UnsafeBuffer[] NEVER_SPLIT = {};

    private final List<StateMemory> chunks = new ArrayList<>();
    private final List<UnsafeBuffer> blocks = new ArrayList<>();
    /** For each block, its quarters, or {@link #NEVER_SPLIT}. */
    private final List<UnsafeBuffer[]> quarters = new ArrayList<>();
    /** For each frame, the number of its page, or {@link PageArena#NO_PAGE}. */
    private final IntArrayList owners = new IntArrayList();
    /** For each block, {@link #IS_LISTED}, and while it contains small frames, {@link #IS_SPLIT} and one bit for each free quarter. */
    private final IntArrayList states = new IntArrayList();
    /** Free blocks that were never split. */
    private final IntArrayList freeUnsplit = new IntArrayList();
    /** Free blocks that were split before. Small frames prefer them, because the first split of a block allocates objects. */
    private final IntArrayList freeSplit = new IntArrayList();
    /** All blocks with both free and used quarters, and some blocks that had both earlier. */
    private final IntArrayList partlyFree = new IntArrayList();

    private long usedBytes;
    private long quarterCount;

    /** Takes a frame for a page of a tree or of a value, and returns its number. */
    int take(final int length, final int pageId) {
        usedBytes += length;
        final int frame = length == LARGE ? takeBlock(freeUnsplit, freeSplit) * QUARTERS : takeQuarter();
        owners.setInt(frame, pageId);
        return frame;
    }

    UnsafeBuffer memory(final int frame, final int length) {
        final int block = frame / QUARTERS;
        return length == LARGE ? blocks.get(block) : quarters.get(block)[frame % QUARTERS];
    }

    void release(final int frame, final int length) {
        usedBytes -= length;
        owners.setInt(frame, UNOWNED);
        final int block = frame / QUARTERS;
        final int state = states.getInt(block) | (length == LARGE ? ALL_QUARTERS : 1 << (frame % QUARTERS));
        if ((state & ALL_QUARTERS) == ALL_QUARTERS) {
            states.setInt(block, state & IS_LISTED);
            (quarters.get(block).length == 0 ? freeUnsplit : freeSplit).pushInt(block);
            return;
        }
        if ((state & IS_LISTED) == 0) {
            partlyFree.pushInt(block);
        }
        states.setInt(block, state | IS_LISTED);
    }

    /** Returns the number of bytes allocated from the operating system. */
    long reservedBytes() {
        return (long) chunks.size() * CHUNK_LENGTH;
    }

    /** Returns the length of all free blocks. */
    long freeBytes() {
        return (long) (freeUnsplit.size() + freeSplit.size()) * LARGE;
    }

    /** Returns the length of the free quarters in blocks that are in use. */
    long fragmentBytes() {
        return reservedBytes() - freeBytes() - usedBytes;
    }

    /** Returns the number of buffer objects on the heap. */
    long bufferCount() {
        return (long) blocks.size() + quarterCount;
    }

    /** Returns the free memory in whole chunks, without one chunk of free blocks and one of fragments. */
    long surplusBytes() {
        return (spareChunks(freeBytes()) + spareChunks(fragmentBytes())) * CHUNK_LENGTH;
    }

    private static long spareChunks(final long bytes) {
        return Math.max(0, bytes / CHUNK_LENGTH - 1);
    }

    /** Frees the last chunks, or joins fragments into free blocks. No snapshot may use a frame. */
    void shrink(final Owner large, final Owner small) {
        final int count = (int) Math.min(CHUNKS_PER_STEP, spareChunks(freeBytes()));
        if (count == 0) {
            joinFragments(small);
            return;
        }
        final int keptBlocks = blocks.size() - count * BLOCKS_PER_CHUNK;
        List.of(freeUnsplit, freeSplit, partlyFree).forEach(list -> list.removeIfInt(block -> block >= keptBlocks));
        for (int block = blocks.size() - 1; block >= keptBlocks; block--) {
            vacate(block, (states.getInt(block) & IS_SPLIT) == 0 ? large : small);
            states.popInt();
            for (int i = 0; i < QUARTERS; i++) {
                owners.popInt();
            }
            // The table still has these buffers for free pages. An access through them must not reach freed memory.
            blocks.remove(block).wrap(0, 0);
            for (final UnsafeBuffer quarter : quarters.remove(block)) {
                quarter.wrap(0, 0);
                quarterCount--;
            }
        }
        for (int i = 0; i < count; i++) {
            chunks.remove(chunks.size() - 1).close();
        }
    }

    private void joinFragments(final Owner small) {
        for (int i = 0; i < CHUNKS_PER_STEP * BLOCKS_PER_CHUNK && fragmentBytes() > 2 * LARGE; i++) {
            final int block = partlyFree.popInt();
            final int state = states.getInt(block);
            if ((state & ALL_QUARTERS) == 0) {
                states.setInt(block, state & IS_SPLIT);
            } else {
                vacate(block, small);
                states.setInt(block, 0);
                freeSplit.pushInt(block);
            }
        }
    }

    /** Moves all pages out of a block that is in no list. */
    private void vacate(final int block, final Owner arena) {
        final long oldUsedBytes = usedBytes;
        for (int frame = block * QUARTERS; frame < (block + 1) * QUARTERS; frame++) {
            if (owners.getInt(frame) != UNOWNED) {
                arena.move(owners.setInt(frame, UNOWNED));
            }
        }
        usedBytes = oldUsedBytes;
    }

    /** Ends the pool, and returns its memory. The caller must close that memory. */
    List<StateMemory> takeChunks() {
        final List<StateMemory> taken = List.copyOf(chunks);
        List.of(chunks, blocks, quarters, owners, states, freeUnsplit, freeSplit, partlyFree)
                .forEach(List::clear);
        usedBytes = 0;
        quarterCount = 0;
        return taken;
    }

    private int takeQuarter() {
        while (!partlyFree.isEmpty()) {
            final int block = partlyFree.getInt(partlyFree.size() - 1);
            final int state = states.getInt(block);
            if ((state & ALL_QUARTERS) != 0) {
                states.setInt(block, state - Integer.lowestOneBit(state));
                return block * QUARTERS + Integer.numberOfTrailingZeros(state);
            }
            states.setInt(partlyFree.popInt(), state & IS_SPLIT);
        }
        final int block = takeBlock(freeSplit, freeUnsplit);
        if (quarters.get(block).length == 0) {
            final UnsafeBuffer[] parts = new UnsafeBuffer[QUARTERS];
            Arrays.setAll(parts, i -> new UnsafeBuffer(blocks.get(block), i * SMALL, SMALL));
            quarters.set(block, parts);
            quarterCount += QUARTERS;
        }
        partlyFree.pushInt(block);
        states.setInt(block, IS_SPLIT | IS_LISTED | (ALL_QUARTERS - 1));
        return block * QUARTERS;
    }

    private int takeBlock(final IntArrayList preferred, final IntArrayList other) {
        if (preferred.isEmpty() && other.isEmpty()) {
            addChunk();
        }
        return (preferred.isEmpty() ? other : preferred).popInt();
    }

    private void addChunk() {
        final StateMemory chunk = newChunk();
        chunks.add(chunk);
        final int first = blocks.size();
        for (int offset = 0; offset < CHUNK_LENGTH; offset += LARGE) {
            blocks.add(new UnsafeBuffer(chunk.buffer(), offset, LARGE));
            quarters.add(NEVER_SPLIT);
            for (int i = 0; i < QUARTERS; i++) {
                owners.addInt(UNOWNED);
            }
            states.addInt(0);
        }
        // Grow the lists now, so that releasing a frame allocates nothing.
        freeUnsplit.ensureCapacity(blocks.size());
        freeSplit.ensureCapacity(blocks.size());
        partlyFree.ensureCapacity(blocks.size());
        // Push in reverse order, so that blocks are taken in the order of their addresses.
        for (int block = blocks.size() - 1; block >= first; block--) {
            freeUnsplit.pushInt(block);
        }
    }

    private StateMemory newChunk() {
        try {
            return new StateMemory(CHUNK_LENGTH);
        } catch (final OutOfMemoryError cause) {
            final OutOfMemoryError error = new OutOfMemoryError("no off-heap memory left for the store: reservedBytes="
                    + reservedBytes() + ", chunkBytes=" + CHUNK_LENGTH
                    + "; make more memory available on this machine");
            error.initCause(cause);
            throw error;
        }
    }
}
