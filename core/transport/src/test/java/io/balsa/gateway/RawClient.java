package io.balsa.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.client.ResponseStatus;
import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.ReplyDecoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.agrona.concurrent.UnsafeBuffer;

/** A socket connected to a gateway. It sends any bytes that a test needs, and keeps the answers. */
final class RawClient implements AutoCloseable {
    private final SocketChannel channel;
    private final ByteBuffer readBuffer = ByteBuffer.allocate(16 * 1024);
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private boolean ended;

    RawClient(final InetSocketAddress address) {
        try {
            channel = SocketChannel.open(address);
            channel.configureBlocking(false);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Corrects the checksum of a modified frame. */
    static byte[] reseal(final byte[] frame) {
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        WireFrame.seal(buffer, 0, frame.length - WireFrame.HEADER_LENGTH, 0, new FrameChecksum());
        return frame;
    }

    /** Sends as many bytes as the socket accepts; returns their number. */
    int send(final byte[] bytes) {
        try {
            return channel.write(ByteBuffer.wrap(bytes));
        } catch (final IOException e) {
            ended = true;
            return 0;
        }
    }

    /** Reads the available bytes. */
    void receive() {
        try {
            readBuffer.clear();
            final int count = channel.read(readBuffer);
            if (count < 0) {
                ended = true;
            } else {
                received.write(readBuffer.array(), 0, count);
            }
        } catch (final IOException e) {
            ended = true;
        }
    }

    /** Returns whether the last read found that the node has closed the connection. */
    boolean isEnded() {
        return ended;
    }

    /** Returns the number of complete frames received. */
    int frameCount() {
        final UnsafeBuffer bytes = new UnsafeBuffer(received.toByteArray());
        int count = 0;
        int offset = 0;
        while (offset + Integer.BYTES <= bytes.capacity()
                && offset + WireFrame.length(bytes, offset) <= bytes.capacity()) {
            offset += WireFrame.length(bytes, offset);
            count++;
        }
        return count;
    }

    /** Returns the template id of a received frame. */
    int templateId(final int frame) {
        final UnsafeBuffer bytes = new UnsafeBuffer(received.toByteArray());
        int offset = 0;
        for (int i = 0; i < frame; i++) {
            offset += WireFrame.length(bytes, offset);
        }
        return new MessageHeaderDecoder()
                .wrap(bytes, offset + WireFrame.HEADER_LENGTH)
                .templateId();
    }

    /** Returns the status in a received {@code Reply}. */
    ResponseStatus replyStatus(final int frame) {
        final UnsafeBuffer bytes = new UnsafeBuffer(received.toByteArray());
        int offset = 0;
        for (int i = 0; i < frame; i++) {
            offset += WireFrame.length(bytes, offset);
        }
        return ResponseStatus.of(new ReplyDecoder()
                .wrapAndApplyHeader(bytes, offset + WireFrame.HEADER_LENGTH, new MessageHeaderDecoder())
                .status());
    }

    /** Returns all received bytes as text, to search for messages in them. */
    String receivedText() {
        return received.toString(UTF_8);
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
