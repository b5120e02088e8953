package io.balsa.log.segment;

import static io.balsa.disk.DiskMapping.BLOCK_BYTES;

import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import org.agrona.collections.Int2IntHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the duty cycle from waiting for old entries. A reader asks here first. If the entries are <em>cold</em>, that is, not in memory, the
 * {@link BlockLoader} loads them. The reader skips its work meanwhile, and is woken afterwards.
 *
 * <p>All readers of a block wait for one load. A reader that is behind the others finds their blocks in memory, and soon joins them. So the
 * groups of a shared log pass through it together, and the disk reads it about once.
 *
 * <p>Each peer also has a <em>share</em> of each cycle, for all groups together: it gets only a limited amount of entries from files.
 *
 * <p>Threading: the duty cycle. Allocates only for a load.
 */
public final class ColdReads {
    /** Result of {@link #loadedUntil} if neither the entry nor a later one is read from a file. */
    public static final long BUFFERED = Long.MAX_VALUE;

    /** Sending this many bytes takes less than a millisecond. */
    static final int SHARE_BYTES = 512 << 10;

    /** A block that was in memory counts as loaded for this many ticks. The operating system evicts the least recently used pages first. */
    static final int TRUSTED_TICKS = 8;

    private static final int AHEAD_BLOCKS = 4;
    private static final int WAKES_PER_CYCLE = 16;

    /** A reader that may have to wait. */
    public static final class Waiter {
        private Runnable action = () -> {};
        private boolean isDue;

        /** Sets what the duty cycle runs when the reader should try again. */
        public void wakeWith(final Runnable newAction) {
            action = newAction;
        }
    }

    private final SegmentedLog log;
    private final AppendBuffer tail;
    private final Queue<Waiter> due = new ArrayDeque<>();
    private final Int2IntHashMap takenBytes = new Int2IntHashMap(0);

    /** Null while no duty cycle runs. The caller then waits for the disk itself. */
    private @Nullable BlockLoader loader;

    private long ticks;
    private int endAtCycleStart;

    // An entry of the offset index that was last seen in the append buffer.
    private @Nullable LogSegment bufferedSegment;
    private int bufferedOffset;
    private long bufferedIndex;

    ColdReads(final SegmentedLog log, final AppendBuffer tail) {
        this.log = log;
        this.tail = tail;
    }

    /** From now on, a thread must run the loader, and the duty cycle must call {@link #beginCycle} and {@link #tick}. */
    void loadWith(final BlockLoader newLoader) {
        loader = newLoader;
    }

    /** Returns whether an entry can be read without waiting for the disk. If not, the waiter is woken after a load. */
    public boolean isLoaded(final long index, final Waiter waiter) {
        return loadedUntil(index, waiter) > index;
    }

    /** Like {@link #isLoaded}, but returns the index after some consecutive loaded entries, or {@link #BUFFERED}. */
    public long loadedUntil(final long index, final Waiter waiter) {
        final boolean isBuffered = index >= bufferedIndex && tail.holding(bufferedSegment, bufferedOffset) != null;
        return isBuffered || loader == null || index > log.lastIndex() ? BUFFERED : search(index, waiter);
    }

    /** A search for an entry, or a check of it, may read all bytes between two offsets of the index. */
    private long search(final long index, final Waiter waiter) {
        final LogSegment segment = log.segments().holding(index);
        final OffsetIndex places = segment.index();
        final int entry = (int) (index - segment.firstIndex());
        final int slot = places.slotBefore(entry);
        final int from = places.offsetAt(slot);
        if (tail.holding(segment, from) != null) {
            bufferedSegment = segment;
            bufferedOffset = from;
            bufferedIndex = segment.firstIndex() + places.entryAt(slot);
            return BUFFERED;
        }
        tail.expectLateReader();
        final int next = places.slotAfter(entry);
        final int end = next == OffsetIndex.NONE ? segment.written() : places.offsetAt(next);
        final BlockLoad load = loadOf(segment, from / BLOCK_BYTES, (end - 1) / BLOCK_BYTES);
        if (load != null) {
            load.waiters().add(waiter);
            return index;
        }
        return next == OffsetIndex.NONE
                ? Math.min(segment.lastIndex(), log.lastIndex()) + 1
                : segment.firstIndex() + places.entryAt(next);
    }

