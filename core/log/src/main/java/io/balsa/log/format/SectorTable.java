package io.balsa.log.format;

import static io.balsa.log.format.SegmentLayout.SECTOR_LENGTH;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The checksum of each sector of one file, in memory. The log updates it with each write, so {@link StaleSectors} need not read the file.
 *
 * <p>Threading: one owner at a time.
 */
public final class SectorTable {
    /** Byte order of the checksums. */
    static final ByteOrder BYTE_ORDER = ByteOrder.LITTLE_ENDIAN;

    private static final int OF_ZEROES = new SectorChecksum().compute(ByteBuffer.allocate(SECTOR_LENGTH), 0);

    private final SectorChecksum checksum = new SectorChecksum();
    private final ByteBuffer bytes;
    private final UnsafeBuffer slots;

    /** Creates a table with undefined content for a file of this length. */
    public SectorTable(final int fileLength) {
        bytes = ByteBuffer.allocateDirect(lengthBytes(fileLength));
        slots = new UnsafeBuffer(bytes);
    }

    /** Returns the length of the table for a file of this length. */
    public static int lengthBytes(final int fileLength) {
        return SegmentLayout.pageEnd(slotOf(fileLength));
    }

    /** Returns the offset in the table for an offset in the file. */
    private static int slotOf(final int offset) {
        return offset / SECTOR_LENGTH * Integer.BYTES;
    }

    /** Records that the file contains only zeroes. */
    public void noteZeroes() {
        for (int slot = 0; slot < slots.capacity(); slot += Integer.BYTES) {
            slots.putInt(slot, OF_ZEROES, BYTE_ORDER);
        }
    }

    /**
     * Records the content of the sectors that overlap a range of the file.
     *
     * @param content holds these sectors completely; its position and limit change
     * @param base file offset of the first byte of {@code content}
     */
    public void note(final ByteBuffer content, final int base, final int from, final int until) {
        for (int at = from - from % SECTOR_LENGTH; at < until; at += SECTOR_LENGTH) {
            slots.putInt(slotOf(at), checksum.compute(content, at - base), BYTE_ORDER);
        }
    }

    /** Returns the whole table, as a reused file stores it. */
    ByteBuffer bytes() {
        return bytes.clear();
    }
}
