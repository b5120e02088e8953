package io.balsa.etcd.grpc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.etcd.call.Status;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Settings;
import java.io.ByteArrayOutputStream;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Collects the frames for a client, so that one write sends many frames. Header fields are not compressed (RFC 7541, section 6.2.2).
 *
 * <p>Threading: the thread of the connection.
 */
final class FrameWriter {
    /** Every client accepts frames with this many bytes. */
    static final int MAX_PAYLOAD_BYTES = Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE;

    private static final int FIRST_CAPACITY = 512;

    /**
     * Maximum length of an error description. Even if each byte is escaped as three characters, the headers stay within the default limit
     * of clients.
     */
    private static final int MAX_DESCRIPTION_BYTES = 2048;

    private static final int NO_TABLE = 0x20;
    private static final int MAX_SHORT_LENGTH = 0x7F;
    private static final byte[] START = fields(":status", "200", "content-type", "application/grpc");
    private static final byte[] NOT_GRPC = fields(":status", "415");
    private static final byte[] SUCCESS = fields("grpc-status", "0");
    private static final byte[] NOTHING = {};

    private final Channel channel;
    private @Nullable ByteBuf frames;
    private boolean isTableSizeDue;

    FrameWriter(final Channel channel) {
        this.channel = channel;
    }

    void settings(final Http2Settings settings) {
        final ByteBuf out =
                frame(settings.size() * Http2CodecUtil.SETTING_ENTRY_LENGTH, Http2FrameTypes.SETTINGS, 0, 0);
        settings.forEach((name, value) -> out.writeChar(name).writeInt(value.intValue()));
    }

    void acknowledge(final Http2Settings settings) {
        isTableSizeDue |= settings.headerTableSize() != null;
        frame(0, Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0);
    }

    void answerPing(final long data) {
        frame(Long.BYTES, Http2FrameTypes.PING, Http2Flags.ACK, 0).writeLong(data);
    }

    /** @param streamId id of the stream, or 0 for the connection */
    void windowUpdate(final int streamId, final int bytes) {
        frame(Integer.BYTES, Http2FrameTypes.WINDOW_UPDATE, 0, streamId).writeInt(bytes);
    }

    void reset(final int streamId, final Http2Error error) {
        frame(Integer.BYTES, Http2FrameTypes.RST_STREAM, 0, streamId).writeInt((int) error.code());
    }

    void goAway(final int lastStreamId, final Http2Error error) {
        frame(2 * Integer.BYTES, Http2FrameTypes.GO_AWAY, 0, 0)
                .writeInt(lastStreamId)
                .writeInt((int) error.code());
    }

    /** Adds the response headers, which come before the first answer of a call. */
    void start(final int streamId) {
        headers(streamId, 0, START, NOTHING);
    }

    /** Starts a DATA frame. The caller must add the payload to the returned buffer. */
    ByteBuf data(final int streamId, final int length) {
        return frame(length, Http2FrameTypes.DATA, 0, streamId);
    }

    /** @param isStarted whether {@link #start} was called for the stream */
    void end(final int streamId, final boolean isStarted, final Status status) {
        final byte[] result = status.isOk()
                ? SUCCESS
                : fields("grpc-status", Integer.toString(status.code().value()), "grpc-message", escaped(status));
        headers(streamId, Http2Flags.END_STREAM, isStarted ? NOTHING : START, result);
    }

    /** Rejects a request that is not a gRPC call. */
    void notGrpc(final int streamId) {
        headers(streamId, Http2Flags.END_STREAM, NOT_GRPC, NOTHING);
    }

    /** Returns the number of bytes that were added since the last {@link #flush}. */
    int collectedBytes() {
        return frames == null ? 0 : frames.readableBytes();
    }

    void flush() {
        final ByteBuf out = frames;
        if (out != null) {
            frames = null;
            channel.writeAndFlush(out).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        }
    }

    private void headers(final int streamId, final int flags, final byte[] first, final byte[] second) {
        final int length = (isTableSizeDue ? 1 : 0) + first.length + second.length;
        final ByteBuf out = frame(length, Http2FrameTypes.HEADERS, flags | Http2Flags.END_HEADERS, streamId);
        if (isTableSizeDue) {
            // If a client has limited the size of the header table, the server must announce the size that it uses (RFC
            // 7541, section 4.2).
            out.writeByte(NO_TABLE);
            isTableSizeDue = false;
        }
        out.writeBytes(first).writeBytes(second);
    }

    private ByteBuf frame(final int length, final int type, final int flags, final int streamId) {
        ByteBuf out = frames;
        if (out == null) {
            out = channel.alloc().ioBuffer(FIRST_CAPACITY);
            frames = out;
        }
        return out.ensureWritable(Http2CodecUtil.FRAME_HEADER_LENGTH + length)
                .writeInt(length << Byte.SIZE | type)
                .writeByte(flags)
                .writeInt(streamId);
    }

    private static String escaped(final Status status) {
        final byte[] bytes =
                status.description() == null ? NOTHING : status.description().getBytes(UTF_8);
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < Math.min(bytes.length, MAX_DESCRIPTION_BYTES); i++) {
            if (bytes[i] >= ' ' && bytes[i] <= '~' && bytes[i] != '%') {
                text.append((char) bytes[i]);
            } else {
                text.append('%').append(HexFormat.of().withUpperCase().toHexDigits(bytes[i]));
            }
        }
        // A field must not start or end with a space.
        return text.toString().strip();
    }

    private static byte[] fields(final String... namesAndValues) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = 0; i < namesAndValues.length; i++) {
            if (i % 2 == 0) {
                out.write(0);
            }
            final byte[] text = namesAndValues[i].getBytes(US_ASCII);
            out.write(Math.min(text.length, MAX_SHORT_LENGTH));
            int rest = text.length - MAX_SHORT_LENGTH;
            for (; rest > MAX_SHORT_LENGTH; rest >>>= 7) {
                out.write(rest | 0x80);
            }
            if (rest >= 0) {
                out.write(rest);
            }
            out.writeBytes(text);
        }
        return out.toByteArray();
    }
}
