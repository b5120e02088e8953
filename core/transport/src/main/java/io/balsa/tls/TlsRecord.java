package io.balsa.tls;

import java.nio.ByteBuffer;
import java.nio.channels.Channel;

/**
 * The header of a TLS record.
 *
 * <pre>
 *   0      1              3              5
 *   | type | version, 3 x | length, big-endian | content
 * </pre>
 */
public final class TlsRecord {
    /** Number of bytes at the start of a connection that are needed to detect TLS. */
    static final int MARK_LENGTH = 2;

    private static final int HEADER_LENGTH = 5;
    private static final int LENGTH_OFFSET = 3;
    /** The first two bytes of a handshake record: its type, and the first byte of the version. */
    private static final short HANDSHAKE = 22 << 8 | 3;

    /** The fatal alert "unexpected message" (RFC 8446, section 6), with which a node answers a plain connection. */
    private static final byte[] REJECTION = {21, 3, 3, 0, 2, 2, 10};

    private static final int REJECTION_START = rejection().getInt();

    private TlsRecord() {}

    /** Returns the record that tells the other side of a plain connection that TLS is required. */
    static ByteBuffer rejection() {
        return ByteBuffer.wrap(REJECTION).asReadOnlyBuffer();
    }

    /**
     * Returns whether the first bytes from a node are the alert which says that the node requires TLS. A plain answer starts with the
     * length of its first message. The bytes of the alert would mean a length of 193 KiB, and the first plain message is always shorter
     * than that.
     *
     * @param first the first four bytes as a big-endian number
     */
    public static boolean isRejection(final int first) {
        return first == REJECTION_START;
    }

    /**
     * Returns whether the first two bytes of a connection begin a TLS handshake. In a plain connection, these bytes are the length of the
     * first message. Read as a length, the start of a handshake would be 790. The first plain message is always shorter, so the two cannot
     * be confused.
     *
     * @param first the two bytes as a big-endian number
     */
    public static boolean isHandshake(final short first) {
        return first == HANDSHAKE;
    }

    /**
     * Returns whether an accepted connection has sent the first message of a TLS handshake. The caller needs this method because
     * {@code read} returns no bytes until the handshake ends.
     */
    public static boolean hasBegunHandshake(final Channel accepted) {
        return accepted instanceof TlsSocket socket && socket.hasBegunHandshake();
    }

    /** Returns whether a buffer begins with a complete record. */
    static boolean isComplete(final ByteBuffer bytes) {
        return bytes.remaining() >= HEADER_LENGTH
                && bytes.remaining()
                        >= HEADER_LENGTH + Short.toUnsignedInt(bytes.getShort(bytes.position() + LENGTH_OFFSET));
    }
}
