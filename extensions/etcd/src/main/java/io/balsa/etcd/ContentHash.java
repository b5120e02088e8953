package io.balsa.etcd;

import io.balsa.kv.KvRecord;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A hash of all records that this node has at a revision. The hash is equal on all members that have the same data.
 *
 * @param revision revision of the hashed records
 */
record ContentHash(int hash, long revision) {
    /**
     * Reads all records and computes their hash. Blocks.
     *
     * @param revision the revision, or 0 for the newest revision of this node
     */
    static ContentHash of(final StoreAccess store, final long revision) {
        final CRC32C hash = new CRC32C();
        // Start with a constant byte. Otherwise an empty store would have the hash 0, and Protocol Buffers would omit
        // the hash from the answer.
        hash.update(1);
        final ByteBuffer numbers = ByteBuffer.allocate(4 * Long.BYTES);
        final AllRecords records = new AllRecords(store, revision);
        for (KvRecord found = records.next(); found != null; found = records.next()) {
            hash.update(found.key());
            hash.update(found.value());
            hash.update(numbers.clear()
                    .putLong(found.createRevision())
                    .putLong(found.modRevision())
                    .putLong(found.changeCount())
                    .putLong(found.leaseId())
                    .flip());
        }
        return new ContentHash((int) hash.getValue(), records.revision());
    }
}
