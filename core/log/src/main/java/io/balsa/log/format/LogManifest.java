package io.balsa.log.format;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.LogMarkDecoder;
import io.balsa.codec.sbe.storage.LogMarkEncoder;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskWord;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageFormat;
import io.balsa.disk.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The manifest of the log, in the file {@code marker}. It records which segments belong to the log and how many entries are known to be
 * durable.
 *
 * <p>The manifest stores three facts that are not in the segments themselves:
 *
 * <ul>
 *   <li>The start of the log. So one durable write can remove any number of the oldest segments, or replace the log after a snapshot.
 *   <li>The last segment that was created. So recovery notices if that segment is missing.
 *   <li>The last entry that a sync has covered. So recovery can distinguish a torn write from damage: only later entries can be torn.
 * </ul>
 *
 * <p>Each change of the first two facts is written and synced to both slots of a {@link TwoSlotFile}. The third fact changes with every
 * sync. It is stored in a separate 8-byte <em>word</em> of the file, as the difference from the durable index that the slots store. The
 * word is set after each sync, before the sync is reported. So the value is exact after the process has ended or crashed. After a power
 * cut, the value is about a second old: it comes from the last synced change or {@link #checkpoint}. For later entries, recovery uses
 * {@link TornTail}. The stored index is never too high, because it is lowered and synced before entries are removed.
 *
 * <pre>
 *   word    high half: CRC32C of the slots' sequence and the index    low half: the index minus the index in the slots
 * </pre>
 *
 * <p>A word that is damaged, or older than the slots, is ignored.
 *
 * <p>Threading: safe for all threads. Errors: {@link IOException} naming the file.
 */
public final class LogManifest implements AutoCloseable {
    /** The name of the file in the log's directory. */
    public static final String FILE_NAME = "marker";

    /** Mask for the lower 32 bits of the 8-byte word {@code note}. These bits hold {@code durableIndex - storedIndex}. */
    private static final long RISE_MASK = 0xFFFF_FFFFL;

    private final Disk disk;
    private final StorageIdentity identity;
    private final TwoSlotFile file;
    private final StoredRecord record = new StoredRecord();
    private final LogMarkEncoder encoder = new LogMarkEncoder();
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();

    private long sequence;
    private long firstSegment;
    private long lastSegment;
    private long baseIndex;
    private long baseTerm;
    private long durableIndex;
    /** The {@link #durableIndex} that was last written to the file's two slots. */
    private long storedIndex;
    /** The value of {@link #firstSegment} that is stored in the file's two slots. The stored value is out of date after a failed write. */
    private long storedFirstSegment;

    private final UnsafeBuffer noteSource = new UnsafeBuffer(ByteBuffer.allocateDirect(2 * Long.BYTES));
    private final FrameChecksum noteChecksum = new FrameChecksum();
    /** The 8-byte word of the file that stores the durable index after each sync of the log; null before the first sync. */
    private @Nullable DiskWord note;
    /** Value of {@code note} on disk when the file was opened. */
    private long foundWord;
    /** Number of times that {@code note} was set. */
    private long noteCount;
    /** The {@link #noteCount} at the last {@link #checkpoint}. */
    private long savedCount;

    /**
     * Whether the file may have writes that are not synced. Initially true, because the last writes of an earlier process may only be in
     * the page cache.
     */
    private boolean unforced = true;

    private LogManifest(final Disk disk, final StorageIdentity identity, final TwoSlotFile file) {
        this.disk = disk;
        this.identity = identity;
        this.file = file;
    }

    /** Creates the manifest of an empty log whose first segment has number 1. */
    public static LogManifest create(final Disk disk, final Path directory, final StorageIdentity identity)
            throws IOException {
        return create(disk, directory, identity, 1, 1, 0, 0);
    }

    /**
     * Creates a manifest atomically, and replaces an existing one.
     *
     * @param first number of the first segment of the log
     * @param last number of the last existing segment
     * @param index index of the entry just before the log's first entry
     * @param term term of that entry
     */
    public static LogManifest create(
            final Disk disk,
            final Path directory,
            final StorageIdentity identity,
            final long first,
            final long last,
            final long index,
            final long term)
            throws IOException {
        final Path unfinished = directory.resolve(FILE_NAME + SegmentLayout.UNFINISHED_SUFFIX);
        try (LogManifest made = new LogManifest(disk, identity, TwoSlotFile.create(disk, unfinished))) {
            made.firstSegment = first;
            made.lastSegment = last;
            made.baseIndex = index;
            made.baseTerm = term;
            made.durableIndex = index;
            made.store();
        }
        disk.rename(unfinished, directory.resolve(FILE_NAME));
        disk.syncDirectory(directory);
        return open(disk, directory, identity);
    }

    /**
     * Reads the manifest without changing it.
     *
     * @throws StorageException if it is missing, damaged or belongs to another node
     */
    public static LogManifest open(final Disk disk, final Path directory, final StorageIdentity identity)
            throws IOException {
        return read(new LogManifest(disk, identity, TwoSlotFile.open(disk, directory.resolve(FILE_NAME))));
    }

    /** Like {@link #open}, but opens the file only for reading. */
    public static LogManifest openToRead(final Disk disk, final Path directory, final StorageIdentity identity)
            throws IOException {
        return read(new LogManifest(disk, identity, TwoSlotFile.openToRead(disk, directory.resolve(FILE_NAME))));
    }

    private static LogManifest read(final LogManifest manifest) throws IOException {
        boolean done = false;
        try {
            manifest.read();
            done = true;
            return manifest;
        } finally {
            if (!done) {
                manifest.close();
            }
        }
    }

    private void read() throws IOException {
        for (int slot = 0; slot < TwoSlotFile.SLOTS; slot++) {
            file.read(slot, record);
            final MessageHeaderDecoder header = new MessageHeaderDecoder();
            if (record.holds(LogMarkDecoder.TEMPLATE_ID, header)) {
                read(new LogMarkDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header));
            }
        }
        // Zero the buffer once. Later writes set only the fields, so all other bytes stay zero.
        record.clear();
        if (sequence == 0) {
            throw Damage.at(file.path(), 0, "a valid log manifest", "wrong checksums in both slots");
        }
        storedIndex = durableIndex;
        storedFirstSegment = firstSegment;
        foundWord = file.readWord();
        if (isOfNow(foundWord)) {
            durableIndex = storedIndex + (foundWord & RISE_MASK);
        }
    }

    /**
     * Returns whether a value of the file's 8-byte word (see the class comment) is undamaged and newer than the last write of the slots.
     */
    private boolean isOfNow(final long word) {
        return word == noteOf(storedIndex + (word & RISE_MASK));
    }

    private void read(final LogMarkDecoder mark) {
        StorageFormat.check(file.path(), mark.formatVersion());
        identity.requireSame(file.path(), new StorageIdentity(mark.clusterId(), mark.nodeId(), mark.incarnation()));
        if (mark.sequence() > sequence) {
            sequence = mark.sequence();
            firstSegment = mark.firstSegment();
            lastSegment = mark.lastSegment();
            baseIndex = mark.baseIndex();
            baseTerm = mark.baseTerm();
            durableIndex = mark.durableIndex();
        }
    }

    /** Returns the number of the log's first segment, as stored on disk. Files with lower numbers are leftovers, and may be deleted. */
    public synchronized long firstSegment() {
        return storedFirstSegment;
    }

    /** Returns the number of the last segment that was created, even if it has no entries yet. The file of that segment must exist. */
    public synchronized long lastSegment() {
        return lastSegment;
    }

    /** Returns the index of the entry before the log's first one, 0 for none. */
    public synchronized long baseIndex() {
        return baseIndex;
    }

    /** Returns the term of the entry before the log's first one, 0 for none. */
    public synchronized long baseTerm() {
        return baseTerm;
    }

    /** Returns the index up to which entries are known to be durable. */
    public synchronized long durableIndex() {
        return durableIndex;
    }

    /** Records that a sync has covered all entries up to {@code index}. */
    public synchronized void synced(final long index) throws IOException {
        if (index > durableIndex) {
            DiskWord word = note;
            if (word == null) {
                word = file.word();
                note = word;
            }
            durableIndex = index;
            unforced = true;
            word.set(noteOf(index));
            noteCount++;
        }
    }

    /** Returns the value of the 8-byte word which records that all entries up to {@code index} are durable. */
    private long noteOf(final long index) {
        noteSource.putLong(0, sequence, ByteOrder.LITTLE_ENDIAN);
        noteSource.putLong(Long.BYTES, index, ByteOrder.LITTLE_ENDIAN);
        final long checksum = noteChecksum.compute(noteSource, 0, noteSource.capacity());
        // The difference index - storedIndex always fits into 32 bits. The slots are written for each new segment, and
        // one segment holds fewer than 2^32 entries.
        return (checksum << Integer.SIZE) | ((index - storedIndex) & RISE_MASK);
    }

    /**
     * Syncs the manifest, so that its record of the last durable entry survives a power cut. Only one thread may call this at a
     * time. The call does not delay syncs of the log.
     *
     * @throws IOException if the sync fails, or if the file was deleted or moved. In the second case, the node could still write, but would
     *     not find its data at its next start
     */
    public void checkpoint() throws IOException {
        if (!disk.exists(file.path())) {
            throw new IOException(
                    "the data directory was deleted or moved while the node was running: missing=" + file.path());
        }
        final long count = noteCount();
        if (count != savedCount) {
            file.force();
            savedCount = count;
        }
    }

    private synchronized long noteCount() {
        return noteCount;
    }

    /** Durably records that a segment file exists. */
    public synchronized void segmentMade(final long segment) throws IOException {
        lastSegment = segment;
        store();
    }

    /**
     * Durably records that the log begins at a later segment. Does nothing if the log already begins there.
     *
     * @param index index of the entry before the segment's first one
     * @param term term of that entry
     */
    public synchronized void compacted(final long segment, final long index, final long term) throws IOException {
        // The first condition compares with the stored value, so that a failed write is repeated. The second condition
        // prevents this call from undoing a later reset(), even if the write of that reset has failed.
        if (segment > storedFirstSegment && segment >= firstSegment) {
            firstSegment = segment;
            baseIndex = index;
            baseTerm = term;
            durableIndex = Math.max(durableIndex, index);
            store();
        }
    }

    /**
     * Lowers the durable index, and syncs the manifest. Call this before removing the later entries. The list of segments does not change.
     */
    public synchronized void cut(final long index) throws IOException {
        cut(lastSegment, index);
    }

    /** Lowers the durable index and the last segment's number, and syncs the manifest. Call this before removing the later entries. */
    public synchronized void cut(final long segment, final long index) throws IOException {
        // Store the values even if they are unchanged: an earlier call may have set them and then failed to sync.
        lastSegment = Math.min(lastSegment, segment);
        durableIndex = Math.min(durableIndex, index);
        store();
    }

    /**
     * Durably records that the log is empty and continues in another segment. The log starts directly after the entry with the given index
     * and term.
     */
    public synchronized void reset(final long segment, final long index, final long term) throws IOException {
        firstSegment = segment;
        lastSegment = segment;
        baseIndex = index;
        baseTerm = term;
        durableIndex = index;
        store();
    }

    /** Durably records the result of recovery, and restores a damaged slot. */
    public synchronized void recovered(final long segment, final long index) throws IOException {
        lastSegment = segment;
        durableIndex = index;
        store();
    }

    private void store() throws IOException {
        if (unforced) {
            // Sync earlier writes first. Otherwise both slots could have unsynced writes, and a power cut could damage
            // both copies of the manifest.
            file.force();
        }
        storedIndex = durableIndex;
        do {
            sequence++;
            // The checksum in the file's 8-byte word covers the sequence number. Skip a number that would make the old
            // word valid again. A number can occur again if the disk lost a synced write of the slots.
        } while (isOfNow(foundWord));
        encode();
        file.writeBoth(record);
        storedFirstSegment = firstSegment;
        unforced = false;
    }

    private void encode() {
        encoder.wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, headerEncoder)
                .formatVersion(StorageFormat.VERSION)
                .nodeId(identity.nodeId())
                .clusterId(identity.clusterId())
                .incarnation(identity.incarnation())
                .sequence(sequence)
                .firstSegment(firstSegment)
                .lastSegment(lastSegment)
                .baseIndex(baseIndex)
                .baseTerm(baseTerm)
                .durableIndex(durableIndex);
        record.seal(LogMarkEncoder.BLOCK_LENGTH);
    }

    /** Closes the file without a sync. */
    @Override
    public synchronized void close() throws IOException {
        final DiskWord word = note;
        if (word != null) {
            note = null;
            word.close();
        }
        file.close();
    }
}
