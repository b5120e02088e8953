package io.balsa.etcd.grpc;

import io.balsa.etcd.call.Status;
import io.balsa.etcd.memory.RequestTurns;
import io.balsa.monitoring.Logs;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.util.AsciiString;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one client. A frame that violates the protocol closes the connection.
 *
 * <p>Threading: the thread of the connection, except {@link #execute}, {@link #requestSweep}, {@link #initialWindowBytes} and
 * {@link #isWritable}.
 */
final class GrpcConnection extends ByteToMessageDecoder {
    /**
     * Flow-control window: the number of bytes that a client may send before it must wait. It applies to the connection, and to each call
     * with a stream of requests. The server reads all bytes immediately.
     */
    static final int WINDOW_BYTES = 4 << 20;

    /** The window of a new call: one full frame of a request. A longer request needs one of the {@link RequestTurns}. */
    static final int FIRST_WINDOW_BYTES = FrameWriter.MAX_PAYLOAD_BYTES + MessageAssembler.PREFIX_LENGTH;

    /**
     * After its last call, a stopping connection gives the client this time to close first. If a frame arrives at a closed socket, the
     * kernel resets the connection and discards the answers that are still on their way.
     */
    private static final long LINGER_MS = 500;

    private static final System.Logger LOGGER = Logs.named(GrpcServer.class.getName());
    private static final AsciiString GRPC = AsciiString.cached("application/grpc");
    private static final int MAX_HEADER_BYTES = 8 << 10;

    /**
     * Headers above this length close the connection. Headers up to this length are decoded even if their call is rejected, because later
     * headers may refer to them through the HPACK table.
     */
    private static final int MAX_DECODED_HEADER_BYTES = 128 << 10;

    /** Bytes that are added to the size of each header field (RFC 9113, section 6.5.2). */
    private static final int FIELD_OVERHEAD_BYTES = 32;

    /**
     * A client is disconnected if it leaves more than this many bytes unread. Only control frames, such as answers to pings, can add up
     * to this limit. The answers of calls cannot, because they are held back until the client reads.
     */
    private static final int MAX_UNREAD_BYTES = 4 << 20;

    final FrameWriter frames;
    final SendScheduler scheduler;
    final FloodGuard floods;
    final OpenCalls calls;
    /** Length of the unsent answers of all calls. Any thread may read it. */
    final AtomicLong unsentBytes = new AtomicLong();

    private final NanoClock clock;
    private final GrpcServer server;
    final Channel channel;
    private final FrameReader reader = new FrameReader(MAX_DECODED_HEADER_BYTES);
    private final Frames listener = new Frames();
    private final IntObjectMap<GrpcStream> streams = new IntObjectHashMap<>();
    private final AtomicBoolean isSweepRequested = new AtomicBoolean();
    private int lastStreamId;
    private int receivedBytes;
    private volatile int initialWindowBytes = Http2CodecUtil.DEFAULT_WINDOW_SIZE;
    private int lastAcceptedId;
    /** Number of changed limits that the client has not acknowledged yet. */
    private int unconfirmedLimits;

    private boolean isStopping;
    private boolean hasEnded;

    GrpcConnection(final GrpcServer server, final Channel channel, final NanoClock clock) {
        this.clock = clock;
        this.server = server;
        this.channel = channel;
        frames = new FrameWriter(channel);
        scheduler = new SendScheduler(channel, frames);
        floods = new FloodGuard(clock);
        calls = new OpenCalls(server.memory.openCalls(), server::connectionCount, this::announce, (task, delayNs) -> {
            if (!hasEnded) {
                final Future<?> unused = schedule(task, delayNs);
            }
        });
    }

    private void announce(final int maxStreams) {
        if (!hasEnded) {
            unconfirmedLimits++;
            frames.settings(new Http2Settings().maxConcurrentStreams(maxStreams));
            scheduler.schedule();
        }
    }

    long nanoTime() {
        return clock.nanoTime();
    }

    /** Runs a task on the thread of the connection, after all earlier tasks. */
    void execute(final Runnable task) {
        try {
            channel.eventLoop().execute(() -> run(task));
        } catch (final RejectedExecutionException e) {
            LOGGER.log(System.Logger.Level.DEBUG, "an answer is discarded, because the server has stopped");
        }
    }

    /** Runs a task on the thread of the connection, after a delay. */
    Future<?> schedule(final Runnable task, final long delayNs) {
        return channel.eventLoop().schedule(() -> run(task), delayNs, TimeUnit.NANOSECONDS);
    }

    /**
     * Requests a sweep, which checks the streams for stalled calls. Does nothing if an earlier sweep has not run yet. While the
     * connection's thread is blocked, no stream can make progress. If several sweeps queued up meanwhile, they would run directly after
     * each other and treat the calls of healthy clients as stalled.
     */
    void requestSweep() {
        if (isSweepRequested.compareAndSet(false, true)) {
            execute(this::sweep);
        }
    }

    private void sweep() {
        isSweepRequested.set(false);
        List.copyOf(streams.values()).forEach(GrpcStream::sweep);
        frames.flush();
    }

    private void run(final Runnable task) {
        try {
            task.run();
        } catch (final RuntimeException | Error e) {
            abort(channel, e);
        }
    }

    /**
     * Closes a connection whose task has failed. If the connection stayed open, a call could stall, or continue although one of its answers
     * was lost.
     */
    static void abort(final Channel channel, final Throwable cause) {
        final var unused = channel.close();
        LOGGER.log(System.Logger.Level.WARNING, "a connection fails", cause);
    }

    /** Returns how many bytes the client accepts on a new stream. */
    int initialWindowBytes() {
        return initialWindowBytes;
    }

    boolean isWritable() {
        return channel.isWritable();
    }

    void remove(final GrpcStream stream) {
        streams.remove(stream.id);
        scheduler.remove(stream);
        closeIfDone();
    }

    /** Rejects further calls, and closes the connection when the accepted calls have ended, or after a timeout. */
    void stop(final Http2Error reason) {
        if (isStopping || hasEnded) {
            return;
        }
        isStopping = true;
        frames.goAway(lastAcceptedId, reason);
        frames.flush();
        after(GrpcServer.LONG_WAIT_GRACE_MS, () -> List.copyOf(streams.values()).forEach(GrpcStream::endLongWait));
        after(GrpcServer.STOP_TIMEOUT_MS, this::close);
        closeIfDone();
    }

    private void closeIfDone() {
        if (isStopping && streams.isEmpty()) {
            after(LINGER_MS, this::close);
        }
    }

    private void after(final long delayMs, final Runnable task) {
        final Future<?> unused = schedule(task, TimeUnit.MILLISECONDS.toNanos(delayMs));
    }

    private void close() {
        final var unused = channel.close();
    }

    @Override
    public void handlerAdded(final ChannelHandlerContext context) {
        frames.settings(new Http2Settings()
                .maxConcurrentStreams(calls.firstLimit())
                .initialWindowSize(FIRST_WINDOW_BYTES)
                .maxHeaderListSize(MAX_HEADER_BYTES));
        frames.windowUpdate(0, WINDOW_BYTES);
        frames.flush();
    }

    @Override
    protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out) {
        if (hasEnded) {
            in.skipBytes(in.readableBytes());
            return;
        }
        try {
            reader.readFrame(context, in, listener);
            frames.flush();
            if (channel.bytesBeforeWritable() > MAX_UNREAD_BYTES || floods.isOverrun()) {
                end(Http2Error.ENHANCE_YOUR_CALM);
            } else if (floods.isFlooded()) {
                stop(Http2Error.ENHANCE_YOUR_CALM);
            }
        } catch (final Http2Exception e) {
            LOGGER.log(System.Logger.Level.DEBUG, "a client has violated the protocol", e);
            end(e.error());
        }
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context) {
        if (channel.isWritable()) {
            scheduler.schedule();
        }
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context) {
        List.copyOf(streams.values()).forEach(stream -> run(stream::cancel));
        hasEnded = true;
        reader.close();
        frames.flush();
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        try {
            end(Http2Error.INTERNAL_ERROR);
        } finally {
            final boolean isUsual = cause instanceof IOException;
            LOGGER.log(isUsual ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING, "a connection fails", cause);
        }
    }

    private void end(final Http2Error error) {
        hasEnded = true;
        try {
            frames.goAway(lastAcceptedId, error);
            frames.flush();
        } finally {
            close();
        }
    }

    /** Returns a stream, or null if it has ended. Frames can still arrive after the end of a stream. */
    private @Nullable GrpcStream stream(final int id) throws Http2Exception {
        if (id > lastStreamId || id % 2 == 0) {
            throw Http2Exception.connectionError(Http2Error.PROTOCOL_ERROR, "no such stream: id=%d", id);
        }
        return streams.get(id);
    }

    private void open(final int id, final Http2Headers headers) {
        lastStreamId = id;
        if (isStopping || floods.isFlooded()) {
            floods.onProvokedReset();
            frames.reset(id, Http2Error.REFUSED_STREAM);
            return;
        }
        lastAcceptedId = id;
        final CharSequence type = headers.get(HttpHeaderNames.CONTENT_TYPE);
        if (type == null || !AsciiString.regionMatchesAscii(type, true, 0, GRPC, 0, GRPC.length())) {
            frames.notGrpc(id);
        } else if (length(headers) > MAX_HEADER_BYTES) {
            final String text = "the headers are too long: bytes=" + length(headers) + ", limit=" + MAX_HEADER_BYTES;
            frames.end(id, false, Status.RESOURCE_EXHAUSTED.withDescription(text));
        } else {
            final GrpcStream stream = new GrpcStream(id, headers, this, server);
            streams.put(id, stream);
            stream.start(length(headers));
        }
    }

    private static int length(final Http2Headers headers) {
        int bytes = 0;
        for (final Map.Entry<CharSequence, CharSequence> field : headers) {
            bytes += field.getKey().length() + field.getValue().length() + FIELD_OVERHEAD_BYTES;
        }
        return bytes;
    }

    /** Receives the frames of the client. */
    private final class Frames extends Http2FrameAdapter {
        @Override
        public void onHeadersRead(
                final ChannelHandlerContext context,
                final int id,
                final Http2Headers headers,
                final int padding,
                final boolean isLast)
                throws Http2Exception {
            if (id > lastStreamId && id % 2 == 1) {
                open(id, headers);
            } else {
                floods.onIdleFrame();
            }
            final GrpcStream stream = stream(id);
            if (stream != null && isLast) {
                stream.onData(Unpooled.EMPTY_BUFFER, 0, true);
            }
        }

        @Override
        public void onHeadersRead(
                final ChannelHandlerContext context,
                final int id,
                final Http2Headers headers,
                final int dependency,
                final short weight,
                final boolean isExclusive,
                final int padding,
                final boolean isLast)
                throws Http2Exception {
            onHeadersRead(context, id, headers, padding, isLast);
        }

        @Override
        public int onDataRead(
                final ChannelHandlerContext context,
                final int id,
                final ByteBuf data,
                final int padding,
                final boolean isLast)
                throws Http2Exception {
            if (!data.isReadable() && !isLast) {
                floods.onIdleFrame();
            }
            final int frameBytes = data.readableBytes() + padding;
            receivedBytes += frameBytes;
            if (receivedBytes >= WINDOW_BYTES / 2) {
                frames.windowUpdate(0, receivedBytes);
                receivedBytes = 0;
            }
            final GrpcStream stream = stream(id);
            if (stream != null) {
                stream.onData(data, frameBytes, isLast);
            }
            return frameBytes;
        }

        @Override
        public void onRstStreamRead(final ChannelHandlerContext context, final int id, final long error) {
            // The stream may be unknown: if a call is cancelled early, some clients reset its stream although they have
            // never opened it.
            final GrpcStream stream = streams.get(id);
            if (stream != null) {
                stream.onReset();
            } else {
                floods.onLateReset();
            }
        }

        @Override
        public void onWindowUpdateRead(final ChannelHandlerContext context, final int id, final int bytes)
                throws Http2Exception {
            if (id == 0) {
                scheduler.widen(bytes);
                return;
            }
            final GrpcStream stream = stream(id);
            if (stream != null) {
                stream.widen(bytes);
            }
        }

        @Override
        public void onSettingsRead(final ChannelHandlerContext context, final Http2Settings settings) {
            floods.onIdleFrame();
            frames.acknowledge(settings);
            final Integer window = settings.initialWindowSize();
            if (window != null) {
                initialWindowBytes = window;
                streams.values().forEach(scheduler::offer);
            }
        }

        @Override
        public void onPingRead(final ChannelHandlerContext context, final long data) {
            floods.onIdleFrame();
            frames.answerPing(data);
        }

        @Override
        public void onPingAckRead(final ChannelHandlerContext context, final long data) {
            floods.onIdleFrame();
        }

        @Override
        public void onSettingsAckRead(final ChannelHandlerContext context) {
            if (unconfirmedLimits > 0) {
                unconfirmedLimits--;
            } else {
                floods.onIdleFrame();
            }
        }

        @Override
        public void onPriorityRead(
                final ChannelHandlerContext context,
                final int id,
                final int dependency,
                final short weight,
                final boolean isExclusive) {
            floods.onIdleFrame();
        }

        @Override
        public void onGoAwayRead(
                final ChannelHandlerContext context, final int lastId, final long error, final ByteBuf text) {
            floods.onIdleFrame();
        }

        @Override
        public void onUnknownFrame(
                final ChannelHandlerContext context,
                final byte type,
                final int id,
                final Http2Flags flags,
                final ByteBuf payload) {
            floods.onIdleFrame();
        }

        @Override
        public void onPushPromiseRead(
                final ChannelHandlerContext context,
                final int id,
                final int promisedId,
                final Http2Headers headers,
                final int padding)
                throws Http2Exception {
            throw Http2Exception.connectionError(Http2Error.PROTOCOL_ERROR, "only a server can push");
        }
    }
}
