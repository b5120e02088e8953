package io.balsa.client.connection;

import io.balsa.client.ResponseStatus;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.client.CommandReplyDecoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.ReplyDecoder;
import io.balsa.link.ReceiveBuffer;
import java.io.IOException;
import org.agrona.DirectBuffer;

/**
 * Splits the received bytes of a {@link NodeConnection} into messages. Makes room for answers that are longer than the buffer.
 *
 * <p>Threading: one owner. Ownership: messages are borrowed until the handler returns.
 */
public final class MessageReader {
    /** Receives the messages. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Handles a message.
         *
         * @param offset offset of the SBE block of the message
         * @param length length of the block and the bytes after it
         * @return false if the message is invalid
         */
        boolean onMessage(MessageHeaderDecoder header, DirectBuffer buffer, int offset, int length) throws IOException;
    }

    private final ReceiveBuffer received;
    private final Handler handler;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private int largestFrame;

    public MessageReader(final ReceiveBuffer received, final Handler handler) {
        this.received = received;
        this.handler = handler;
    }

    /** Sets the length of the longest frame that the node sends. */
    public void largestFrame(final int frameLength) {
        largestFrame = frameLength;
    }

    /**
     * Passes all complete messages to the handler.
     *
     * @throws IOException if the bytes are damaged, or a message is invalid
     */
    public void read() throws IOException {
        // If the user's code threw an exception in an earlier call, the buffer may still contain frames from that call.
        int length = received.next();
        while (length > 0) {
            final int offset = received.offset();
            received.consume(length);
            handle(offset, length);
            length = received.next();
        }
        if (length == ReceiveBuffer.OVERSIZED && received.capacity() < largestFrame) {
            makeRoom();
        } else if (length != ReceiveBuffer.INCOMPLETE) {
            throw new IOException(length == ReceiveBuffer.OVERSIZED ? "oversized frame" : "damaged frame");
        }
    }

    /**
     * Makes room for an answer that is longer than the buffer. If there is no memory, skips the answer's body, and reports the status
     * {@code RESPONSE_TOO_LARGE} instead.
     */
    private void makeRoom() throws IOException {
        try {
            received.reserve(largestFrame);
        } catch (final OutOfMemoryError e) {
            final int offset = received.offset();
            final int length = WireFrame.length(received.buffer(), offset);
            final int headLength = ClientFrame.HEAD_LENGTH + CommandReplyDecoder.BLOCK_LENGTH;
            if (length > largestFrame) {
                throw new IOException("oversized frame", e);
            }
            if (received.available() >= headLength) {
                received.skip(length);
                header.wrap(received.buffer(), offset + WireFrame.HEADER_LENGTH);
                final int statusOffset = header.templateId() == CommandReplyDecoder.TEMPLATE_ID
                        ? CommandReplyDecoder.statusEncodingOffset()
                        : ReplyDecoder.statusEncodingOffset();
                received.buffer().putByte(offset + ClientFrame.HEAD_LENGTH + statusOffset, (byte)
                        ResponseStatus.RESPONSE_TOO_LARGE.code());
                handle(offset, ClientFrame.HEAD_LENGTH + header.blockLength());
            }
        }
    }

    private void handle(final int frameOffset, final int frameLength) throws IOException {
        header.wrap(received.buffer(), frameOffset + WireFrame.HEADER_LENGTH);
        final int offset = frameOffset + ClientFrame.HEAD_LENGTH;
        final int length = frameLength - ClientFrame.HEAD_LENGTH;
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID
                || length < header.blockLength()
                || !handler.onMessage(header, received.buffer(), offset, length)) {
            throw invalid(header);
        }
    }

    /** Returns the exception for a message that a handler has rejected. */
    public static IOException invalid(final MessageHeaderDecoder header) {
        return new IOException("invalid message: templateId=" + header.templateId() + ", schemaId=" + header.schemaId()
                + ", version=" + header.version());
    }
}
