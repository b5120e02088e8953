package io.balsa.peers.etcd;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * A minimal client for gRPC over HTTP/2 (RFC 9113). It supports one call at a time, and one stream for etcd's watches. A gRPC library
 * would need more processor time than the servers do, and the client shares the machine with the servers.
 *
 * <p>Requests must be shorter than an HTTP/2 frame. With one request at a time, the server's flow-control window is never used up.
 *
 * <p>Threading: one thread.
 */
final class GrpcConnection implements AutoCloseable {
    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);
    private static final int HEADER_LENGTH = 9;
    private static final int MESSAGE_PREFIX_LENGTH = 5;

    // The types of frames, and their flags.
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final int WINDOW_UPDATE = 8;
    private static final int END_STREAM = 1;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;

    private static final short INITIAL_WINDOW_SIZE = 4;
    private static final int WINDOW_BYTES = 1 << 30;

    // Codes with which an HPACK header field starts (RFC 7541).
    private static final int INDEXED = 0x80;
    private static final int TO_REMEMBER = 0x40;
    private static final int POST = 3;
    private static final int HTTP = 6;
    private static final int NEWEST_REMEMBERED = 62;

    private static final int WATCH_STREAM = 1;
    private static final int BUFFER_BYTES = 1 << 16;

    /** Receives what the server sends. Buffers are borrowed. */
    interface Listener {
        /** Called when the answer to the current call arrives. */
        void onAnswer(ByteBuffer message) throws IOException;

        /** Called when the current call has ended. If the call failed, no answer was delivered. */
        void onEnd();

        /** Called when an answer arrives on the stream of watches. */
        void onWatchAnswer(ByteBuffer message) throws IOException;
    }

    private final SocketChannel channel;
    /** The header fields in the server's HPACK table, newest first. They are too few to fill it. */
    private final List<String> remembered = new ArrayList<>();

    private final Listener listener;
    private final ByteBuffer in = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final ByteBuffer out = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private ByteBuffer answer = ByteBuffer.allocate(0);
    private ByteBuffer watchAnswer = ByteBuffer.allocate(0);
    private int stream = WATCH_STREAM;
    private boolean isWatching;
    private int receivedBytes;

    /** @param selector the selector with which the connection registers; this connection is attached to the selection key */
    GrpcConnection(final InetSocketAddress server, final Selector selector, final Listener listener)
            throws IOException {
        this.listener = listener;
        channel = SocketChannel.open(server);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, this);
        out.put(PREFACE);
        frame(Short.BYTES + Integer.BYTES, SETTINGS, 0, 0)
                .putShort(INITIAL_WINDOW_SIZE)
                .putInt(WINDOW_BYTES);
        frame(Integer.BYTES, WINDOW_UPDATE, 0, 0).putInt(WINDOW_BYTES);
        flush();
    }

    /** Sends a request on the stream of watches. Call this method only before the first {@link #call}. */
    void watch(final byte[] request) throws IOException {
        if (!isWatching) {
            isWatching = true;
            headers(WATCH_STREAM, "Watch/Watch");
        }
        message(WATCH_STREAM, 0, request);
    }

    /** Starts a call. The previous call must have ended. */
    void call(final String method, final byte[] request) throws IOException {
        stream += 2;
        headers(stream, method);
        message(stream, END_STREAM, request);
    }

    private void headers(final int id, final String method) {
        final int start = out.position();
        frame(0, HEADERS, END_HEADERS, id).put((byte) (INDEXED | POST)).put((byte) (INDEXED | HTTP));
        field(":path", "/etcdserverpb." + method);
        field(":authority", "localhost");
        field("content-type", "application/grpc");
        field("te", "trailers");
        out.putInt(start, (out.position() - start - HEADER_LENGTH) << 8 | HEADERS);
    }

    /** No two fields have the same value, so the value identifies a field. */
    private void field(final String name, final String value) {
        final int age = remembered.indexOf(value);
        if (age >= 0) {
            out.put((byte) (INDEXED | (NEWEST_REMEMBERED + age)));
        } else {
            remembered.add(0, value);
            out.put((byte) TO_REMEMBER);
            List.of(name, value).forEach(text -> out.put((byte) text.length()).put(text.getBytes(US_ASCII)));
        }
    }

    private void message(final int id, final int flags, final byte[] request) throws IOException {
        frame(MESSAGE_PREFIX_LENGTH + request.length, DATA, flags, id)
                .put((byte) 0)
                .putInt(request.length)
                .put(request);
        flush();
    }

    private ByteBuffer frame(final int length, final int type, final int flags, final int id) {
        return out.putInt(length << 8 | type).put((byte) flags).putInt(id);
    }

    private void flush() throws IOException {
        out.flip();
        while (out.hasRemaining()) {
            channel.write(out);
        }
        out.clear();
    }

    /** Reads what has arrived, and calls the listener. */
    void read() throws IOException {
        if (channel.read(in) < 0) {
            throw new EOFException("the server has closed the connection");
        }
        in.flip();
        while (in.remaining() >= HEADER_LENGTH && in.remaining() >= HEADER_LENGTH + (in.getInt(in.position()) >>> 8)) {
            final int lengthAndType = in.getInt();
            final int flags = in.get();
            final int id = in.getInt();
            final ByteBuffer payload = in.slice(in.position(), lengthAndType >>> 8);
            in.position(in.position() + payload.remaining());
            onFrame(lengthAndType & 0xFF, flags, id, payload);
        }
        in.compact();
        flush();
    }

    private void onFrame(final int type, final int flags, final int id, final ByteBuffer payload) throws IOException {
        final boolean isEnd = type == RST_STREAM || (type == HEADERS && (flags & END_STREAM) != 0);
        if (type == DATA) {
            onData(id, payload);
        } else if ((type == SETTINGS || type == PING) && (flags & ACK) == 0) {
            final int length = type == PING ? payload.remaining() : 0;
            frame(length, type, ACK, 0).put(payload.limit(length));
        } else if (type == GOAWAY || (isEnd && id == WATCH_STREAM)) {
            throw new IOException("the server has ended the connection or its watches: frame=" + type);
        } else if (isEnd && id == stream) {
            listener.onEnd();
        }
    }

    private void onData(final int id, final ByteBuffer payload) throws IOException {
        receivedBytes += payload.remaining();
        if (receivedBytes > WINDOW_BYTES / 2) {
            frame(Integer.BYTES, WINDOW_UPDATE, 0, 0).putInt(receivedBytes);
            if (isWatching) {
                frame(Integer.BYTES, WINDOW_UPDATE, 0, WATCH_STREAM).putInt(receivedBytes);
            }
            receivedBytes = 0;
        }
        if (id == WATCH_STREAM) {
            watchAnswer = collect(watchAnswer, payload, id);
        } else {
            answer = collect(answer, payload, id);
        }
    }

    /**
     * Appends new bytes to an incomplete message, and delivers all complete messages. Returns a buffer with the remaining bytes, which are
     * the start of the next message.
     */
    private ByteBuffer collect(final ByteBuffer start, final ByteBuffer payload, final int id) throws IOException {
        final ByteBuffer all = start.remaining() >= payload.remaining()
                ? start
                : ByteBuffer.allocate(2 * (start.position() + payload.remaining()))
                        .put(start.flip());
        all.put(payload).flip();
        while (all.remaining() >= MESSAGE_PREFIX_LENGTH
                && all.remaining() >= MESSAGE_PREFIX_LENGTH + all.getInt(all.position() + 1)) {
            final ByteBuffer message =
                    all.slice(all.position() + MESSAGE_PREFIX_LENGTH, all.getInt(all.position() + 1));
            all.position(all.position() + MESSAGE_PREFIX_LENGTH + message.remaining());
            if (id == WATCH_STREAM) {
                listener.onWatchAnswer(message);
            } else {
                listener.onAnswer(message);
            }
        }
        // Compacting would copy a long message again with each of its frames.
        return all.position() == 0 ? all.position(all.limit()).limit(all.capacity()) : all.compact();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
