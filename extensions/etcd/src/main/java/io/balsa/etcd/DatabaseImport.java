package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.codec.PrintableText;
import io.balsa.etcd.DatabaseExport.StoredLease;
import io.balsa.etcd.KvMessages.KeyValue;
import io.balsa.etcd.bolt.BoltReader;
import io.balsa.etcd.call.StatusException;
import io.balsa.etcd.protobuf.BinaryReader;
import io.balsa.etcd.protobuf.InvalidMessageException;
import io.balsa.etcd.protobuf.MessageType;
import io.balsa.kv.EtcdFormats;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvRightsCodec;
import io.balsa.kv.store.RevisionStore;
import io.balsa.kv.store.StoreImport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads a database of etcd into a store: the records with their history, the leases, and the rights. A snapshot is such a database,
 * followed by its SHA-256 hash. This class is internal.
 *
 * <p>Threading: stateless; blocks on the disk.
 */
public final class DatabaseImport implements EtcdFormats {
    private static final int PIECE_LENGTH = 64 << 10;
    private static final MessageType<KeyValue> RECORD = MessageType.of(KeyValue.class);

    /** These versions store records, leases and users alike. A file from before 3.6 has no version, or an empty one during its upgrade. */
    private static final Pattern KNOWN_VERSIONS = Pattern.compile("(3\\.[4-7]\\.\\d+)?");

    /** Creates the reader. */
    public DatabaseImport() {}

