package io.balsa.snapshot;

import java.util.zip.CRC32C;

/**
 * Combines the checksums of all parts of a snapshot file, in order, into one checksum. That checksum detects parts that are valid but
 * belong to another file.
 *
 * <p>Threading: one owner.
 */
final class ChecksumChain {
    private final CRC32C crc = new CRC32C();

    void restart() {
        crc.reset();
    }

    void add(final int checksum) {
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
            crc.update(checksum >>> shift);
        }
    }

    int value() {
        return (int) crc.getValue();
    }
}
