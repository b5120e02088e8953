package io.balsa.codec;

import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.StatusReplyEncoder;
import org.agrona.DirectBuffer;

/**
 * Sizes of the messages of the client protocol, which {@code client.xml} describes.
 *
 * <pre>
 *   0        4        8                16                     16 + blockLength
 *   +--------+--------+----------------+----------------------+---------------------+
 *   | length | crc32c | message header | block of the message | text, or body bytes |
 *   +--------+--------+----------------+----------------------+---------------------+
 * </pre>
 */
public final class ClientFrame {
    /** Nonce of a Pong that says that a query of the client is still running. */
    public static final long BUSY_NONCE = Long.MIN_VALUE;
    /** Nonce of a Pong that says that the state machine is working through requests that have waited for long. */
    public static final long BACKLOG_NONCE = Long.MIN_VALUE + 1;
    /** Nonce of a Ping that says that the client sends less when any request is {@link #DEFERRED}. Nodes of 1f54746 need it. */
    public static final long DEFERRALS_NONCE = Long.MIN_VALUE + 2;

    /**
     * The body of an answer with the status NOT_LEADER, if the node has only deferred the request.
     */
    public static final byte DEFERRED = 1;

    /** Number of bytes before the block, which holds the fixed-length fields of a message. */
    public static final int HEAD_LENGTH = WireFrame.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH;
    /** The shortest message is a header with an empty block. */
    public static final int MIN_LENGTH = HEAD_LENGTH;
    /** Longest text in a message, in bytes; longer texts are cut. */
    public static final int MAX_TEXT_LENGTH = 4096;
    /** Maximum length of a client's credentials in an administration request, in bytes. */
    public static final int MAX_CREDENTIALS_LENGTH = 1024;
    /** Upper limit in bytes for any message except commands, queries and replies. Released clients and their settings rely on it. */
    public static final int MAX_CONTROL_LENGTH = 4712;
    /** Longest text in a status, in bytes. */
    public static final int MAX_STATUS_TEXT_LENGTH =
            MAX_CONTROL_LENGTH - HEAD_LENGTH - StatusReplyEncoder.BLOCK_LENGTH - Short.BYTES;

    /** The version of the protocol that has groups, channels and growing messages. */
    public static final int GROUPS_VERSION = 1;

    /** Stands for the group in a hello that addresses the host itself. */
    public static final int HOST = -1;

    /** Stands for the group of a client that names none. Such a client uses version 0, which all releases know. */
    public static final int NO_GROUP = -2;

    /** After the refusal of a group, this begins a list of hosts that have the group. */
    public static final String PRESENT_ON = "+";

    /** After the refusal of a group, this begins a list of hosts that may have the group. The other members of the sender lack it. */
    public static final String POSSIBLY_ON = "?";

    private ClientFrame() {}

    /** Returns whether a body is {@link #DEFERRED}. */
    public static boolean isDeferral(final DirectBuffer buffer, final int offset, final int length) {
        return length == 1 && buffer.getByte(offset) == DEFERRED;
    }

    /** Returns an upper limit for the length of any message, in bytes. */
    public static int largestLength(final int maxCommandBytes, final int maxResponseBytes) {
        return MAX_CONTROL_LENGTH + Math.max(maxCommandBytes, maxResponseBytes);
    }
}
