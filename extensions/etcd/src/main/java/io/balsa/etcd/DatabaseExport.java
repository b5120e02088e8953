package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.etcd.KvMessages.KeyValue;
import io.balsa.etcd.bolt.BoltBucket;
import io.balsa.etcd.bolt.BoltFile;
import io.balsa.etcd.bolt.EntrySorter;
import io.balsa.etcd.bolt.ScratchFile;
import io.balsa.etcd.protobuf.BinaryWriter;
import io.balsa.etcd.protobuf.MessageType;
import io.balsa.kv.KvLease;
import io.balsa.kv.KvRecord;
import io.balsa.kv.protocol.KvLeaseLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the records of the store at one revision, the leases and the rights to a file that etcd can restore. The file does not contain
 * the history before this revision.
 *
 * <p>etcd stores its records in the order of their revisions. This store returns them in key order. So the records are sorted in a
 * temporary file, and so are the leases. The heap that an export needs does not depend on their number.
 *
 * <p>Threading: one thread; the methods block.
 */
final class DatabaseExport {
    static final int REVISION_LENGTH = 17;
    private static final long MS_PER_S = 1000;
    private static final long ENDED_TTL_S = 1;
    private static final int SORT_BYTES = 4 << 20;

    private final StoreAccess access;
    /** The encoded records, by revision. */
    private final EntrySorter records;
    /** The encoded leases, by id. Of several entries with the same id, the last one counts. */
    private final EntrySorter leases;

    /** A lease as etcd stores it. */
    record StoredLease(long id, long ttl, long remainingTtl) {}

    private DatabaseExport(final StoreAccess access, final ScratchFile unsorted) {
        this.access = access;
        records = new EntrySorter(unsorted, SORT_BYTES);
        leases = new EntrySorter(unsorted, SORT_BYTES);
    }

    /**
     * Writes the export to a temporary file, which the caller closes.
     *
     * @param access access to the store, with the rights of the client
     * @param folders places for temporary files; if a folder is read-only or too small, the export starts again in the next one
     * @param spareBytes space to leave free on the disk
     * @throws IOException if no folder can take the files
     */
    static ScratchFile write(final StoreAccess access, final List<Path> folders, final long spareBytes)
            throws IOException {
        final List<String> causes = new ArrayList<>();
        for (final Path folder : folders) {
            try (ScratchFile unsorted = new ScratchFile(folder, spareBytes)) {
                return new DatabaseExport(access, unsorted).fill(new ScratchFile(folder, spareBytes));
            } catch (final IOException e) {
                causes.add(e.toString());
            }
        }
        throw new IOException("cannot write temporary files: folders=" + folders + ", causes=" + causes
                + "; free some space, or start the node with another -Djava.io.tmpdir");
    }

    /** Returns a digest for the hash that follows the database in a snapshot. */
    static MessageDigest newHash() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available, although Java requires it", e);
        }
    }

    private ScratchFile fill(final ScratchFile database) throws IOException {
        try {
            final long revision = readRecords();
            readLeases();
            final BoltFile file = new BoltFile(database);
            writeRecords(revision, file.bucket("key"));
            writeLeases(file.bucket("lease"));
            DatabaseRights.write(AuthService.users(access, ReadMode.LOCAL).read(), file);
            final BoltBucket meta = file.bucket("meta");
            meta.add(HttpPage.utf8("consistent_index"), new byte[Long.BYTES]);
            meta.add(HttpPage.utf8("finishedCompactRev"), revision(revision, 0));
            meta.finish();
            file.finish();
            return database;
        } catch (final IOException | RuntimeException | Error e) {
            database.close();
            throw e;
        }
    }

    /** Returns the revision at which the records were read. */
    private long readRecords() throws IOException {
        final MessageType<KeyValue> type = MessageType.of(KeyValue.class);
        final AllRecords all = new AllRecords(access, 0);
        for (KvRecord found = all.next(); found != null; found = all.next()) {
            records.add(found.modRevision(), BinaryWriter.toBytes(type, Translation.keyValue(found)));
            if (found.leaseId() != 0) {
                // Add a placeholder for the lease, because the lease may end before this export reads the leases. If
                // the file lacked the lease, etcd would keep the key forever.
                addLease(found.leaseId(), ENDED_TTL_S);
            }
        }
        return all.revision();
    }

    private void writeRecords(final long revision, final BoltBucket bucket) throws IOException {
        records.sort();
        long last = 0;
        long position = 0;
        for (EntrySorter.Entry entry = records.next(); entry != null; entry = records.next()) {
            position = entry.number() == last ? position + 1 : 0;
            last = entry.number();
            bucket.add(revision(last, position), entry.value());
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

    private void readLeases() throws IOException {
        long lastId = 0;
        byte[] response;
        do {
            response =
                    access.query(KvLeaseLayout.leases(lastId), ReadMode.LOCAL).join();
            for (final KvLease lease : KvLeaseLayout.decodeLeases(response)) {
                addLease(lease.id(), lease.ttlMs() / MS_PER_S);
                lastId = lease.id();
            }
        } while (KvLeaseLayout.hasMore(response));
    }

    private void addLease(final long id, final long ttlS) throws IOException {
        leases.add(id, BinaryWriter.toBytes(MessageType.of(StoredLease.class), new StoredLease(id, ttlS, 0)));
    }

    private void writeLeases(final BoltBucket bucket) throws IOException {
        leases.sort();
        EntrySorter.Entry lease = leases.next();
        while (lease != null) {
            final EntrySorter.Entry next = leases.next();
            if (next == null || next.number() != lease.number()) {
                bucket.add(
                        ByteBuffer.allocate(Long.BYTES).putLong(lease.number()).array(), lease.value());
            }
            lease = next;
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
}
