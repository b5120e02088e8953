package io.balsa.etcd.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes a new bbolt file. The file is complete after {@link #finish}.
 *
 * <p>Threading: one thread. Ownership: the caller closes the file.
 */
public final class BoltFile {
    static final int PAGE_LENGTH = 4096;
    static final int PAGE_HEADER_LENGTH = 16;
    static final int BRANCH = 1;
    static final int LEAF = 2;

    private static final int META = 4;
    private static final int FREE_PAGES = 16;
    static final int META_LENGTH = 56;
    static final int MAGIC = 0xED0CDAED;
    static final int VERSION = 2;
    private static final long FREE_PAGES_ID = 2;
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final ScratchFile file;
    private final Map<String, Long> buckets = new TreeMap<>();
    private long nextPage = FREE_PAGES_ID + 1;

    /** @param file an empty file */
    public BoltFile(final ScratchFile file) {
        this.file = file;
    }

    /** Starts a bucket. Only one bucket may be open at a time. */
    public BoltBucket bucket(final String name) {
        return new BoltBucket(this, root -> buckets.put(name, root));
    }

    /** Writes the names of the buckets, and then the meta pages. */
    public void finish() throws IOException {
        final long[] root = new long[1];
        final BoltBucket names = new BoltBucket(this, page -> root[0] = page);
        for (final Map.Entry<String, Long> bucket : buckets.entrySet()) {
            names.addBucket(bucket.getKey(), bucket.getValue());
        }
        names.finish();
        write(buffer(PAGE_LENGTH), FREE_PAGES_ID, FREE_PAGES, 0);
        for (int id = 0; id < 2; id++) {
            final ByteBuffer page = buffer(PAGE_LENGTH);
            page.position(PAGE_HEADER_LENGTH);
            page.putInt(MAGIC).putInt(VERSION).putInt(PAGE_LENGTH).putInt(0);
            page.putLong(root[0]).putLong(0);
            page.putLong(FREE_PAGES_ID).putLong(nextPage).putLong(id);
            page.putLong(checksum(page));
            write(page, id, META, 0);
        }
    }

    static long checksum(final ByteBuffer page) {
        long hash = FNV_OFFSET;
        for (int i = 0; i < META_LENGTH; i++) {
            hash = (hash ^ (page.get(PAGE_HEADER_LENGTH + i) & 0xFF)) * FNV_PRIME;
        }
        return hash;
    }

    /** Returns a buffer for pages. */
    static ByteBuffer buffer(final int length) {
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Writes a page with its overflow pages. Returns the number of the first page. */
    long append(final ByteBuffer pages, final int kind, final int elementCount) throws IOException {
        final long id = nextPage;
        nextPage += pages.capacity() / PAGE_LENGTH;
        write(pages, id, kind, elementCount);
        return id;
    }

    private void write(final ByteBuffer pages, final long id, final int kind, final int elementCount)
            throws IOException {
        pages.putLong(0, id)
                .putShort(8, (short) kind)
                .putShort(10, (short) elementCount)
                .putInt(12, pages.capacity() / PAGE_LENGTH - 1);
        file.write(id * PAGE_LENGTH, pages.array());
    }
}