    /** Returns the load that these blocks need, or null if they are in memory. */
    private @Nullable BlockLoad loadOf(final LogSegment segment, final int first, final int last) {
        final SegmentBlocks blocks = segment.blocks();
        for (int block = first; block <= last; block++) {
            if (isCold(segment, block)) {
                final BlockLoad load = request(segment, first, last);
                if (block == 0 || blocks.isTrusted(block - 1, ticks)) {
                    readAhead(segment, last + 1);
                }
                return load;
            }
            if (!blocks.isTrusted(block, ticks)) {
                return blocks.loadOf(block);
            }
        }
        return null;
    }

    /** Returns whether a block is neither in memory nor on its way. */
    private boolean isCold(final LogSegment segment, final int block) {
        final SegmentBlocks blocks = segment.blocks();
        if (blocks.isTrusted(block, ticks) || blocks.loadOf(block) != null) {
            return false;
        }
        Objects.requireNonNull(log.pin(segment.firstIndex()));
        try {
            if (!segment.file().mapping().isLoaded(block)) {
                return true;
            }
        } finally {
            segment.unpin();
        }
        blocks.trust(block, ticks + TRUSTED_TICKS);
        return false;
    }

    private void readAhead(final LogSegment segment, final int first) {
        final int end = Math.min(first + AHEAD_BLOCKS, segment.written() / BLOCK_BYTES);
        for (int block = first; block < end; block++) {
            if (isCold(segment, block)) {
                request(segment, block, block);
            }
        }
    }

    private BlockLoad request(final LogSegment segment, final int first, final int last) {
        final BlockLoad load = new BlockLoad(segment, first, last);
        segment.blocks().begin(load);
        Objects.requireNonNull(loader).request(load);
        return load;
    }

    /** Returns whether a peer may get more entries from files in this cycle. If not, the waiter is woken in a later one. */
    public boolean hasShare(final int peerId, final Waiter waiter) {
        // The peer must also gain on the new entries.
        if (takenBytes.get(peerId) < SHARE_BYTES + 2L * Math.max(0, tail.end() - endAtCycleStart)) {
            return true;
        }
        makeDue(waiter);
        return false;
    }

    /** Counts bytes against the share of a peer. */
    public void take(final int peerId, final int bytes) {
        takenBytes.put(peerId, takenBytes.get(peerId) + bytes);
    }

    private void makeDue(final Waiter waiter) {
        if (!waiter.isDue) {
            waiter.isDue = true;
            due.add(waiter);
        }
    }

    /** Returns whether {@link #beginCycle} has work to do. */
    public boolean isPending() {
        return !due.isEmpty() || (loader != null && loader.hasEnded());
    }

    /** Renews the shares, and wakes a few of the readers that can continue. Returns the amount of work. */
    public int beginCycle() {
        endAtCycleStart = tail.end();
        if (!takenBytes.isEmpty()) {
            takenBytes.clear();
        }
        final BlockLoader loads = Objects.requireNonNull(loader);
        for (BlockLoad load = loads.pollEnded(); load != null; load = loads.pollEnded()) {
            load.segment().blocks().end(load, ticks + TRUSTED_TICKS);
            load.waiters().forEach(this::makeDue);
        }
        final int count = Math.min(due.size(), WAKES_PER_CYCLE);
        for (int i = 0; i < count; i++) {
            final Waiter waiter = due.remove();
            waiter.isDue = false;
            waiter.action.run();
        }
        return count;
    }

    public void tick() {
        ticks++;
    }
}
