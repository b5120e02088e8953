package io.balsa.log.format;

import io.balsa.codec.StoredRecord;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.DiskWord;
import io.balsa.disk.TwoDescriptorFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;

/**
 * A small file that stores one record twice, so that the record survives a crash, or damage to one copy.
 *
 * <pre>
 *   0                              4096                             8192
 *   +--------------+---------------+--------------+----------+------+
 *   | StoredRecord | zero ...      | StoredRecord | zero ... | word |
 *   +--------------+---------------+--------------+----------+------+
 *   |<--------- slot 0 ----------->|<---------- slot 1 ------------>|
 * </pre>
 *
 * <p>{@link #writeBoth} writes slot 0, syncs, and then writes slot 1. If a crash damages the slot being written, the other slot still has
 * the new record or the previous one. After a complete write, both slots are equal, so later damage to one slot loses nothing. The class
 * that uses the file defines the record's content, and decides which of two records is newer. If slot 1 was found damaged, the next write
 * begins with that slot, because slot 0 is then the only copy.
 *
 * <p>A slot that could not be read is written as a whole page. For a shorter write, the kernel would first read the page, and that read
 * would fail again. Writing the whole page of slot 1 also sets the {@link #word} to zero. The caller must read both slots before the first
 * write, so that this class knows which slot is unreadable.
 *
 * <p>Threading: one caller at a time, plus one thread that syncs. Errors: {@link IOException} with the name of the file.
 */
public final class TwoSlotFile implements AutoCloseable {
    /** Number of slots. */
    public static final int SLOTS = 2;
    /** Distance between the slots: a page, so that no write of one slot affects the other. */
    public static final int SLOT_LENGTH = 4096;
    /** Size of the file in bytes. */
    static final int LENGTH = SLOTS * SLOT_LENGTH;

    private static final int NONE = -1;
    /** Offset of the 8-byte value that {@code word} returns: at the end of slot 1, after the longest record. */
    private static final long WORD_OFFSET = LENGTH - Long.BYTES;

    private final DiskFile file;
    /** The slot that the disk could not read, or {@link #NONE}. */
    private int lostSlot = NONE;
    /** The slot that {@link #writeBoth} writes first. A damaged slot goes first, so that a crash cannot destroy the only intact copy. */
    private int firstSlot;

    private TwoSlotFile(final DiskFile file) {
        this.file = file;
    }

    /** A way to open a file. */
    @FunctionalInterface
    private interface Opening {
        DiskFile open(Path path) throws IOException;
    }

    /** Creates a file of zeroes, and replaces an existing one. */
    public static TwoSlotFile create(final Disk disk, final Path path) throws IOException {
        if (disk.exists(path)) {
            disk.delete(path);
        }
        final DiskFile file = disk.create(path);
        boolean done = false;
        try {
            file.writeZeroes(0, LENGTH);
            done = true;
            return new TwoSlotFile(file);
        } finally {
            if (!done) {
                file.close();
            }
        }
    }

    /**
     * Opens a file that two threads may sync at the same time, as {@link LogManifest#checkpoint} requires.
     *
     * @throws io.balsa.disk.StorageException if the file is missing or has the wrong length
     */
    public static TwoSlotFile open(final Disk disk, final Path path) throws IOException {
        return open(path, disk, file -> TwoDescriptorFile.open(disk, file));
    }

    /** Like {@link #open}, but opens the file only for reading. */
    public static TwoSlotFile openToRead(final Disk disk, final Path path) throws IOException {
        return open(path, disk, disk::openToRead);
    }

    private static TwoSlotFile open(final Path path, final Disk disk, final Opening opening) throws IOException {
        if (!disk.exists(path)) {
            throw Damage.missing(path, "nothing");
        }
        final DiskFile file = opening.open(path);
        boolean done = false;
        try {
            final long length = file.size();
            if (length != LENGTH) {
                throw Damage.at(path, length, "a file of " + LENGTH + " bytes", length + " bytes");
            }
            done = true;
            return new TwoSlotFile(file);
        } finally {
            if (!done) {
                file.close();
            }
        }
    }

    /** Returns the path of the file. */
    public Path path() {
        return file.path();
    }

    /**
     * Copies a slot into a record, even if the slot is damaged. If the disk cannot read the slot, the record is empty, so the caller treats
     * it as damaged and uses the other slot.
     *
     * @throws io.balsa.disk.StorageException if the other slot cannot be read either
     */
    public void read(final int slot, final StoredRecord record) {
        try {
            file.read((long) slot * SLOT_LENGTH, record.bytes());
        } catch (final IOException e) {
            if (lostSlot != NONE) {
                throw Damage.unreadable(file.path(), e);
            }
            lostSlot = slot;
            record.clear();
        }
        if (!record.isIntact()) {
            firstSlot = slot;
        }
    }

    /** Writes a slot without a sync. */
    void write(final int slot, final StoredRecord record) throws IOException {
        ByteBuffer bytes = record.bytes();
        if (slot == lostSlot) {
            bytes = ByteBuffer.allocateDirect(SLOT_LENGTH).put(bytes).clear();
            lostSlot = NONE;
        }
        file.write((long) slot * SLOT_LENGTH, bytes);
    }

    /** Returns a word of eight bytes outside the records, initially zero. It holds a value that changes more often than the records. */
    DiskWord word() throws IOException {
        return file.word(WORD_OFFSET);
    }

    /**
     * Reads the value of {@link #word} from the file. The word is in slot 1. If an earlier read of that slot failed and this read fails
     * too, returns 0 instead of throwing.
     */
    long readWord() throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocateDirect(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        try {
            file.read(WORD_OFFSET, bytes);
        } catch (final IOException e) {
            if (lostSlot != WORD_OFFSET / SLOT_LENGTH) {
                throw e;
            }
            return 0;
        }
        return bytes.getLong(0);
    }

    /** Makes all writes durable. */
    void force() throws IOException {
        file.force();
    }

    /** Durably replaces both slots, one after the other. */
    public void writeBoth(final StoredRecord record) throws IOException {
        for (int i = 0; i < SLOTS; i++) {
            write((firstSlot + i) % SLOTS, record);
            force();
        }
        firstSlot = 0;
    }

    /** Closes the file without a sync. */
    @Override
    public void close() throws IOException {
        file.close();
    }
}
