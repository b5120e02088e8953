package io.balsa.etcd.bolt;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.function.BiConsumer;

/**
 * Reads a bbolt file, with one entry in memory at a time. The pages have no checksums, so the reader checks each number before it uses it.
 *
 * <p>Threading: one thread. Ownership: the caller closes the file. Errors: {@link IllegalArgumentException} if the file is damaged.
 */
public final class BoltReader {
    private static final int HEADER_LENGTH = BoltFile.PAGE_HEADER_LENGTH;
    private static final int ELEMENT_LENGTH = BoltBucket.ELEMENT_LENGTH;

    /** The value of a bucket begins with its root page and a counter. If the root is 0, a leaf follows in the value. */
    private static final int BUCKET_LENGTH = 2 * Long.BYTES;

    private static final int MAX_DEPTH = 64;
    private static final int MAX_ENTRY_LENGTH = 32 << 20;

    private final FileChannel file;
    private final int pageLength;
    private final Meta meta;

    private record Meta(int pageLength, long root, long pageCount, long transaction) {}

    private interface Visitor {
        void onEntry(byte[] key, byte[] value, long valueOffset) throws IOException;
    }

    /** Reads both meta pages. Both must be intact, because the older one alone would hide the last writes. */
    public BoltReader(final FileChannel file) throws IOException {
        this.file = file;
        final Meta first = meta(0);
        pageLength = first.pageLength;
        require(Integer.bitCount(pageLength) == 1 && pageLength > 0, "invalid length of pages", 0);
        final Meta second = meta(pageLength);
        meta = first.transaction > second.transaction ? first : second;
        requireLength(meta.pageCount * pageLength);
    }

    private Meta meta(final long offset) throws IOException {
        final ByteBuffer page = read(offset, HEADER_LENGTH + BoltFile.META_LENGTH + Long.BYTES);
        final ByteBuffer fields = page.position(HEADER_LENGTH).slice().order(ByteOrder.LITTLE_ENDIAN);
        require(
                fields.getInt(0) == BoltFile.MAGIC && fields.getLong(BoltFile.META_LENGTH) == BoltFile.checksum(page),
                "wrong checksum of a meta page",
                offset);
        require(fields.getInt(4) == BoltFile.VERSION, "unknown version of the format", offset);
        return new Meta(fields.getInt(8), fields.getLong(16), fields.getLong(40), fields.getLong(48));
    }

    /** Returns the length of a page in bytes. */
    public int pageLength() {
        return pageLength;
    }

    /** Passes the keys and values of a bucket to the consumer, in key order. Returns false if there is no such bucket. */
    public boolean forEach(final String bucket, final BiConsumer<byte[], byte[]> consumer) throws IOException {
        final Walk entries = new Walk((key, value, offset) -> consumer.accept(key, value));
        new Walk((name, value, offset) -> {
                    if (bucket.equals(new String(name, UTF_8))) {
                        require(value.length >= BUCKET_LENGTH, "invalid bucket", offset);
                        final long root = ByteBuffer.wrap(value)
                                .order(ByteOrder.LITTLE_ENDIAN)
                                .getLong();
                        if (root == 0) {
                            entries.elements(offset + BUCKET_LENGTH, offset + value.length, 0);
                        } else {
                            entries.page(root, 0);
                        }
                    }
                })
                .page(meta.root, 0);
        return entries.hasStarted;
    }

    /** Returns exactly {@code length} bytes. */
    public ByteBuffer read(final long offset, final int length) throws IOException {
        final ByteBuffer bytes = BoltFile.buffer(length);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, offset + bytes.position()) < 0) {
                requireLength(offset + length);
            }
        }
        return bytes.flip();
    }

    private void requireLength(final long length) throws IOException {
        if (file.size() < length) {
            throw new IllegalArgumentException("the file is truncated: bytes=" + file.size() + ", needed=" + length);
        }
    }

    private static void require(final boolean holds, final String finding, final long offset) {
        if (!holds) {
            throw new IllegalArgumentException(finding + ": offset=" + offset);
        }
    }

    /** Visits one tree. Keys must rise and only the root may be empty, so the walk ends even if the pages form a cycle. */
    private final class Walk {
        private final Visitor visitor;
        private byte[] lastKey = {};
        private boolean hasStarted;

        Walk(final Visitor visitor) {
            this.visitor = visitor;
        }

        void page(final long id, final int depth) throws IOException {
            final long offset = id * pageLength;
            require(id > 1 && id < meta.pageCount && depth < MAX_DEPTH, "invalid reference to a page", offset);
            final ByteBuffer header = read(offset, HEADER_LENGTH);
            final long endId = id + 1 + Integer.toUnsignedLong(header.getInt(12));
            require(header.getLong(0) == id && endId <= meta.pageCount, "invalid header of a page", offset);
            elements(offset, endId * pageLength, depth);
        }

        void elements(final long start, final long end, final int depth) throws IOException {
            hasStarted = true;
            final ByteBuffer header = read(start, HEADER_LENGTH);
            final boolean isLeaf = header.getShort(8) == BoltFile.LEAF;
            final int tableLength = Short.toUnsignedInt(header.getShort(10)) * ELEMENT_LENGTH;
            long content = start + HEADER_LENGTH + tableLength;
            require(
                    (isLeaf || header.getShort(8) == BoltFile.BRANCH)
                            && content <= end
                            && (tableLength > 0 || (isLeaf && depth == 0)),
                    "invalid header of a page",
                    start);
            final ByteBuffer table = read(start + HEADER_LENGTH, tableLength);
            for (int at = 0; at < tableLength; at += ELEMENT_LENGTH) {
                // A leaf has: flags, distance to the key, key length, value length. A branch has: distance, key length,
                // child.
                final int distanceAt = isLeaf ? at + 4 : at;
                final int keyLength = table.getInt(distanceAt + 4);
                final int valueLength = isLeaf ? table.getInt(at + 12) : 0;
                final long length = Integer.toUnsignedLong(keyLength) + Integer.toUnsignedLong(valueLength);
                final long element = start + HEADER_LENGTH + at;
                require(
                        element + table.getInt(distanceAt) == content
                                && length <= Math.min(MAX_ENTRY_LENGTH, end - content),
                        "invalid element of a page",
                        element);
                if (isLeaf) {
                    entry(content, keyLength, valueLength);
                } else {
                    page(table.getLong(at + 8), depth + 1);
                }
                content += length;
            }
        }

        private void entry(final long offset, final int keyLength, final int valueLength) throws IOException {
            final byte[] key = read(offset, keyLength).array();
            require(Arrays.compareUnsigned(lastKey, key) < 0, "keys are out of order", offset);
            lastKey = key;
            visitor.onEntry(key, read(offset + keyLength, valueLength).array(), offset + keyLength);
        }
    }
}
