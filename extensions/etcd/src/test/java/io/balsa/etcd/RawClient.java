package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.zip.GZIPOutputStream;

/** A client of HTTP/2 that sends the frames that a test gives it, and reads only when the test says so. */
final class RawClient implements AutoCloseable {
    /** The timeout of a test cannot interrupt a read. */
    private static final int READ_TIMEOUT_MS = 60_000;

    private final Socket socket;
    private final DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
    private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder();

    /** A frame of the server. */
    record Frame(int type, int flags, int streamId, ByteBuffer payload) {}

    /** @param windowBytes how many bytes the client accepts on each stream */
    RawClient(final int port, final int windowBytes) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(READ_TIMEOUT_MS);
        send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
        send(
                Http2FrameTypes.SETTINGS,
                0,
                0,
                ByteBuffer.allocate(6).putShort((short) 4).putInt(windowBytes).array());
    }

    /** Returns a message with its prefix. */
    static byte[] framed(final Message message) {
        return framed(0, message.getSerializedSize(), message.toByteArray());
    }

    static byte[] framed(final int flag, final int length, final byte... bytes) {
        return ByteBuffer.allocate(5 + bytes.length)
                .put((byte) flag)
                .putInt(length)
                .put(bytes)
                .array();
    }

    static byte[] gzip(final byte[] bytes) throws IOException {
        final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(bytes);
        }
        return compressed.toByteArray();
    }

    void send(final byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    void send(final int type, final int flags, final int streamId, final byte... payload) throws IOException {
        send(ByteBuffer.allocate(9 + payload.length)
                .putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(streamId)
                .put(payload)
                .array());
    }

    /** Starts a call of a method such as {@code KV/Put}, or of a whole path. */
    void open(final int streamId, final String method) throws IOException, Http2Exception {
        open(streamId, method, "application/grpc");
    }

    void open(final int streamId, final String method, final String type, final String... namesAndValues)
            throws IOException, Http2Exception {
        final Http2Headers headers = new DefaultHttp2Headers()
                .method("POST")
                .scheme("http")
                .authority("localhost")
                .path(method.startsWith("/") ? method : "/etcdserverpb." + method)
                .add("content-type", type);
        for (int i = 0; i < namesAndValues.length; i += 2) {
            headers.add(namesAndValues[i], namesAndValues[i + 1]);
        }
        final ByteBuf block = Unpooled.buffer();
        encoder.encodeHeaders(streamId, headers, block);
        send(Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, streamId, ByteBufUtil.getBytes(block));
    }

    /** Calls a method, and returns its result. */
    String call(final int streamId, final String method, final byte[] request) throws IOException, Http2Exception {
        open(streamId, method);
        send(Http2FrameTypes.DATA, Http2Flags.END_STREAM, streamId, request);
        return result();
    }

    /** Reads up to the end of a call. Returns its code and its text, or the status of HTTP. */
    String result() throws IOException, Http2Exception {
        String result = nextHeaders();
        while (result.isEmpty()) {
            result = nextHeaders();
        }
        return result;
    }

    /** Reads up to the next headers of any call. Returns its result, or an empty text if its answer only begins. */
    String nextHeaders() throws IOException, Http2Exception {
        final Frame frame = next(Http2FrameTypes.HEADERS);
        final Http2Headers fields = decoder.decodeHeaders(frame.streamId, Unpooled.wrappedBuffer(frame.payload));
        return (frame.flags & Http2Flags.END_STREAM) == 0
                ? ""
                : (fields.get("grpc-status", fields.status()) + " " + fields.get("grpc-message", "")).strip();
    }

    /** Reads up to the next frame of a type. */
    Frame next(final int type) throws IOException {
        final DataInputStream in = new DataInputStream(socket.getInputStream());
        while (true) {
            final byte[] header = new byte[9];
            in.readFully(header);
            final ByteBuffer fields = ByteBuffer.wrap(header);
            final byte[] payload = new byte[fields.getInt(0) >>> 8];
            in.readFully(payload);
            if (header[3] == type) {
                return new Frame(type, header[4], fields.getInt(5), ByteBuffer.wrap(payload));
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
