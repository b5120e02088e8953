package io.balsa.apply;

import io.balsa.disk.ScratchFile;
import io.balsa.monitoring.Logs;
import io.balsa.statemachine.StateMemory;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Lends the memory for the stored replies and events of all replicas of a node or host, and for their copies in snapshots.
 *
 * <p>The log decides what a replica stores, so a replica cannot refuse. The leader keeps the amount small ({@link ReplyRoom}). But it learns
 * the length of a reply only after the commit, and it may have more memory than this member, or run an earlier release. So pages beyond the
 * limit are in a {@link ScratchFile}, which the kernel can move to the disk. No decision of a replica depends on where a page is.
 *
 * <p>Threading: any thread. Ownership: a page belongs to its taker until {@link #give}.
 */
public final class ReplyPages {
    /** Length of a whole page. Pages are small, because allocating one fills it with zeroes, and this blocks the caller. */
    static final int PAGE_BYTES = 64 << 10;

    /** For a table that no client fills. */
    static final ReplyPages UNLIMITED = new ReplyPages(Long.MAX_VALUE, Long.MAX_VALUE, null);

    private static final System.Logger LOGGER = Logs.named(ReplyPages.class.getName());
    /** Replies get this part of the direct memory. The rest is for the state machine, and for the buffers of connections. */
    private static final int DIRECT_SHARE = 4;

    private static final int HEAP_SHARE = 8;
    /** A short page up to this length is always on the heap. It is part of what a replica costs. */
    private static final int UNCOUNTED_BYTES = 1024;

    private static final int REGION_PAGES = 64;
    private static final int REGION_BYTES = REGION_PAGES * PAGE_BYTES;

    /** The pages of one file. */
    private record Region(Deque<UnsafeBuffer> unused, Runnable free) {}

    private final long mostDirectBytes;
    private final long mostHeapBytes;
    private final @Nullable Path directory;
    private final NavigableMap<Long, Region> regionByAddress = new TreeMap<>();
    private final Set<Long> addressesWithRoom = new LinkedHashSet<>();
    private final AtomicLong directBytes = new AtomicLong();
    private final AtomicLong overflowBytes = new AtomicLong();
    private long heapBytes;
    private long fileCount;
    private boolean hasFileFailed;

    /** Creates a pool whose limits follow from the memory of this process. */
    public ReplyPages(final Path directory) {
        this(StateMemory.limitBytes() / DIRECT_SHARE, Runtime.getRuntime().maxMemory() / HEAP_SHARE, directory);
    }

    ReplyPages(final long mostDirectBytes, final long mostHeapBytes, final @Nullable Path directory) {
        this.mostDirectBytes = mostDirectBytes;
        this.mostHeapBytes = mostHeapBytes;
        this.directory = directory;
    }

    /** Returns how much memory is left before pages go to the disk, in bytes. */
    long freeBytes() {
        return mostDirectBytes - directBytes.get();
    }

    /** Returns whether takers should give back the pages that they do not need. */
    boolean isScarce() {
        return overflowBytes.get() > 0 || directBytes.get() > mostDirectBytes / 2;
    }

    /** Returns the length of the pages beyond the limit, in bytes. */
    long overflowBytes() {
        return overflowBytes.get();
    }

    /**
     * Lends a page, whose content is undefined.
     *
     * @param leastBytes at most {@link #PAGE_BYTES}; a small store gets a short page on the heap while the heap has room
     */
    synchronized UnsafeBuffer take(final int leastBytes) {
        if (leastBytes <= UNCOUNTED_BYTES || (leastBytes < PAGE_BYTES && heapBytes + leastBytes <= mostHeapBytes)) {
            final UnsafeBuffer page = new UnsafeBuffer(new byte[leastBytes]);
            count(page, 1);
            return page;
        }
        final UnsafeBuffer page = freeBytes() >= PAGE_BYTES ? tryAllocate() : null;
        final UnsafeBuffer taken = page == null ? takeOverflow() : page;
        count(taken, 1);
        return taken;
    }

    /** Takes pages back, and frees their memory. */
    void give(final List<UnsafeBuffer> pages) {
        replace(pages, () -> {});
    }

    /** Like {@link #give}, but first runs an action that copies from these pages to new ones. The new pages get the room of the old ones. */
    synchronized void replace(final List<UnsafeBuffer> pages, final Runnable copy) {
        pages.forEach(page -> count(page, -1));
        copy.run();
        pages.forEach(this::free);
    }

    private void count(final UnsafeBuffer page, final long sign) {
        if (page.byteArray() != null) {
            heapBytes += page.capacity() > UNCOUNTED_BYTES ? sign * page.capacity() : 0;
        } else if (page.byteBuffer() != null) {
            directBytes.addAndGet(sign * PAGE_BYTES);
        } else {
            overflowBytes.addAndGet(sign * PAGE_BYTES);
        }
    }

    private static @Nullable UnsafeBuffer tryAllocate() {
        // The JVM would spend half a second before it fails.
        if (StateMemory.freeBytes() < 2 * PAGE_BYTES) {
            return null;
        }
        try {
            final ByteBuffer memory = ByteBuffer.allocateDirect(PAGE_BYTES + BitUtil.CACHE_LINE_LENGTH);
            final int offset = (int) -BufferUtil.address(memory) & (BitUtil.CACHE_LINE_LENGTH - 1);
            return new UnsafeBuffer(memory, offset, PAGE_BYTES);
        } catch (final OutOfMemoryError e) {
            return null;
        }
    }

    private UnsafeBuffer takeOverflow() {
        if (addressesWithRoom.isEmpty()) {
            addRegion();
        }
        final Long address = addressesWithRoom.iterator().next();
        final Deque<UnsafeBuffer> unused =
                Objects.requireNonNull(regionByAddress.get(address)).unused();
        if (unused.size() == 1) {
            addressesWithRoom.remove(address);
        }
        return unused.remove();
    }

    private void addRegion() {
        final ByteBuffer mapped = directory == null ? null : tryMap(directory);
        if (mapped != null) {
            addRegion(BufferUtil.address(mapped), () -> BufferUtil.free(mapped));
        } else {
            // Without the memory, the replica would stop at this command, and again after each restart.
            final StateMemory memory = new StateMemory(REGION_BYTES);
            addRegion(memory.buffer().addressOffset(), memory::close);
        }
    }

    private void addRegion(final long address, final Runnable free) {
        final Region region = new Region(new ArrayDeque<>(), free);
        for (long offset = 0; offset < REGION_BYTES; offset += PAGE_BYTES) {
            region.unused().add(new UnsafeBuffer(address + offset, PAGE_BYTES));
        }
        regionByAddress.put(address, region);
        addressesWithRoom.add(address);
    }

    private @Nullable ByteBuffer tryMap(final Path folder) {
        try {
            final ByteBuffer mapped = ScratchFile.map(folder.resolve("replies-" + fileCount + ".tmp"), REGION_BYTES);
            if (fileCount++ == 0) {
                LOGGER.log(
                        Level.WARNING,
                        "stored replies exceed their memory, so the rest is on the disk, which is slower: limitBytes="
                                + mostDirectBytes + "; if this lasts, raise -XX:MaxDirectMemorySize");
            }
            hasFileFailed = false;
            return mapped;
        } catch (final IOException e) {
            if (!hasFileFailed) {
                LOGGER.log(
                        Level.WARNING,
                        "stored replies exceed their memory, and the disk does not take them: limitBytes="
                                + mostDirectBytes + ", cause=" + e
                                + "; make room on the disk, or the process may run out of memory");
            }
            hasFileFailed = true;
            return null;
        }
    }

    private void free(final UnsafeBuffer page) {
        if (page.byteBuffer() != null) {
            BufferUtil.free(page.byteBuffer());
        } else if (page.byteArray() == null) {
            final Long address = Objects.requireNonNull(regionByAddress.floorKey(page.addressOffset()));
            final Region region = Objects.requireNonNull(regionByAddress.get(address));
            region.unused().add(new UnsafeBuffer(page.addressOffset(), PAGE_BYTES));
            addressesWithRoom.add(address);
            if (region.unused().size() == REGION_PAGES) {
                addressesWithRoom.remove(address);
                regionByAddress.remove(address);
                region.free().run();
            }
        }
        // A late access then fails the bounds check, instead of touching freed memory.
        page.wrap(0, 0);
    }
}
