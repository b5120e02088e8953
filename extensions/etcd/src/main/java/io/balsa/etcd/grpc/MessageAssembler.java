package io.balsa.etcd.grpc;

import io.balsa.etcd.call.Status;
import io.balsa.etcd.memory.MessageMemory;
import io.balsa.etcd.memory.RequestTurns;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the requests in the frames of a stream. Each request has a prefix: one byte for the compression flag, and four bytes for the
 * length.
 *
 * <p>Threading: the thread of the connection.
 */
final class MessageAssembler {
    static final int PREFIX_LENGTH = 5;

    private static final byte[] NOTHING = {};

    private final GrpcServer server;
    private final Http2Headers headers;
    private long prefix;
    private int prefixBytes;
    private byte[] message = NOTHING;
    private int messageBytes;

    /**
     * Number of bytes of the latest request that count against the memory limit. A request is counted only if it is longer than one frame.
     * The node keeps a request until it has answered, so the bytes stay counted until the next request or the end of the call. If the call
     * is expected to wait for a long time, {@link #age} stops counting them earlier.
     */
    private int countedBytes;

    private int sweepsSinceComplete;

    /** The call counts up to this many bytes of a request itself. */
    private int freeBytes = Http2CodecUtil.DEFAULT_WINDOW_SIZE;

    private RequestTurns.@Nullable Turn turn;

    MessageAssembler(final GrpcServer server, final Http2Headers headers) {
        this.server = server;
        this.headers = headers;
    }

    /**
     * Reads bytes from {@code data}, and stops at the end of the current request.
     *
     * @return the request, or null if it is not complete yet
     * @throws io.balsa.etcd.call.StatusException if the request is too long or cannot be decompressed, or there is no memory for it
     */
    byte @Nullable [] read(final ByteBuf data) {
        while (prefixBytes < PREFIX_LENGTH) {
            if (!data.isReadable()) {
                return null;
            }
            prefix = prefix << Byte.SIZE | data.readUnsignedByte();
            if (++prefixBytes == PREFIX_LENGTH) {
                checkLength(Integer.toUnsignedLong((int) prefix));
                count(0);
            }
        }
        final int length = (int) prefix;
        final int part = Math.min(length - messageBytes, data.readableBytes());
        if (messageBytes + part > message.length) {
            final int needed = messageBytes + part;
            grow(Math.min(length, needed <= freeBytes ? needed : Math.max(needed, 2 * message.length)), part < length);
        }
        data.readBytes(message, messageBytes, part);
        messageBytes += part;
        if (messageBytes < length) {
            return null;
        }
        final byte[] whole = prefix >>> Integer.SIZE == 0 ? message : decompress();
        sweepsSinceComplete = 0;
        forget();
        return whole;
    }

    /** Counts all bytes of unfinished requests from now on. */
    void countAll() {
        freeBytes = 0;
    }

    /**
     * Asks for the memory of a request that has filled the first window of its call. A length alone gets no memory.
     *
     * @param onGranted called on any thread
     */
    void askForTurn(final Object connection, final Runnable onGranted) {
        if (turn == null && messageBytes >= FrameWriter.MAX_PAYLOAD_BYTES) {
            turn = server.memory.turns().ask(connection, (int) prefix, onGranted);
        }
    }

    /** Returns whether the client cannot send the rest of its request yet. */
    boolean awaitsTurn() {
        return turn != null && !turn.isGranted();
    }

    private boolean hasTurn() {
        return turn != null && turn.isGranted();
    }

    /** Lets other requests have the memory. */
    void endTurn() {
        if (turn != null) {
            turn.close();
            turn = null;
        }
    }

    /** Returns whether a request has started but is not complete. */
    boolean isWithinMessage() {
        return prefixBytes > 0;
    }

    /**
     * Stops counting the memory of a complete request after the given number of sweeps (periodic checks of the stream). By then, the
     * gateway has passed the request to the store and no longer keeps the request.
     */
    void age(final int mostSweeps) {
        if (!isWithinMessage() && ++sweepsSinceComplete > mostSweeps) {
            count(0);
        }
    }

    /** Releases all memory. */
    void release() {
        forget();
        count(0);
        endTurn();
    }

    private void forget() {
        prefix = 0;
        prefixBytes = 0;
        message = NOTHING;
        messageBytes = 0;
    }

    /** Grows the buffer only as the bytes arrive, so that a client cannot use up the memory by sending only a length. */
    private void grow(final int capacity, final boolean isCounted) {
        if (isCounted && capacity > freeBytes) {
            reserve(capacity);
        }
        message = Arrays.copyOf(message, capacity);
    }

    /** Decompresses a request. The result has the same limits as an uncompressed request. */
    private byte[] decompress() {
        final byte[] original = Compression.decompress(headers, message, server.maxMessageBytes + 1);
        checkLength(original.length);
        if (original.length > FrameWriter.MAX_PAYLOAD_BYTES) {
            reserve(original.length);
        }
        return original;
    }

    private void reserve(final int bytes) {
        if (!hasTurn() && server.memory.requests().isFull()) {
            throw MessageMemory.refusal();
        }
        count(bytes);
    }

    private void count(final int bytes) {
        if (bytes != countedBytes) {
            server.memory.requests().add(bytes - countedBytes);
            countedBytes = bytes;
        }
    }

    private void checkLength(final long length) {
        if (length > server.maxMessageBytes) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription("grpc: received message larger than max (" + length + " vs. "
                            + server.maxMessageBytes + ")")
                    .asRuntimeException();
        }
    }
}
