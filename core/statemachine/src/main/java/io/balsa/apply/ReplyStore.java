package io.balsa.apply;

import io.balsa.statemachine.StateHash;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Off-heap memory for stored replies of any length. Each reply is a chain of small blocks, so there is no fragmentation.
 *
 * <pre>
 *   chunk         | body 0 | body 1 | body 2 | ...                   ... | next 2 | next 1 | next 0 |
 *
 *                 0          4          8                           60
 *   first body    | status   | length   | reply bytes ...           |
 *   further body  | reply bytes ...                                 |
 * </pre>
 *
 * <p>The id of a reply is the index of its first block. Block 0 is never used, so the id 0 means "no reply". Free
 * blocks are also connected through {@code next}. These links lie close together, because a body has usually left the processor's cache
 * when its block is freed or taken.
 *
 * <p>If there are no free blocks, the store takes a chunk of memory from the {@link ReplyPages}, and keeps it for reuse. Without reserved
 * memory, the first chunk grows from a few blocks. To become smaller, a store must {@link #moveTo} a new one.
 *
 * <p>Threading: one thread. Ownership: buffers are borrowed for the call.
 */
final class ReplyStore {
    /** Value for no reply. */
    static final int NONE = 0;
    /**
     * Length of a block in bytes. The number of used blocks decides which sessions are evicted. So all replicas must use the same value.
     */
    static final int BLOCK_LENGTH = 64;

    private static final int CHUNK_LENGTH = ReplyPages.PAGE_BYTES;
    private static final int BLOCKS_PER_CHUNK = CHUNK_LENGTH / BLOCK_LENGTH;
    private static final int CHUNK_SHIFT = Integer.numberOfTrailingZeros(BLOCKS_PER_CHUNK);
    private static final int BLOCK_MASK = BLOCKS_PER_CHUNK - 1;

    private static final int LINK_LENGTH = Integer.BYTES;
    private static final int BODY_LENGTH = BLOCK_LENGTH - LINK_LENGTH;
    private static final int STATUS_OFFSET = 0;
    private static final int LENGTH_OFFSET = 4;
    private static final int FIRST_DATA_OFFSET = 8;
    private static final int FIRST_DATA_LENGTH = BODY_LENGTH - FIRST_DATA_OFFSET;

    /** A store keeps this much memory, and releases more only if less than an eighth is in use. So a steady load releases nothing. */
    private static final int KEPT_BYTES = 1 << 20;

    private static final int SPARSE_PART = 8;

    private static final UnsafeBuffer[] NO_CHUNKS = {};

    private final ReplyPages pages;
    private UnsafeBuffer[] chunks = NO_CHUNKS;
    /** First block in the chain of free blocks. */
    private int freeBlock = NONE;
    /** Lowest block that was never used. All blocks from here on are unused memory. */
    private int freshBlock = NONE + 1;

    private long usedBlocks;
    private volatile long reservedBytes;

    /** Reserves memory in advance. As long as the replies fit into it, the store never waits for the operating system. */
    ReplyStore(final ReplyPages pages, final long initialBytes) {
        this.pages = pages;
        if (initialBytes < 0) {
            throw new IllegalArgumentException("initial reply memory is negative: bytes=" + initialBytes);
        }
        while (reservedBytes() < initialBytes) {
            addChunk();
        }
    }

    /** Returns the total length of the blocks for a reply of this length, in bytes. */
    static int storedBytes(final int replyLength) {
        final int further = Math.max(0, replyLength - FIRST_DATA_LENGTH);
        return BLOCK_LENGTH * (1 + (further + BODY_LENGTH - 1) / BODY_LENGTH);
    }

    ReplyPages pages() {
        return pages;
    }

    /** Returns the length of all used blocks in bytes. */
    long usedBytes() {
        return usedBlocks * BLOCK_LENGTH;
    }

    /** Returns the size of all allocated memory in bytes. Any thread may call this. */
    long reservedBytes() {
        return reservedBytes;
    }

    /** Returns whether most of the memory is unused, and others need it. */
    boolean isSparse() {
        return reservedBytes > KEPT_BYTES && usedBytes() < reservedBytes / SPARSE_PART && pages.isScarce();
    }

    /** Stores a copy of a reply and returns its id. */
    int store(final int status, final DirectBuffer source, final int offset, final int length) {
        final int first = takeBlock();
        final MutableDirectBuffer chunk = chunkOf(first);
        final int position = positionOf(first);
        chunk.putInt(position + STATUS_OFFSET, status);
        chunk.putInt(position + LENGTH_OFFSET, length);
        int copied = Math.min(length, FIRST_DATA_LENGTH);
        chunk.putBytes(position + FIRST_DATA_OFFSET, source, offset, copied);
        int block = first;
        while (copied < length) {
            final int before = block;
            block = takeBlock();
            link(before, block);
            final int part = Math.min(length - copied, BODY_LENGTH);
            chunkOf(block).putBytes(positionOf(block), source, offset + copied, part);
            copied += part;
        }
        link(block, NONE);
        return first;
    }

    /** Releases the blocks of a reply. */
    void free(final int reply) {
        int block = reply;
        int last = reply;
        while (block != NONE) {
            usedBlocks--;
            last = block;
            block = next(block);
        }
        link(last, freeBlock);
        freeBlock = reply;
    }

    int status(final int reply) {
        return chunkOf(reply).getInt(positionOf(reply) + STATUS_OFFSET);
    }

    int length(final int reply) {
        return chunkOf(reply).getInt(positionOf(reply) + LENGTH_OFFSET);
    }

    /** Returns the total length of a reply's blocks in bytes. */
    long usedBytes(final int reply) {
        return storedBytes(length(reply));
    }

    /** Copies the bytes of a reply to {@code target}, which must have space for {@link #length} bytes. */
    void copyTo(final int reply, final MutableDirectBuffer target, final int offset) {
        final int length = length(reply);
        int copied = Math.min(length, FIRST_DATA_LENGTH);
        target.putBytes(offset, chunkOf(reply), positionOf(reply) + FIRST_DATA_OFFSET, copied);
        int block = next(reply);
        while (copied < length) {
            final int part = Math.min(length - copied, BODY_LENGTH);
            target.putBytes(offset + copied, chunkOf(block), positionOf(block), part);
            copied += part;
            block = next(block);
        }
    }

    /** Returns whether a reply has these bytes. */
    boolean matches(final int reply, final DirectBuffer other, final int offset, final int length) {
        if (length(reply) != length) {
            return false;
        }
        int done = 0;
        for (int block = reply, start = FIRST_DATA_OFFSET; done < length; block = next(block)) {
            final UnsafeBuffer chunk = chunkOf(block);
            final int end = Math.min(length, done + BODY_LENGTH - start);
            final int shift = positionOf(block) + start - done;
            for (; done <= end - Long.BYTES; done += Long.BYTES) {
                if (chunk.getLong(shift + done) != other.getLong(offset + done)) {
                    return false;
                }
            }
            for (; done < end; done++) {
                if (chunk.getByte(shift + done) != other.getByte(offset + done)) {
                    return false;
                }
            }
            start = 0;
        }
        return true;
    }

    /** Returns a hash of the status, length and bytes of a reply, combined with the hash {@code seed}. */
    long hash(final int reply, final long seed) {
        final int length = length(reply);
        long hash = StateHash.mix(StateHash.mix(seed, status(reply)), length);
        int done = Math.min(length, FIRST_DATA_LENGTH);
        hash = StateHash.mix(hash, chunkOf(reply), positionOf(reply) + FIRST_DATA_OFFSET, done);
        int block = next(reply);
        while (done < length) {
            final int part = Math.min(length - done, BODY_LENGTH);
            hash = StateHash.mix(hash, chunkOf(block), positionOf(block), part);
            done += part;
            block = next(block);
        }
        return hash;
    }

    /** Stores a copy of a reply of another store, and returns its id in this one. */
    int storeFrom(final ReplyStore source, final int reply) {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[source.length(reply)]);
        source.copyTo(reply, bytes, 0);
        return store(source.status(reply), bytes, 0, bytes.capacity());
    }

    /** Gives all memory back, after the mover has copied the replies that it needs to a new store. Returns that store. */
    ReplyStore moveTo(final Consumer<ReplyStore> mover) {
        final ReplyStore target = new ReplyStore(pages, 0);
        pages.replace(List.of(chunks), () -> mover.accept(target));
        return target;
    }

    private int takeBlock() {
        usedBlocks++;
        final int reused = freeBlock;
        if (reused != NONE) {
            freeBlock = next(reused);
            return reused;
        }
        if (chunks.length == 0) {
            chunks = new UnsafeBuffer[] {pages.take(4 * BLOCK_LENGTH)};
            reservedBytes = chunks[0].capacity();
        } else if (freshBlock >> CHUNK_SHIFT == chunks.length) {
            addChunk();
        } else if (chunks.length == 1 && freshBlock == chunks[0].capacity() / BLOCK_LENGTH) {
            growFirstChunk();
        }
        return freshBlock++;
    }

    private void growFirstChunk() {
        final UnsafeBuffer full = chunks[0];
        final UnsafeBuffer larger = pages.take(2 * full.capacity());
        final int bodyBytes = freshBlock * BODY_LENGTH;
        final int linkBytes = freshBlock * LINK_LENGTH;
        larger.putBytes(0, full, 0, bodyBytes);
        larger.putBytes(larger.capacity() - linkBytes, full, bodyBytes, linkBytes);
        pages.give(List.of(full));
        chunks[0] = larger;
        reservedBytes = larger.capacity();
    }

    private void addChunk() {
        if (chunks.length > Integer.MAX_VALUE >> CHUNK_SHIFT) {
            throw new IllegalStateException("no more space for replies: reservedBytes=" + reservedBytes()
                    + "; lower session.window, session.max or session.reply.bytes");
        }
        final UnsafeBuffer[] more = Arrays.copyOf(chunks, chunks.length + 1);
        more[chunks.length] = pages.take(CHUNK_LENGTH);
        chunks = more;
        reservedBytes = (long) more.length * CHUNK_LENGTH;
    }

    private int next(final int block) {
        final UnsafeBuffer chunk = chunkOf(block);
        return chunk.getInt(linkOf(chunk, block));
    }

    private void link(final int block, final int next) {
        final UnsafeBuffer chunk = chunkOf(block);
        chunk.putInt(linkOf(chunk, block), next);
    }

    private static int linkOf(final UnsafeBuffer chunk, final int block) {
        return chunk.capacity() - LINK_LENGTH * ((block & BLOCK_MASK) + 1);
    }

    private UnsafeBuffer chunkOf(final int block) {
        return chunks[block >> CHUNK_SHIFT];
    }

    private static int positionOf(final int block) {
        return (block & BLOCK_MASK) * BODY_LENGTH;
    }
}