    @Override
    public boolean read(
            final Path path, final KvStateMachine store, final Consumer<byte[]> commands, final LongConsumer progress)
            throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            final FileTime changed = Files.getLastModifiedTime(path);
            final BoltReader file = new BoltReader(channel);
            verify(file, channel.size(), progress);
            readAll(file, "meta", DatabaseImport::requireKnownVersion);
            final StoreImport changes = new StoreImport(store.parts().store, compactedRevision(file));
            readAll(file, "key", (key, value) -> {
                addChange(changes, key, value);
                progress.accept(value.length);
            });
            changes.finish();
            readAll(file, "lease", (key, value) -> commands.accept(grant(key, value)));
            setRights(DatabaseRights.read(file), commands);
            if (!changed.equals(Files.getLastModifiedTime(path))) {
                throw new IOException("the file has changed meanwhile; stop etcd, or use etcdctl snapshot save");
            }
            return channel.size() % file.pageLength() > 0;
        } catch (final UncheckedIOException e) {
            throw e.getCause();
        } catch (final StatusException e) {
            throw new IOException("a permission is not supported: " + e.getMessage() + "; revoke it in etcd", e);
        } catch (final IllegalArgumentException | InvalidMessageException e) {
            throw new IOException(
                    e.getMessage() + "; the file is damaged, so save a new snapshot or use another member's file", e);
        }
    }

    /** Checks the hash, if the file has one. */
    private static void verify(final BoltReader file, final long size, final LongConsumer progress) throws IOException {
        final MessageDigest hash = DatabaseExport.newHash();
        final int hashLength = (int) (size % file.pageLength());
        final long length = size - hashLength;
        if (hashLength != 0 && hashLength != hash.getDigestLength()) {
            throw new IllegalArgumentException("the file is truncated or has extra bytes: bytes=" + size);
        }
        for (long offset = 0; offset < length; offset += PIECE_LENGTH) {
            final byte[] piece = file.read(offset, (int) Math.min(PIECE_LENGTH, length - offset))
                    .array();
            hash.update(piece);
            progress.accept(piece.length);
        }
        final String expected =
                HexFormat.of().formatHex(file.read(length, hashLength).array());
        final String found = HexFormat.of().formatHex(hash.digest());
        if (hashLength > 0 && !found.equals(expected)) {
            throw new IllegalArgumentException("wrong checksum: expected=" + expected + ", found=" + found);
        }
    }

    private static void requireKnownVersion(final byte[] key, final byte[] value) {
        if (new String(key, UTF_8).equals("storageVersion")
                && !KNOWN_VERSIONS.matcher(new String(value, UTF_8)).matches()) {
            throw new UncheckedIOException(new IOException("unknown storage version: expected=3.4 to 3.7, found="
                    + PrintableText.bytes(new UnsafeBuffer(value), 0, value.length)
                    + "; use a newer release of Balsa, or downgrade etcd and save a new snapshot"));
        }
    }

    /** A compaction that is only scheduled counts, too: it may have removed some records, and etcd would finish it. */
    private static long compactedRevision(final BoltReader file) throws IOException {
        final List<Long> revisions = new ArrayList<>(List.of(RevisionStore.NEVER_COMPACTED));
        readAll(file, "meta", (key, value) -> {
            if (Set.of("finishedCompactRev", "scheduledCompactRev").contains(new String(key, UTF_8))) {
                revisions.add(revision(value));
            }
        });
        return Collections.max(revisions);
    }

    private static void addChange(final StoreImport changes, final byte[] place, final byte[] value) {
        final long revision = revision(place);
        changes.moveTo(revision);
        if (value.length == 0) {
            // Such an entry only raises the revision. An export writes it, and so does etcdutl with --bump-revision.
            return;
        }
        final KeyValue record = BinaryReader.read(RECORD, value);
        final byte[] key = record.key();
        final boolean isDelete = place.length > DatabaseExport.REVISION_LENGTH;
        final boolean isPut = record.modRevision() == revision
                && record.version() > 0
                && record.createRevision() > 0
                && record.createRevision() <= revision;
        if (key.length == 0 || isDelete == isPut) {
            throw new IllegalArgumentException("invalid record: revision=" + revision);
        }
        if (key.length > KvRequestLayout.MAX_KEY_LENGTH || record.value().length > KvRequestLayout.MAX_VALUE_LENGTH) {
            throw new UncheckedIOException(
                    new IOException(
                            "a key or value is too long: key="
                                    + PrintableText.bytes(new UnsafeBuffer(key), 0, key.length)
                                    + ", valueBytes=" + record.value().length + ", limits="
                                    + KvRequestLayout.MAX_KEY_LENGTH + "/" + KvRequestLayout.MAX_VALUE_LENGTH
                                    + "; delete the key in etcd, compact to a later revision with --physical, and save a new snapshot"));
        }
        if (isDelete) {
            changes.delete(key);
        } else {
            changes.put(key, record.value(), record.createRevision(), record.version(), record.lease());
        }
    }

    private static long revision(final byte[] bytes) {
        if (bytes.length < DatabaseExport.REVISION_LENGTH || bytes[Long.BYTES] != '_') {
            throw new IllegalArgumentException(
                    "invalid revision: bytes=" + PrintableText.bytes(new UnsafeBuffer(bytes), 0, bytes.length));
        }
        return ByteBuffer.wrap(bytes).getLong();
    }

    /** The lease gets its whole time to live, as after a restart of etcd. */
    private static byte[] grant(final byte[] key, final byte[] value) {
        final StoredLease lease = BinaryReader.read(MessageType.of(StoredLease.class), value);
        if (key.length != Long.BYTES || lease.id() != ByteBuffer.wrap(key).getLong() || lease.id() == 0) {
            throw new IllegalArgumentException("invalid lease: id=" + Long.toHexString(lease.id()));
        }
        return KvLeaseLayout.grant(
                lease.id(), Math.min(TimeUnit.SECONDS.toMillis(Math.max(1, lease.ttl())), KvLeaseLayout.MAX_TTL_MS));
    }

    /** Must be the last step, because enabled rights reject further commands. */
    private static void setRights(final KvRights rights, final Consumer<byte[]> commands) {
        if (rights.isEnabled()) {
            commands.accept(KvLogins.request(KvRequestLayout.SET_STRICT, 1, new byte[0]));
        }
        if (!rights.equals(KvRights.NONE)) {
            commands.accept(KvLogins.request(KvRequestLayout.CHANGE_RIGHTS, KvRightsCodec.encode(rights)));
        }
    }

    private static void readAll(final BoltReader file, final String bucket, final BiConsumer<byte[], byte[]> consumer)
            throws IOException {
        if (!file.forEach(bucket, consumer)) {
            throw new IllegalArgumentException("a bucket of etcd is missing: name=" + bucket);
        }
    }
}
