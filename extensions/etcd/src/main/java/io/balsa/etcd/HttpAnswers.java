package io.balsa.etcd;

import io.balsa.etcd.memory.MessageMemory;
import io.balsa.etcd.memory.MessageRoom;
import io.balsa.etcd.memory.Spool;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Sends the responses of one HTTP/1.1 connection, only as fast as the client reads. Unsent bytes are counted.
 *
 * <p>Threading: the event loop of the connection, except {@link #counted} and {@link #isReady}.
 */
final class HttpAnswers {
    /** The length of a response that is a stream of lines. */
    static final int CHUNKED = -1;

    private static final int PIECE_BYTES = 64 << 10;

    private final Channel channel;
    private final MessageMemory memory;
    private final Runnable onReady;
    private final ChannelFutureListener onSent;
    private final Queue<Part> parts = new ArrayDeque<>();
    private final AtomicLong unsentBytes = new AtomicLong();
    private @Nullable Spool longAnswer;
    private boolean isChunked;
    private boolean hasFrames;
    private boolean isEndDue;
    private boolean isWriting;
    private int stillSweeps;

    /** Bytes of a body, and the room in which they are counted. */
    record Part(ByteBuffer bytes, MessageRoom room) {}

    /**
     * @param onReady called when all lines of an unfinished response are sent
     * @param onSent called when a whole response is sent, or its sending has failed
     */
    HttpAnswers(
            final Channel channel,
            final MessageMemory memory,
            final Runnable onReady,
            final ChannelFutureListener onSent) {
        this.channel = channel;
        this.memory = memory;
        this.onReady = onReady;
        this.onSent = onSent;
    }

    /** Counts bytes before they wait for the event loop. The result must be passed to {@link #add} or {@link #discard}. */
    Part counted(final byte[] bytes, final MessageRoom room) {
        room.add(bytes.length);
        unsentBytes.addAndGet(bytes.length);
        return new Part(ByteBuffer.wrap(bytes), room);
    }

    void discard(final Part part) {
        part.room.add(-part.bytes.capacity());
        unsentBytes.addAndGet(-part.bytes.capacity());
    }

    /** Returns whether a stream may send another line. A client that has read all earlier lines may use the reserve. */
    boolean isReady() {
        final long unsent = unsentBytes.get();
        final MessageRoom room = memory.streamAnswers();
        return unsent < PIECE_BYTES && !(unsent == 0 ? room.isReserveFull() : room.isFull());
    }

    /** From now on, each part is a message of a WebSocket. */
    void startFrames() {
        hasFrames = true;
        isChunked = true;
    }

    /** @param lengthBytes length of the body, or {@link #CHUNKED}; without {@code keepsAlive}, the lines are sent as for HTTP/1.0 */
    void start(final HttpResponseStatus status, final String type, final int lengthBytes, final boolean keepsAlive) {
        final HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, type);
        isChunked = lengthBytes == CHUNKED;
        if (isChunked) {
            HttpUtil.setTransferEncodingChunked(response, keepsAlive);
        } else {
            HttpUtil.setContentLength(response, lengthBytes);
        }
        HttpUtil.setKeepAlive(response, keepsAlive);
        channel.write(response).addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
    }

    void add(final Part part) {
        parts.add(part);
        send();
    }

    /** Ends the response with a long body. */
    void end(final Spool body) {
        longAnswer = body;
        end();
    }

    void end() {
        isEndDue = true;
        send();
    }

    /** Counts a sweep, and returns whether the client has stopped reading while memory is scarce. */
    boolean sweep() {
        final boolean isScarce = longAnswer != null
                ? memory.isScarceForSpools()
                : !parts.isEmpty() && parts.element().room.isScarce();
        stillSweeps = isScarce ? stillSweeps + 1 : 0;
        return stillSweeps > MessageMemory.MOST_STILL_SWEEPS;
    }

    /** Releases all unsent bytes. */
    void release() {
        parts.forEach(this::discard);
        parts.clear();
        if (longAnswer != null) {
            longAnswer.release();
            longAnswer = null;
        }
    }

    private void send() {
        if (!channel.isActive()) {
            release();
        } else if (!isWriting) {
            sendNext();
        }
    }

    private void sendNext() {
        while (!parts.isEmpty() && !parts.element().bytes.hasRemaining()) {
            discard(parts.remove());
        }
        if (!parts.isEmpty()) {
            final ByteBuffer rest = parts.element().bytes;
            // A client may expect each line of a stream in one chunk.
            final int length = isChunked ? rest.remaining() : Math.min(rest.remaining(), PIECE_BYTES);
            final ByteBuffer piece = rest.slice(rest.position(), length);
            rest.position(rest.position() + piece.remaining());
            write(piece);
        } else if (longAnswer != null && longAnswer.lengthBytes() > 0) {
            write(ByteBuffer.wrap(longAnswer.take(PIECE_BYTES)));
        } else if (isEndDue) {
            isEndDue = false;
            longAnswer = null;
            channel.writeAndFlush(
                            hasFrames
                                    ? new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE)
                                    : LastHttpContent.EMPTY_LAST_CONTENT)
                    .addListener(onSent);
        } else {
            onReady.run();
        }
    }

    /** Writes one piece at a time, because Netty copies it to direct memory. The next piece is a new task, so other connections get turns. */
    private void write(final ByteBuffer piece) {
        isWriting = true;
        final ByteBuf bytes = Unpooled.wrappedBuffer(piece);
        channel.writeAndFlush(hasFrames ? new TextWebSocketFrame(bytes) : new DefaultHttpContent(bytes))
                .addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE)
                .addListener(written -> HttpCalls.execute(channel, () -> {
                    isWriting = false;
                    stillSweeps = 0;
                    send();
                }));
    }
}
