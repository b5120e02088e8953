package io.balsa.log.state;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.codec.sbe.storage.PeerIndexDecoder;
import io.balsa.codec.sbe.storage.PeerIndexEncoder;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageFormat;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.format.SegmentLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.collections.Int2IntHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Stores the last log index that each other member has reported, as one {@link StoredRecord} per member, in any order.
 *
 * <p>Records are overwritten in place without a sync, so they do not delay the syncs of the log. They survive the end of the process. A
 * power cut can lose the changes since the last sync, and the file then has an earlier value. That is still enough to notice that a member
 * has lost all its data. So the callers sync the file only after the first report of each member, and then every few seconds.
 *
 * <p>A missing, damaged or unreadable record means that the index is unknown, until the member reports it again.
 *
 * <p>The file is created with its first record. So a node that has no such file yet can start even if its disk is full.
 *
 * <p>One more record holds the {@link CommitMark}, under an id that no member has. The term and the starts follow its block.
 *
 * <p>Threading: any thread. Errors: {@link StorageException}, and {@link IOException} for a failed write.
 */
public final class PeerIndexFile implements AutoCloseable {
    private static final int UNKNOWN = -1;
    private static final int COMMIT_ID = -3;
    private static final int TERM_OFFSET =
            StoredRecord.MESSAGE_OFFSET + MessageHeaderEncoder.ENCODED_LENGTH + PeerIndexEncoder.BLOCK_LENGTH;
    private static final int STARTS_OFFSET = TERM_OFFSET + Long.BYTES;
    private static final int PAGE_SLOTS = SegmentLayout.PAGE_LENGTH / StoredRecord.LENGTH;

    private final Disk disk;
    private final Path path;
    private final StorageIdentity identity;
    private final StoredRecord record = new StoredRecord();
    private final PeerIndexEncoder encoder = new PeerIndexEncoder();
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    /** The slot of each member's record, as found by the last read. */
    private final Int2IntHashMap slots = new Int2IntHashMap(UNKNOWN);
    /** The first slot after all records. Earlier slots may be empty, because a power cut can lose a record but keep a later one. */
    private int freeSlot;

    private CommitMark foundCommit = CommitMark.NONE;
    private long writtenCommitIndex;
    private boolean isDirty;
    private boolean isNameDurable;

    /** Null until the file exists. */
    private @Nullable DiskFile file;

    private PeerIndexFile(
            final Disk disk, final Path path, final StorageIdentity identity, final @Nullable DiskFile file) {
        this.disk = disk;
        this.path = path;
        this.identity = identity;
        this.file = file;
    }

    public static Path pathIn(final Path directory) {
        return directory.resolve("peers");
    }

    /** Opens the file if it exists. */
    static PeerIndexFile open(final Disk disk, final Path path, final StorageIdentity identity) throws IOException {
        return new PeerIndexFile(disk, path, identity, disk.exists(path) ? disk.open(path) : null);
    }

    /** Returns the highest index that is stored for any member, 0 for none. Reads the whole file if it exists, and does not change it. */
    public static long highestIndex(final Disk disk, final Path path, final StorageIdentity identity)
            throws IOException {
        if (!disk.exists(path)) {
            return 0;
        }
        try (PeerIndexFile opened = new PeerIndexFile(disk, path, identity, disk.openToRead(path))) {
            return opened.read(damaged -> {}).values().stream().reduce(0L, Math::max);
        }
    }

