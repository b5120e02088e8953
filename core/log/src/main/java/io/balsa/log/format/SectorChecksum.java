package io.balsa.log.format;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/**
 * Computes the checksums that show whether a sector has changed. It uses CRC32, not the CRC32C of entries. A complete frame includes its
 * own checksum, so the CRC32C of a whole frame is the same for any content ({@link io.balsa.codec.EntryFrame}). CRC32C would therefore
 * not notice if whole frames in a sector were replaced by other frames of the same lengths.
 *
 * <p>Threading: one owner at a time.
 */
final class SectorChecksum {
    private final CRC32 crc = new CRC32();

    /**
     * Returns the CRC32 of a sector.
     *
     * @param bytes buffer with the sector; its position and limit change
     * @param offset offset of the first byte of the sector
     */
    int compute(final ByteBuffer bytes, final int offset) {
        crc.reset();
        crc.update(bytes.limit(offset + SegmentLayout.SECTOR_LENGTH).position(offset));
        return (int) crc.getValue();
    }
}
