package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.etcd.KvMessages.KeyValue;
import io.balsa.etcd.bolt.BoltBucket;
import io.balsa.etcd.bolt.BoltFile;
import io.balsa.etcd.protobuf.BinaryWriter;
import io.balsa.etcd.protobuf.MessageType;
import io.balsa.kv.KvLease;
import io.balsa.kv.KvLeaseLayout;
import io.balsa.kv.KvRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Writes the records of the store at one revision to a file that etcd can restore. The file does not contain the history before this
 * revision.
 *
 * <p>etcd stores its records in the order of their revisions. This store returns them in key order. So the records are first written to a
 * temporary file, and then copied in the order of their revisions.
 *
 * <p>Threading: one thread; the methods block.
 */
final class DatabaseExport {
    private static final int REVISION_LENGTH = 17;
    private static final long MS_PER_S = 1000;
    private static final long ENDED_TTL_S = 1;

    private final StoreAccess access;
    private final List<Place> places = new ArrayList<>();
    /** The time to live in seconds, by lease id. The ids are sorted as unsigned numbers, as in etcd's database. */
    private final Map<Long, Long> leases = new TreeMap<>(Long::compareUnsigned);

    /** Where a record is in the temporary file. */
    private record Place(long revision, long offset, int length) {}

    /** A lease as etcd stores it. */
    private record StoredLease(long id, long ttl, long remainingTtl) {}

    /** @param access access to the store, with all rights */
    DatabaseExport(final StoreAccess access) {
        this.access = access;
    }

    /**
     * Writes the export to a temporary file. The file is deleted when the returned channel is closed.
     *
     * @throws IOException if there is no room for temporary files
     */
    FileChannel write() throws IOException {
        final FileChannel database = temporaryFile();
        try (FileChannel records = temporaryFile()) {
            final long revision = readRecords(records);
            final BoltFile file = new BoltFile(database);
            writeRecords(records, revision, file.bucket("key"));
            writeLeases(file.bucket("lease"));
            final BoltBucket meta = file.bucket("meta");
            meta.add(HttpPage.utf8("consistent_index"), new byte[Long.BYTES]);
            meta.add(HttpPage.utf8("finishedCompactRev"), revision(revision, 0));
            meta.finish();
            file.finish();
            return database;
        } catch (final IOException | RuntimeException e) {
            database.close();
            throw e;
        }
    }

    private static FileChannel temporaryFile() throws IOException {
        final Path path = Files.createTempFile("balsa-etcd", ".db");
        return FileChannel.open(
                path, Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE));
    }

    /** Copies all records to a file, and stores their positions. Returns the revision at which the records were read. */
    private long readRecords(final FileChannel file) throws IOException {
        final MessageType<KeyValue> type = MessageType.of(KeyValue.class);
        final AllRecords records = new AllRecords(access, 0);
        long offset = 0;
        for (KvRecord found = records.next(); found != null; found = records.next()) {
            final byte[] bytes = BinaryWriter.toBytes(type, Translation.keyValue(found));
            writeAll(file, bytes, offset);
            places.add(new Place(found.modRevision(), offset, bytes.length));
            offset += bytes.length;
            if (found.leaseId() != 0) {
                // Add a placeholder for the lease, because the lease may end before this export reads the leases. If
                // the file lacked the lease, etcd would keep the key forever.
                leases.put(found.leaseId(), ENDED_TTL_S);
            }
        }
        return records.revision();
    }

    private void writeRecords(final FileChannel records, final long revision, final BoltBucket bucket)
            throws IOException {
        places.sort(Comparator.comparingLong(Place::revision));
        long last = 0;
        long position = 0;
        for (final Place place : places) {
            position = place.revision == last ? position + 1 : 0;
            last = place.revision;
            final ByteBuffer bytes = ByteBuffer.allocate(place.length);
            while (bytes.hasRemaining()) {
                if (records.read(bytes, place.offset + bytes.position()) < 0) {
                    throw new IOException("the temporary file is cut off: offset=" + place.offset);
                }
            }
            bucket.add(revision(place.revision, position), bytes.array());
        }
        if (last < revision) {
            // The newest change was a delete. Add a delete marker with this revision, because etcd takes its current
            // revision from the last record in the file.
            final byte[] deleted = ByteBuffer.allocate(REVISION_LENGTH + 1)
                    .put(revision(revision, 0))
                    .put((byte) 't')
                    .array();
            bucket.add(deleted, new byte[0]);
        }
        bucket.finish();
    }

    private void writeLeases(final BoltBucket bucket) throws IOException {
        long lastId = 0;
        byte[] response;
        do {
            response =
                    access.query(KvLeaseLayout.leases(lastId), ReadMode.LOCAL).join();
            for (final KvLease lease : KvLeaseLayout.decodeLeases(response)) {
                leases.put(lease.id(), lease.ttlMs() / MS_PER_S);
                lastId = lease.id();
            }
        } while (KvLeaseLayout.hasMore(response));
        for (final Map.Entry<Long, Long> lease : leases.entrySet()) {
            final StoredLease stored = new StoredLease(lease.getKey(), lease.getValue(), 0);
            bucket.add(
                    ByteBuffer.allocate(Long.BYTES).putLong(stored.id()).array(),
                    BinaryWriter.toBytes(MessageType.of(StoredLease.class), stored));
        }
        bucket.finish();
    }

    /** Encodes a revision in the format that etcd uses for the keys in its database. */
    private static byte[] revision(final long revision, final long position) {
        return ByteBuffer.allocate(REVISION_LENGTH)
                .putLong(revision)
                .put((byte) '_')
                .putLong(position)
                .array();
    }

    private static void writeAll(final FileChannel file, final byte[] bytes, final long offset) throws IOException {
        final ByteBuffer buffer = ByteBuffer.wrap(bytes);
        while (buffer.hasRemaining()) {
            file.write(buffer, offset + buffer.position());
        }
    }
}