    /** See {@link ReplicaState#readPeers}. */
    synchronized Map<Integer, Long> read(final Consumer<Path> onDamage) {
        final Map<Integer, Long> indexes = new TreeMap<>();
        final DiskFile existing = file;
        if (existing == null) {
            return indexes;
        }
        try {
            boolean isDamaged = false;
            final long end = existing.size() - StoredRecord.LENGTH;
            for (long offset = 0; offset <= end; offset += StoredRecord.LENGTH) {
                final int slot = (int) (offset / StoredRecord.LENGTH);
                if (!tryRead(existing, offset)) {
                    // Put new records after this unreadable page. A write to part of this page would fail, too.
                    isDamaged = true;
                    freeSlot = Math.max(freeSlot, (slot / PAGE_SLOTS + 1) * PAGE_SLOTS);
                } else if (record.holds(PeerIndexDecoder.TEMPLATE_ID, header)) {
                    final PeerIndexDecoder found = decode();
                    slots.put(found.peerId(), slot);
                    freeSlot = Math.max(freeSlot, slot + 1);
                    if (found.peerId() == COMMIT_ID) {
                        foundCommit = decodeCommit(found.heldIndex());
                    } else {
                        indexes.merge(found.peerId(), found.heldIndex(), Math::max);
                    }
                } else if (!record.isZero()) {
                    isDamaged = true;
                    freeSlot = Math.max(freeSlot, slot + 1);
                }
            }
            if (isDamaged) {
                onDamage.accept(path);
            }
            return indexes;
        } catch (final IOException e) {
            throw StorageException.of("the file with the log indexes of the other members cannot be read", path, e);
        }
    }

    synchronized CommitMark readCommit() {
        read(damaged -> {});
        return foundCommit;
    }

    private CommitMark decodeCommit(final long index) {
        final byte[] starts = new byte[Math.max(0, WireFrame.length(record.buffer(), 0) - STARTS_OFFSET)];
        record.buffer().getBytes(STARTS_OFFSET, starts);
        return new CommitMark(index, record.buffer().getLong(TERM_OFFSET, PeerIndexDecoder.BYTE_ORDER), starts);
    }

    /** Writes and syncs only what is new. */
    synchronized void writeCommit(final long index, final long term, final byte[] starts, final boolean isSynced)
            throws IOException {
        if (index > writtenCommitIndex) {
            record.clear();
            record.buffer().putLong(TERM_OFFSET, term, PeerIndexEncoder.BYTE_ORDER);
            record.buffer().putBytes(STARTS_OFFSET, starts);
            write(COMMIT_ID, index, Long.BYTES + starts.length);
            writtenCommitIndex = index;
        }
        if (isSynced && isDirty) {
            sync();
        }
    }

    private boolean tryRead(final DiskFile existing, final long offset) {
        try {
            existing.read(offset, record.bytes());
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    private PeerIndexDecoder decode() {
        final PeerIndexDecoder found =
                new PeerIndexDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header);
        StorageFormat.check(path, found.formatVersion());
        identity.requireSame(path, new StorageIdentity(found.clusterId(), found.nodeId(), found.incarnation()));
        return found;
    }

    /** Stores the log index of a member. Call {@link #read} first, so that the record is written to the correct slot. */
    synchronized void write(final int peerId, final long heldIndex) throws IOException {
        record.clear();
        write(peerId, heldIndex, 0);
    }

    private void write(final int peerId, final long heldIndex, final int extraLength) throws IOException {
        if (file == null) {
            file = disk.create(path);
        }
        int slot = slots.get(peerId);
        if (slot == UNKNOWN) {
            slot = freeSlot;
            freeSlot++;
            slots.put(peerId, slot);
        }
        encoder.wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, headerEncoder)
                .formatVersion(StorageFormat.VERSION)
                .nodeId(identity.nodeId())
                .clusterId(identity.clusterId())
                .incarnation(identity.incarnation())
                .peerId(peerId)
                .heldIndex(heldIndex);
        record.seal(PeerIndexEncoder.BLOCK_LENGTH + extraLength);
        isDirty = true;
        file.write((long) slot * StoredRecord.LENGTH, record.bytes());
    }

    /** Makes all records and the name of the file durable. */
    synchronized void sync() throws IOException {
        if (file != null) {
            file.force();
            if (!isNameDurable) {
                disk.syncDirectory(Objects.requireNonNull(path.toAbsolutePath().getParent()));
                isNameDurable = true;
            }
            isDirty = false;
        }
    }

    /** Closes the file without a sync. */
    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
