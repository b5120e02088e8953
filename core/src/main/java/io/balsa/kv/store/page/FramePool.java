package io.balsa.kv.store.page;

import io.balsa.statemachine.StateMemory;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The off-heap memory of a store. A <em>frame</em> is the memory for one page. A large frame is a whole block, and a small frame is a
 * quarter of a block. When all its quarters are free, a block can be used for frames of either size.
 *
 * <p>The number of a frame is its position in the pool, counted in quarters. Memory is allocated in chunks, and kept until the store is
 * closed.
 *
 * <p>Threading: one thread. Errors: {@link OutOfMemoryError} when there is no memory for a new chunk.
 */
public final class FramePool {
    /** Length of a chunk: the number of bytes in one allocation from the operating system. */
    public static final int CHUNK_LENGTH = 1 << 20;

    private static final int LARGE = PageLayout.PAGE_LENGTH;
    private static final int SMALL = ValueChain.PAGE_LENGTH;
    private static final int QUARTERS = LARGE / SMALL;
    private static final int ALL_QUARTERS = (1 << QUARTERS) - 1;
    /** In the state of a block: the block is in {@link #partlyFree}. */
    private static final int IS_LISTED = 1 << QUARTERS;

    private static final int NEVER_SPLIT = -1;

    private final List<StateMemory> chunks = new ArrayList<>();
    private final List<UnsafeBuffer> blocks = new ArrayList<>();
    private final List<UnsafeBuffer> quarters = new ArrayList<>();
    /** For each block, the index of its first element in {@link #quarters}, or {@link #NEVER_SPLIT}. */
    private final IntArrayList firstQuarters = new IntArrayList();
    /** For each block, {@link #IS_LISTED}, and while it contains small frames, one bit for each free quarter. */
    private final IntArrayList states = new IntArrayList();
    /** Free blocks that were never split. */
    private final IntArrayList freeUnsplit = new IntArrayList();
    /** Free blocks that were split before. Small frames prefer them, because the first split of a block allocates objects. */
    private final IntArrayList freeSplit = new IntArrayList();
    /** All blocks with both free and used quarters, and some blocks that had both earlier. */
    private final IntArrayList partlyFree = new IntArrayList();

    private long usedBytes;

    /** Takes a frame for a page of a tree or of a value, and returns its number. */
    int take(final int length) {
        usedBytes += length;
        return length == LARGE ? takeBlock(freeUnsplit, freeSplit) * QUARTERS : takeQuarter();
    }

    UnsafeBuffer memory(final int frame, final int length) {
        final int block = frame / QUARTERS;
        return length == LARGE ? blocks.get(block) : quarters.get(firstQuarters.getInt(block) + frame % QUARTERS);
    }

    void release(final int frame, final int length) {
        usedBytes -= length;
        final int block = frame / QUARTERS;
        final int state = states.getInt(block) | (length == LARGE ? ALL_QUARTERS : 1 << (frame % QUARTERS));
        if ((state & ALL_QUARTERS) == ALL_QUARTERS) {
            states.setInt(block, state & IS_LISTED);
            (firstQuarters.getInt(block) == NEVER_SPLIT ? freeUnsplit : freeSplit).pushInt(block);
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
        return (long) blocks.size() + quarters.size();
    }

    /** Ends the pool, and returns its memory. The caller must close that memory. */
    List<StateMemory> takeChunks() {
        final List<StateMemory> taken = List.copyOf(chunks);
        List.of(chunks, blocks, quarters, firstQuarters, states, freeUnsplit, freeSplit, partlyFree)
                .forEach(List::clear);
        usedBytes = 0;
        return taken;
    }

    private int takeQuarter() {
        while (!partlyFree.isEmpty()) {
            final int block = partlyFree.getInt(partlyFree.size() - 1);
            final int state = states.getInt(block);
            if (state != IS_LISTED) {
                states.setInt(block, state - Integer.lowestOneBit(state));
                return block * QUARTERS + Integer.numberOfTrailingZeros(state);
            }
            states.setInt(partlyFree.popInt(), 0);
        }
        final int block = takeBlock(freeSplit, freeUnsplit);
        if (firstQuarters.getInt(block) == NEVER_SPLIT) {
            firstQuarters.setInt(block, quarters.size());
            for (int offset = 0; offset < LARGE; offset += SMALL) {
                quarters.add(new UnsafeBuffer(blocks.get(block), offset, SMALL));
            }
        }
        partlyFree.pushInt(block);
        states.setInt(block, IS_LISTED | (ALL_QUARTERS - 1));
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
            firstQuarters.addInt(NEVER_SPLIT);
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
